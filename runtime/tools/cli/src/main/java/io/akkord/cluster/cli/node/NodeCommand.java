package io.akkord.cluster.cli.node;

import com.typesafe.config.Config;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Version;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.log.TaskOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A node in the foreground, until it is told to end. */
@Command(
        name = "node",
        description = {
            "Starts a coordinator, a worker, or a node with both roles.",
            "When the node is ready, it prints one line of JSON with \"ready\":true to standard output."
                    + " SIGTERM or Ctrl-C stops the node gracefully."
        })
public final class NodeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final NodeOptions options = new NodeOptions();

    @Option(
            names = "--exit-with",
            hidden = true,
            paramLabel = "PID",
            description = "Stops the node when the process with this id exits.")
    private @Nullable Long companion;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    public NodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (!options.sayWhatItDoes()) {
            throw new ParameterException(
                    spec.commandLine(), "Specify the node's roles, such as --role coordinator,worker");
        }
        endWith(companion);
        if (options.jsonLogs()) {
            System.setProperty(LogFields.FORMAT, "json");
        }
        List<Finding> findings = new ArrayList<>();
        Config config = options.config(findings::add);
        // No program has a claim to the streams of this process, so the default is another than in a library.
        if ("reference.conf"
                .equals(config.getValue("akkord.worker.capture-output").origin().resource())) {
            TaskOutput.capture();
        }

        IgnoredSettings.log(findings);
        AkkordNode node = AkkordNode.start(config, options.userClasses());
        findings.addAll(
                IgnoredSettings.of(SettingsReader.read(ConfigLayers.forNode(config)), IgnoredSettings.Use.NODE));
        mention(findings);
        announce(node);
        node.ended().toCompletableFuture().get();
        node.close();
        return ExitCode.OK;
    }

    /** Says what the log leaves out at its usual level. */
    private void mention(List<Finding> findings) {
        if (!LogFields.WANTED && !LoggerFactory.getLogger(IgnoredSettings.class).isInfoEnabled()) {
            findings.stream()
                    .filter(finding -> finding.verdict() == Finding.Verdict.OK)
                    .forEach(finding -> context.terminal().say(finding.text()));
        }
    }

    private void announce(AkkordNode node) {
        String words = node.roles().stream().sorted().map(Role::word).collect(Collectors.joining(", "));
        Consumer<String> say =
                LogFields.WANTED ? LoggerFactory.getLogger(NodeCommand.class)::info : context.terminal()::say;
        say.accept("akkord " + Version.number() + "  " + words + " at " + node.address() + "  (pid "
                + ProcessHandle.current().pid() + ")   directory " + node.directory());
        node.http().ifPresent(url -> say.accept("metrics at " + url + "/metrics, health at /health/ready"));
        node.console().ifPresent(url -> say.accept("console at " + url));
        if (node.roles().contains(Role.WORKER) && node.allowsNothing()) {
            say.accept("This worker is not allowed to run any code yet: specify your code with --classpath or"
                    + " --allow.");
        }
        if (node.roles().contains(Role.COORDINATOR)) {
            String secure =
                    options.certificates().map(certs -> " --certs " + certs).orElse("");
            say.accept("next: akkord node --role worker --join " + node.address() + secure + " --directory "
                    + HumanFormat.shellWord(node.directory().toString()) + " --classpath JAR");
            say.accept("next: akkord list --cluster " + node.address() + secure);
        }
        Json ready = Json.object()
                .put("ready", true)
                .put("address", node.address().toString())
                .put("roles", node.roles().stream().sorted().map(Role::word).toList())
                .put("pid", ProcessHandle.current().pid())
                .put("directory", node.directory().toString());
        node.http().ifPresent(url -> ready.put("http", url.toString()));
        node.console().ifPresent(url -> ready.put("console", url.toString()));
        context.terminal().data(ready);
    }

    /** A node that a test or a demonstration started must not outlive it, however that one ended. */
    private static void endWith(@Nullable Long pid) {
        if (pid == null) {
            return;
        }
        Runnable end = () -> Runtime.getRuntime().halt(ExitCode.FAILED);
        Optional<ProcessHandle> process = ProcessHandle.of(pid);
        if (process.isEmpty()) {
            end.run();
        }
        CompletionStage<ProcessHandle> exit = process.orElseThrow().onExit();
        exit.thenRun(end);
    }
}

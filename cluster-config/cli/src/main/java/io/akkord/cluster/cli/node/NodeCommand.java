package io.akkord.cluster.cli.node;

import com.typesafe.config.Config;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.ConfigOptions;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Version;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.settings.Role;
import io.akkord.execution.log.LogFields;
import java.nio.file.Path;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A node in the foreground, until it is told to end. */
@Command(
        name = "node",
        description = {
            "Start a node: a coordinator, a worker, or both in one.",
            "When it is up, one line of JSON with \"ready\":true goes to standard output. It ends at SIGTERM or Ctrl-C."
        })
public final class NodeCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = "--role",
            split = ",",
            paramLabel = "ROLE",
            description = "coordinator, worker or client; or several. They win over those in --conf.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--host", description = "Address to listen on. Default: 127.0.0.1.")
    private @Nullable String host;

    @Option(names = "--port", description = "Port to listen on; 0 for any. Default: 2551 for a coordinator, else 0.")
    private @Nullable Integer port;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            description = "Serve health and metrics on this port; 0 for any. Default: on none.")
    private @Nullable Integer http;

    @Option(names = "--json-logs", description = "Log one object of JSON a line, with graph, task, attempt and node.")
    private boolean jsonLogs;

    @Option(names = "--join", split = ",", paramLabel = "HOST:PORT", description = "Coordinators to join.")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Where journal and results are kept. Default: .akkord.")
    private @Nullable Path directory;

    @Option(names = "--slots", description = "Tasks that run at the same time. Default: one a processor.")
    private @Nullable Integer slots;

    @Option(names = "--classpath", split = "[:;]", paramLabel = "JAR", description = "Jars with the user's operations.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "ENTRY",
            description = "What may run here: package.*, package.**, Class or Class#method(signature). Default: the"
                    + " classes in --classpath.")
    private List<String> allow = new ArrayList<>();

    @Option(
            names = "--allow-files",
            split = ",",
            paramLabel = "FOLDER|URL",
            description = "Where tables and bags may read and write; * for everywhere. Default: nowhere.")
    private List<String> allowFiles = new ArrayList<>();

    @Option(
            names = "--profile",
            split = ",",
            description = "Profiles beside those in --conf, such as secure, or files that end in .conf.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--certs",
            paramLabel = "DIR",
            description = "Use TLS, with the files that akkord certs made there.")
    private @Nullable Path certs;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "The secret of a cluster of several accounts, where it has no certificates.")
    private @Nullable Path secret;

    @Option(names = "--conf", paramLabel = "FILE", description = "Settings in HOCON.")
    private @Nullable Path conf;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Set one setting. May be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--exit-with", hidden = true, paramLabel = "PID", description = "End when this process has ended.")
    private @Nullable Long companion;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    public NodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (roles.isEmpty() && profiles.isEmpty() && conf == null) {
            throw new ParameterException(
                    spec.commandLine(), "Say what the node does, such as --role coordinator,worker");
        }
        endWith(companion);
        if (jsonLogs) {
            System.setProperty(LogFields.FORMAT, "json");
        }
        AkkordNode node = AkkordNode.start(config(), UserClasses.loader(classpath));
        announce(node);
        node.ended().toCompletableFuture().get();
        node.close();
        return ExitCode.OK;
    }

    private Config config() {
        List<String> words = roles.stream().map(word -> Role.of(word).word()).toList();
        ConfigOptions options =
                new ConfigOptions().setAll(settings).profiles(words).profiles(profiles);
        given(options, "--role", "akkord.roles", words);
        given(options, "--join", "akkord.join", join);
        given(options, "--allow", "akkord.allow", allow.isEmpty() ? UserClasses.allowAll(classpath) : allow);
        given(options, "--allow-files", "akkord.files.allow", allowFiles);
        given(options, "--host", "akkord.host", host);
        given(options, "--port", "akkord.port", port);
        given(options, "--http", "akkord.http.port", http);
        given(options, "--slots", "akkord.worker.slots", slots);
        given(options, "--directory", "akkord.directory", directory == null ? null : directory.toString());
        Optional.ofNullable(certs).ifPresent(options::certificates);
        Optional.ofNullable(secret).ifPresent(options::secret);
        return conf == null ? options.load() : options.load(conf);
    }

    private static void given(ConfigOptions options, String name, String path, @Nullable Object value) {
        if (value != null && !value.equals(List.of())) {
            options.option(name, path, value);
        }
    }

    private void announce(AkkordNode node) {
        String words = node.roles().stream().sorted().map(Role::word).collect(Collectors.joining(", "));
        Consumer<String> say =
                LogFields.WANTED ? LoggerFactory.getLogger(NodeCommand.class)::info : context.terminal()::say;
        say.accept("akkord " + Version.number() + "  " + words + " at " + node.address() + "  (pid "
                + ProcessHandle.current().pid() + ")   directory " + node.directory());
        node.http().ifPresent(url -> say.accept("metrics at " + url + "/metrics, health at /health/ready"));
        if (node.roles().contains(Role.WORKER) && node.allowsNothing()) {
            say.accept("Nothing may run here yet: name the user's code with --classpath or --allow.");
        }
        if (node.roles().contains(Role.COORDINATOR)) {
            String secure = certs == null ? "" : " --certs " + certs;
            say.accept("next: akkord node --role worker --join " + node.address() + secure
                    + " --classpath JAR | akkord list --cluster " + node.address() + secure);
        }
        Json ready = Json.object()
                .put("ready", true)
                .put("address", node.address().toString())
                .put("roles", node.roles().stream().sorted().map(Role::word).toList())
                .put("pid", ProcessHandle.current().pid())
                .put("directory", node.directory().toString());
        node.http().ifPresent(url -> ready.put("http", url.toString()));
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

package io.akkord.samples.bench.state;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.jvm.RestrictedAccess;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The cost of a batch in a small and in a large state, as a command. */
@Command(
        name = "state",
        description = {
            "Measures a stream with small and with large keyed state.",
            "Each micro-batch updates 1,000 random keys, and the resulting sums are checked. The stream"
                    + " runs with a journal, in a separate JVM with a heap of 512 MiB."
        })
public final class StateBenchCommand implements Callable<Integer> {

    private static final JvmFlags FLAGS = JvmFlags.AS_LAUNCHED.with("-Xmx512m");

    private final Terminal terminal;

    @Option(
            names = "--small-keys",
            description = "Sets the number of keys in the small state. Default: ${DEFAULT-VALUE}.")
    private int smallKeys = 10_000;

    @Option(
            names = "--large-keys",
            description = "Sets the number of keys in the large state. Default: ${DEFAULT-VALUE}.")
    private int largeKeys = 10_000_000;

    @Option(
            names = "--batches",
            description = "Sets the number of measured micro-batches for each state size. At least every 100th"
                    + " micro-batch takes a snapshot. Default: ${DEFAULT-VALUE}.")
    private int batches = 1_000;

    @Option(names = "--forked", hidden = true, description = "Runs the measurement in this JVM.")
    private boolean isForked;

    @Mixin
    private RunOptions run = new RunOptions();

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    public StateBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--small-keys", smallKeys, Touches.PER_BATCH);
        Options.requireAtLeast("--large-keys", largeKeys, smallKeys);
        Options.requireAtLeast("--batches", batches, 1);
        return isForked ? compare() : fork();
    }

    private int fork() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
        command.addAll(RestrictedAccess.options());
        command.addAll(FLAGS.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path", ""), "io.akkord.cluster.cli.Main"));
        command.addAll(spec.commandLine().getParseResult().originalArgs());
        command.add("--forked");
        Process child = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(child::destroy));
        return child.waitFor();
    }

    private int compare() throws IOException {
        RunDirectory directory = run.directory("state");
        terminal.say("state  " + batches + " batches, after as many to warm up   files: " + directory.path());
        try (Session session = Akkord.local(directory.path())) {
            StateBench.Cost warmUp = StateBench.measure(session, "warm-up", smallKeys, batches);
            // The small state comes last, so that further warming can only raise the ratio.
            StateBench.Cost large = StateBench.measure(session, "large", largeKeys, batches);
            terminal.say(large.text());
            StateBench.Cost small = StateBench.measure(session, "small", smallKeys, batches);
            terminal.say(small.text());
            boolean isRight = warmUp.isRight() && large.isRight() && small.isRight();
            run.print(
                    terminal,
                    Json.object()
                            .put("benchmark", "state")
                            .put("touchedKeys", Touches.PER_BATCH)
                            .put("batches", batches)
                            .put("small", small.json())
                            .put("large", large.json())
                            .put("costRatio", large.cpuMillis() / small.cpuMillis())
                            .put("wallRatio", large.wallMillis() / small.wallMillis())
                            .put("right", isRight)
                            .put("maxHeapBytes", Runtime.getRuntime().maxMemory())
                            .put("load", Load.average()),
                    directory);
            return isRight ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}

package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What graphs that only wait cost a coordinator, as a command. */
@Command(
        name = "waiting",
        description = {
            "Measures the cost of graphs that wait for a signal.",
            "The benchmark kills and restarts the coordinator. After the coordinator restarts, the benchmark measures"
                    + " the time until a new graph is accepted, heap usage, idle processor time, and the time from a"
                    + " signal to the completion of its graph.",
            "The baseline is the same coordinator with an empty journal."
        })
public final class WaitingCommand implements Callable<Integer> {

    private static final String SIGNAL = "go";
    private static final int SUBMITTERS = 16;
    private static final int SIGNALS = 20;
    private static final double NANOS_A_SECOND = 1e9;

    /** A graph is passivated when no client has wanted it for 15 s. */
    private static final Duration UNTIL_PASSIVATED = Duration.ofSeconds(20);

    private final Terminal terminal;

    @Option(names = "--graphs", description = "Sets the number of waiting graphs. Default: ${DEFAULT-VALUE}.")
    private int graphs = 100_000;

    @Option(
            names = "--idle-seconds",
            description = "Sets how many seconds the idle coordinator is left to settle. After settling, the idle"
                    + " coordinator is measured for the same number of seconds. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds = 20;

    @Mixin
    private RunOptions run = new RunOptions();

    /** A coordinator after a kill. */
    private record Restarted(double startSeconds, double idleCorePercent, long heapBytes) {}

    public WaitingCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--graphs", graphs, 1);
        Options.requireAtLeast("--idle-seconds", idleSeconds, 1);
        RunDirectory directory = run.directory("waiting");
        terminal.say("waiting  " + graphs + " graphs   files: " + directory.path());
        try (ProcessCluster cluster =
                ProcessCluster.start(Plan.of(directory.path(), 1).withFlags(JvmFlags.AS_LAUNCHED))) {
            // The first session of this process loads its classes, which is no part of a coordinator's start.
            cluster.connect().close();
            Restarted empty = restart(cluster, "probe-empty");
            fill(cluster);
            Restarted full = restart(cluster, "probe-full");
            report(empty, full, signalMillis(cluster), directory);
        }
        return ExitCode.OK;
    }

    private Restarted restart(ProcessCluster cluster, String probe) throws Exception {
        long began = System.nanoTime();
        long pid = cluster.restartCoordinator().pid();
        double startSeconds;
        try (Session akkord = cluster.connect()) {
            akkord.submit(probe, waiting());
            startSeconds = (System.nanoTime() - began) / NANOS_A_SECOND;
            signal(akkord, probe);
        }
        TimeUnit.SECONDS.sleep(idleSeconds);
        Duration before = processorTime(pid);
        TimeUnit.SECONDS.sleep(idleSeconds);
        double idle = processorTime(pid).minus(before).toNanos() / NANOS_A_SECOND / idleSeconds;
        return new Restarted(startSeconds, 100 * idle, LiveBytes.of(pid));
    }

    private static Duration processorTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new AkkordException(
                        "the system does not report the processor time of the coordinator; has it ended?"));
    }

    private static Task<Integer> waiting() {
        return Task.awaiting(SIGNAL, Integer.class).map(Math::incrementExact);
    }

    private static String name(int number) {
        return "order:" + number;
    }

    private void fill(ProcessCluster cluster) throws Exception {
        try (Session akkord = cluster.connect()) {
            Submitters.run(SUBMITTERS, graphs, number -> akkord.submit(name(number), waiting()));
        }
        terminal.say("submitted; they are passivated in a moment");
        TimeUnit.SECONDS.sleep(UNTIL_PASSIVATED.toSeconds());
    }

    private List<Double> signalMillis(ProcessCluster cluster) {
        List<Double> millis = new ArrayList<>();
        int count = Math.min(SIGNALS, graphs);
        try (Session akkord = cluster.connect()) {
            for (int i = 0; i < count; i++) {
                long began = System.nanoTime();
                signal(akkord, name(i * (graphs / count)));
                millis.add((System.nanoTime() - began) / 1e6);
            }
        }
        return millis;
    }

    private static void signal(Session akkord, String graph) {
        akkord.signal(graph, SIGNAL, 41);
        Object result = akkord.attach(graph, Integer.class).await();
        if (!result.equals(42)) {
            throw new AkkordException("graph " + graph + " gave " + result + " instead of 42");
        }
    }

    private void report(Restarted empty, Restarted full, List<Double> signalMillis, RunDirectory directory) {
        double ratio = full.startSeconds() / empty.startSeconds();
        double heap = (full.heapBytes() - empty.heapBytes()) / (double) graphs;
        double idle = full.idleCorePercent() - empty.idleCorePercent();
        terminal.say(String.format(
                Locale.ROOT,
                "start %.2f s, %.2f times that of an empty journal; %.0f bytes of heap per graph; idle"
                        + " %+.1f %% of a core;" + " a signalled graph ends in %.0f ms, at most %.0f ms",
                full.startSeconds(),
                ratio,
                heap,
                idle,
                Medians.of(signalMillis),
                Collections.max(signalMillis)));
        run.print(
                terminal,
                Json.object()
                        .put("benchmark", "waiting")
                        .put("graphs", graphs)
                        .put("emptyStartSeconds", empty.startSeconds())
                        .put("startSeconds", full.startSeconds())
                        .put("startRatioToEmpty", ratio)
                        .put("heapBytesPerGraph", heap)
                        .put("emptyIdleCorePercent", empty.idleCorePercent())
                        .put("idleCorePercentAboveEmpty", idle)
                        .put("signalToEndMillis", Medians.of(signalMillis))
                        .put("signalToEndMaxMillis", Collections.max(signalMillis))
                        .put("load", Load.average()),
                directory);
    }
}

package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphFilter;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.ProgressBar;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.bench.clients.Submitters;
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
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What graphs that only wait cost a coordinator, as a command. */
@Command(
        name = "waiting",
        description = {
            "Measures the cost of graphs that wait for a signal.",
            "The benchmark kills and restarts the coordinator five times. It measures the median of"
                    + " the time until a new graph is accepted, and then heap usage, threads, idle processor time, and the time from a"
                    + " signal to the completion of its graph.",
            "The baseline is the same coordinator with an empty journal."
        })
public final class WaitingCommand implements Callable<Integer> {

    private static final String SIGNAL = "go";
    private static final String PREFIX = "order:";
    private static final Duration TIME_LIMIT = Duration.ofDays(3);
    private static final int SUBMITTERS = 16;
    private static final int SIGNALS = 20;
    private static final int RESTARTS = 5;
    private static final double NANOS_A_SECOND = 1e9;

    /** A graph is passivated when no client has wanted it for 15 s. */
    private static final Duration UNTIL_PASSIVATED = Duration.ofSeconds(20);

    private final Terminal terminal;

    @Option(names = "--graphs", description = "Sets the number of waiting graphs. Default: ${DEFAULT-VALUE}.")
    private int graphs = 100_000;

    @Option(
            names = "--style",
            description =
                    "Sets how the graphs are written. A `chain` is a wait followed by a function. A `method` is a declared"
                            + " workflow that computes a step, waits with a time limit, and computes another step. Default: chain.")
    private Style style = Style.CHAIN;

    @Option(
            names = "--idle-seconds",
            description = "Sets how many seconds the idle coordinator is left to settle. After settling, the idle"
                    + " coordinator is measured for the same number of seconds. Default: ${DEFAULT-VALUE}.")
    private int idleSeconds = 20;

    @Mixin
    private RunOptions run = new RunOptions();

    private enum Style {
        CHAIN,
        METHOD
    }

    /** A coordinator after a kill, and its worker. */
    private record Restarted(
            double startSeconds,
            double idleCorePercent,
            long heapBytes,
            int threads,
            long workerHeapBytes,
            int workerThreads) {}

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
            terminal.say("restarting with an empty journal");
            Restarted empty = restart(cluster, "probe-empty");
            fill(cluster);
            terminal.say("restarting with the waiting graphs");
            Restarted full = restart(cluster, "probe-full");
            report(empty, full, signalMillis(cluster), directory);
        }
        return ExitCode.OK;
    }

    private Restarted restart(ProcessCluster cluster, String prefix) throws Exception {
        List<Double> startSeconds = new ArrayList<>();
        long pid = 0;
        for (int number = 0; number < RESTARTS; number++) {
            String probe = prefix + "-" + number;
            long began = System.nanoTime();
            pid = cluster.restartCoordinator().pid();
            try (Session akkord = cluster.connect()) {
                akkord.submit(probe, waiting(probe));
                startSeconds.add((System.nanoTime() - began) / NANOS_A_SECOND);
                signal(akkord, probe);
            }
        }

        TimeUnit.SECONDS.sleep(idleSeconds);
        Duration before = processorTime(pid);
        TimeUnit.SECONDS.sleep(idleSeconds);
        double idle = processorTime(pid).minus(before).toNanos() / NANOS_A_SECOND / idleSeconds;
        long worker = cluster.workers().getFirst().pid();
        return new Restarted(
                Medians.of(startSeconds),
                100 * idle,
                Footprint.liveBytes(pid),
                Footprint.threads(pid),
                Footprint.liveBytes(worker),
                Footprint.threads(worker));
    }

    private static Duration processorTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new AkkordException(
                        "the system does not report the processor time of the coordinator; has it ended?"));
    }

    private Task<Integer> waiting(String name) {
        return style == Style.METHOD
                ? Task.call(WaitingCommand::order, name)
                : Task.awaiting(SIGNAL, Integer.class).map(Math::incrementExact);
    }

    @Workflow("waiting-order")
    public static int order(String name) {
        Session akkord = Session.current();
        int items = akkord.compute(Task.call(WaitingCommand::reserve, name));
        int approved =
                akkord.compute(Task.awaiting(SIGNAL, Integer.class, TIME_LIMIT)).orElse(0);
        return akkord.compute(Task.call(WaitingCommand::ship, items + approved));
    }

    @Step("waiting-reserve")
    public static int reserve(String order) {
        return 1;
    }

    @Step("waiting-ship")
    public static int ship(int items) {
        return items;
    }

    private static String name(int number) {
        return PREFIX + number;
    }

    private void fill(ProcessCluster cluster) throws Exception {
        AtomicInteger submitted = new AtomicInteger();
        try (Session akkord = cluster.connect();
                ProgressBar bar = terminal.progress("graphs", graphs)) {
            Submitters.run(SUBMITTERS, graphs, number -> {
                akkord.submit(name(number), waiting(name(number)));
                bar.update(submitted.incrementAndGet());
            });
            if (style == Style.METHOD) {
                awaitUnloading(akkord);
            }
        }
        terminal.say("submitted; they are passivated in a moment");
        TimeUnit.SECONDS.sleep(UNTIL_PASSIVATED.toSeconds());
    }

    /** The worker may lag behind the submissions, and a workflow that is still awake would be replayed after the restart. */
    private void awaitUnloading(Session akkord) throws InterruptedException {
        long before = Long.MAX_VALUE;
        for (long awake = awake(akkord); awake > 0; awake = awake(akkord)) {
            if (awake >= before) {
                throw new AkkordException(awake + " workflows do not fall asleep; see the logs of the nodes");
            }
            before = awake;
            TimeUnit.SECONDS.sleep(UNTIL_PASSIVATED.toSeconds());
        }
    }

    private long awake(Session akkord) {
        return graphs
                - Results.await(akkord.graphs(GraphFilter.ALL.withPrefix(PREFIX))).stream()
                        .filter(graph -> !graph.state().isFinal() && graph.recorded() > 0 && graph.dispatched() == 0)
                        .count();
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
                "start %.2f s, %.2f times that of an empty journal; %.0f bytes of heap per graph; %d threads, and %d with an empty journal; idle"
                        + " %+.1f %% of a core;" + " a signalled graph ends in %.0f ms, at most %.0f ms",
                full.startSeconds(),
                ratio,
                heap,
                full.threads() + full.workerThreads(),
                empty.threads() + empty.workerThreads(),
                idle,
                Medians.of(signalMillis),
                Collections.max(signalMillis)));
        run.print(
                terminal,
                Json.object()
                        .put("benchmark", "waiting")
                        .put("style", style.name().toLowerCase(Locale.ROOT))
                        .put("graphs", graphs)
                        .put("emptyStartSeconds", empty.startSeconds())
                        .put("startSeconds", full.startSeconds())
                        .put("startRatioToEmpty", ratio)
                        .put("heapBytesPerGraph", heap)
                        .put(
                                "workerHeapBytesPerGraph",
                                (full.workerHeapBytes() - empty.workerHeapBytes()) / (double) graphs)
                        .put("emptyThreads", empty.threads() + empty.workerThreads())
                        .put("threads", full.threads() + full.workerThreads())
                        .put("emptyIdleCorePercent", empty.idleCorePercent())
                        .put("idleCorePercentAboveEmpty", idle)
                        .put("signalToEndMillis", Medians.of(signalMillis))
                        .put("signalToEndMaxMillis", Collections.max(signalMillis))
                        .put("load", Load.average()),
                directory);
    }
}

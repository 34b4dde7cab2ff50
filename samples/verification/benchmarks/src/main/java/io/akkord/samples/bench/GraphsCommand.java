package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import io.akkord.api.Durability;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Many small graphs at once, as a command: what a service does that submits one for each request. */
@Command(
        name = "graphs",
        description = {
            "Measures the throughput of single-task graphs.",
            "Several threads submit graphs concurrently, and a run lasts until the client has the last" + " result.",
            "Processor time covers this JVM and the processes that it started. Heap usage is measured"
                    + " after a full garbage collection, before and after the measured runs."
        })
public final class GraphsCommand implements Callable<Integer> {

    private static final int WARM_SECONDS = 30;
    private static final double MILLIS_A_SECOND = 1e3;
    private static final double NANOS_A_SECOND = 1e9;

    private final Terminal terminal;

    @Option(names = "--graphs", description = "Sets the number of graphs in each run. Default: ${DEFAULT-VALUE}.")
    private int graphs = 5000;

    @Option(
            names = "--threads",
            description = "Sets the number of threads that submit graphs. Default: ${DEFAULT-VALUE}.")
    private int threads = 4;

    @Mixin
    private BenchOptions options = new BenchOptions(0, Durability.RECORDED);

    @Mixin
    private RunOptions run = new RunOptions();

    public GraphsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * One run.
     *
     * @param cpuSeconds processor time
     */
    private record Run(double seconds, double cpuSeconds) {}

    @Override
    public Integer call() throws Exception {
        options.check();
        Options.requireAtLeast("--graphs", graphs, 1);
        Options.requireAtLeast("--threads", threads, 1);
        RunDirectory directory = run.directory("graphs");
        terminal.say("graphs  " + graphs + " from " + threads + " threads, " + options.describe() + "   files: "
                + directory.path());
        List<Run> runs = new ArrayList<>();
        long heapBefore;
        long heapAfter;
        ExecutorService callers = Executors.newFixedThreadPool(threads);
        try (Place place = options.place(directory.path())) {
            long started = System.nanoTime();
            do {
                measure(place.session(), callers);
            } while (System.nanoTime() - started < options.warmSeconds(WARM_SECONDS) * NANOS_A_SECOND);
            heapBefore = Footprint.liveBytes(ProcessHandle.current().pid());
            while (runs.size() < options.runs()) {
                runs.add(measure(place.session(), callers));
            }
            heapAfter = Footprint.liveBytes(ProcessHandle.current().pid());
        } finally {
            callers.shutdownNow();
        }
        report(runs, heapBefore, heapAfter, directory);
        return ExitCode.OK;
    }

    private void report(List<Run> runs, long heapBefore, long heapAfter, RunDirectory directory) throws Exception {
        double graphsPerSecond =
                graphs / Medians.of(runs.stream().map(Run::seconds).toList());
        double cpuMillis =
                MILLIS_A_SECOND * Medians.of(runs.stream().map(Run::cpuSeconds).toList()) / graphs;
        terminal.say(String.format(
                Locale.ROOT,
                "%,.0f graphs per second, %.2f ms of processor time each; heap %,d bytes before, %,d after",
                graphsPerSecond,
                cpuMillis,
                heapBefore,
                heapAfter));
        Json outcome = Json.object()
                .put("benchmark", "graphs")
                .put("graphs", graphs)
                .put("threads", threads)
                .put("runs", runs.size())
                .put("graphsPerSecond", graphsPerSecond)
                .put("cpuMillisPerGraph", cpuMillis)
                .put("heapBytesBefore", heapBefore)
                .put("heapBytesAfter", heapAfter);
        run.print(terminal, options.addTo(outcome), directory);
    }

    private Run measure(Session session, ExecutorService callers) throws Exception {
        Duration cpu = Load.cpuTimeWithChildren();
        long started = System.nanoTime();
        List<Future<Long>> sums = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            int first = thread;
            sums.add(callers.submit(() -> submit(session, first)));
        }
        long sum = 0;
        for (Future<Long> each : sums) {
            sum += each.get();
        }
        double seconds = (System.nanoTime() - started) / NANOS_A_SECOND;
        long expected = (long) graphs * (graphs + 1) / 2;
        if (sum != expected) {
            throw new AkkordException("the graphs gave " + sum + " in all instead of " + expected);
        }
        return new Run(seconds, Load.cpuTimeWithChildren().minus(cpu).toNanos() / NANOS_A_SECOND);
    }

    /** Every so manieth graph, all at once; the sum of what they gave. */
    private long submit(Session session, int first) throws Exception {
        GraphOptions durably = GraphOptions.DEFAULT.withDurability(options.durability());
        List<GraphHandle<Long>> handles = new ArrayList<>();
        for (long number = first; number < graphs; number += threads) {
            handles.add(session.submit(Task.call(Numbers::next, number), durably));
        }
        long sum = 0;
        for (GraphHandle<Long> handle : handles) {
            sum += handle.result().toCompletableFuture().get();
        }
        return sum;
    }
}

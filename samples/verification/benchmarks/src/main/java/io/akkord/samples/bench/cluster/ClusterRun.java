package io.akkord.samples.bench.cluster;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.bench.Merge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The phases of the cluster benchmark. Each adds its figures to the outcome. */
final class ClusterRun implements AutoCloseable {

    private static final int WORKERS_A_JVM = 35;
    private static final int MERGE_TASKS_A_WORKER = 200;
    private static final int SMALL_GRAPHS = 51;
    private static final int READ_MILLIS = 1_000;
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Pattern LOST = Pattern.compile("worker (\\S+) is lost");
    private static final Pattern REGISTERED = Pattern.compile("worker (\\S+) registered");

    private final Terminal terminal;
    private final Json outcome;
    private final int workers;
    private final int victims;
    private final ProcessCluster cluster;
    /** If workers are to be killed, they are the first group. */
    private final List<WorkerGroup> groups = new ArrayList<>();

    private int killed;
    private double peakConnections;

    ClusterRun(Path directory, int workers, int victims, Terminal terminal, Json outcome) {
        this.terminal = terminal;
        this.outcome = outcome;
        this.workers = workers;
        this.victims = victims;
        this.cluster = ProcessCluster.start(Plan.of(directory, 0).withFlags(JvmFlags.QUICK.with("-Xmx2g")));
    }

    void join() throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (int left = workers; left > 0; ) {
            int size = groups.isEmpty() && victims > 0 ? victims : Math.min(left, WORKERS_A_JVM);
            groups.add(new WorkerGroup(cluster, "workers-" + (groups.size() + 1), size));
            left -= size;
        }
        groups.forEach(WorkerGroup::awaitJoined);
        await("all workers to register", () -> logged(REGISTERED) >= workers);
        report("joinSeconds", secondsSince(began));
    }

    /** Runs a merge and an exchange, and then the exchange again with the kill; returns whether all results are right. */
    boolean work() throws IOException, InterruptedException {
        try (Session session = cluster.connect()) {
            int tasks = MERGE_TASKS_A_WORKER * workers;
            int width = 2 * workers;
            boolean isRight =
                    finish("merge", System.nanoTime(), session.submit(Merge.graph(tasks)), Merge.expected(tasks));
            long checksum = NumberExchange.expected(width);
            isRight &= finish("exchange", System.nanoTime(), session.submit(NumberExchange.graph(width, 0)), checksum);
            report("peakConnectionsPerWorker", peakConnections);
            report("oneTaskGraphMillis", oneTaskGraphMillis(session));
            if (victims > 0) {
                long began = System.nanoTime();
                GraphHandle<Long> handle = session.submit(NumberExchange.graph(width, READ_MILLIS));
                await(
                        "the first reader",
                        () -> handle.status().toCompletableFuture().join().recorded() > width + 1);
                kill(handle.result().toCompletableFuture());
                isRight &= finish("exchangeWithKill", began, handle, checksum);
            }
            return isRight;
        }
    }

    private static double oneTaskGraphMillis(Session session) {
        List<Double> millis = new ArrayList<>();
        for (int run = 0; run < SMALL_GRAPHS; run++) {
            long began = System.nanoTime();
            session.compute(Task.call(Merge::part, run));
            millis.add(1000 * secondsSince(began));
        }
        return Medians.of(millis);
    }

    private void kill(CompletableFuture<Long> result) throws IOException, InterruptedException {
        long before = logged(LOST);
        long began = System.nanoTime();
        groups.remove(0).close();
        killed = victims;
        outcome.put("killedInTheMiddle", !result.isDone());
        await("the loss of the killed workers", () -> logged(LOST) >= before + victims);
        report("secondsUntilNoticed", secondsSince(began));
    }

    private boolean finish(String name, long began, GraphHandle<Long> handle, long expected)
            throws IOException, InterruptedException {
        CompletableFuture<Long> result = handle.result().toCompletableFuture();
        CompletableFuture<Double> seconds = result.thenApply(value -> secondsSince(began));
        await("the " + name, () -> {
            peakConnections = Math.max(peakConnections, usage().connections() / living());
            return seconds.isDone();
        });
        report(name + "Seconds", seconds.join());
        outcome.put(name + "Right", result.join() == expected);
        return result.join() == expected;
    }

    /** Measures the second half of an idle period, so that connections have been closed and compilers have finished. */
    void idle(Duration period) throws IOException, InterruptedException {
        ProcessUsage coordinator =
                new ProcessUsage(List.of(cluster.coordinator().pid()));
        Thread.sleep(period.toMillis() / 2);
        double ofWorkers = usage().cpuSeconds();
        double ofCoordinator = coordinator.cpuSeconds();
        long began = System.nanoTime();
        Thread.sleep(period.toMillis() / 2);
        double percent = 100 / secondsSince(began);
        report("idleCpuPercentPerWorker", (usage().cpuSeconds() - ofWorkers) * percent / living());
        report("idleCpuPercentOfCoordinator", (coordinator.cpuSeconds() - ofCoordinator) * percent);
        report("connectionsPerWorker", usage().connections() / living());
        report("threadsPerWorker", usage().threads() / living());
    }

    /** How often a worker that was not killed has lost its lease, or had to register again. */
    long lostWorkers() throws IOException {
        return Math.max(logged(LOST) - killed, logged(REGISTERED) - workers);
    }

    private long logged(Pattern message) throws IOException {
        return message.matcher(Files.readString(cluster.coordinator().log(), StandardCharsets.ISO_8859_1))
                .results()
                .count();
    }

    private interface Check {
        boolean holds() throws IOException;
    }

    private void await(String what, Check check) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (!check.holds()) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new AkkordException("waited " + PATIENCE.toMinutes() + " minutes for " + what
                        + "; the logs are in " + cluster.directory());
            }
            Thread.sleep(LOOK.toMillis());
        }
    }

    private void report(String figure, double value) {
        if (!Double.isNaN(value)) {
            outcome.put(figure, value);
            terminal.say(String.format(Locale.ROOT, "  %-28s %8.2f", figure, value));
        }
    }

    private ProcessUsage usage() {
        return new ProcessUsage(groups.stream().map(WorkerGroup::pid).toList());
    }

    private int living() {
        return workers - killed;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @Override
    public void close() {
        groups.forEach(WorkerGroup::close);
        cluster.close();
    }
}

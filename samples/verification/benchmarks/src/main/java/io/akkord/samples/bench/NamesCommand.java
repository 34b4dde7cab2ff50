package io.akkord.samples.bench;

import io.akkord.Akkord;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.samples.bench.clients.Submitters;
import io.akkord.samples.support.DiskBytes;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the names of graphs that have ended cost a coordinator, as a command. */
@Command(
        name = "names",
        description = {
            "Measures the cost of keeping the names of finished graphs.",
            "The benchmark completes named graphs with one side effect each, then kills and restarts the coordinator."
                    + " The benchmark measures the coordinator's disk usage, heap usage and startup time, and"
                    + " resubmits some graphs to check that no side effect is repeated.",
            "The baseline is the same coordinator with an empty journal."
        })
public final class NamesCommand implements Callable<Integer> {

    private static final int SUBMITTERS = 64;
    private static final int PROGRESS_EVERY = 100_000;

    /** The default of {@code akkord.journal.keep-graphs}. */
    private static final int KEPT_HISTORIES = 1000;

    private static final int PRUNING_POLL_SECONDS = 10;

    private final Terminal terminal;

    @Option(names = "--graphs", description = "Sets the number of named graphs. Default: ${DEFAULT-VALUE}.")
    private int graphs = 1_000_000;

    @Option(
            names = "--check",
            description = "Sets the number of graphs that are resubmitted. Default: ${DEFAULT-VALUE}.")
    private int check = 20_000;

    @Option(
            names = "--database-size",
            description =
                    "Measures instead whether a PostgreSQL journal stops growing. The graphs are workflows with stored replies, and their histories and names are kept only briefly. The benchmark starts its own server.")
    private boolean databaseSize;

    @Mixin
    private RunOptions run = new RunOptions();

    /** A coordinator after a kill. */
    private record Restarted(double startSeconds, long heapBytes, long diskBytes) {}

    public NamesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--graphs", graphs, 1);
        Options.requireAtLeast("--check", check, 1);
        RunDirectory directory = run.directory("names");
        terminal.say("names  " + graphs + " graphs   files: " + directory.path());
        if (databaseSize) {
            DatabaseGrowth growth = DatabaseGrowth.measure(graphs, directory.path(), terminal);
            run.print(terminal, growth.json().put("load", Load.average()), directory);
            return growth.growing().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
        Plan plan = Plan.of(directory.path(), 1).withFlags(JvmFlags.AS_LAUNCHED);
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            // The first session of this process loads its classes, which is no part of a coordinator's start.
            cluster.connect().close();
            Restarted empty = restart(cluster);
            cluster.killAll();
            long[] receipts = fill(directory.path());
            cluster.startAgain();
            Restarted full = restart(cluster);
            int repeated = repeatedEffects(cluster, receipts);
            report(empty, full, repeated, directory);
            return repeated == 0 ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private static Restarted restart(ProcessCluster cluster) throws Exception {
        long began = System.nanoTime();
        long pid = cluster.restartCoordinator().pid();
        try (Session akkord = cluster.connect()) {
            var probe = akkord.submit(Task.call(Math::incrementExact, 1));
            double startSeconds = (System.nanoTime() - began) / 1e9;
            probe.await();
            Path directory = cluster.directory();
            long disk = DiskBytes.of(directory.resolve("journal"))
                    + DiskBytes.of(directory.resolve("journal-marks"))
                    + DiskBytes.of(directory.resolve("snapshots"));
            return new Restarted(startSeconds, Footprint.liveBytes(pid), disk);
        }
    }

    /** Each run of this effect gives another receipt, so a second run is noticed. */
    private static long pay(int invoice) {
        return ThreadLocalRandom.current().nextLong();
    }

    private static long receipt(Session akkord, int invoice) {
        return akkord.compute(
                "invoice-" + invoice, Task.call(NamesCommand::pay, invoice).effect());
    }

    /** Runs the graphs in this process, which fills the journal faster than three processes do. */
    private long[] fill(Path directory) throws Exception {
        long[] receipts = new long[graphs];
        long began = System.nanoTime();
        try (Session akkord = Akkord.local(directory)) {
            Submitters.run(SUBMITTERS, graphs, invoice -> {
                receipts[invoice] = receipt(akkord, invoice);
                if ((invoice + 1) % PROGRESS_EVERY == 0) {
                    terminal.say((invoice + 1) + " graphs after "
                            + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) + " s");
                }
            });
            awaitPruning(akkord);
        }
        return receipts;
    }

    /** Waits as long as the number of histories falls. */
    private void awaitPruning(Session akkord) throws InterruptedException {
        int before = Integer.MAX_VALUE;
        int histories = Results.await(akkord.graphs()).size();
        while (histories > KEPT_HISTORIES && histories < before) {
            terminal.say(histories + " histories are not yet pruned");
            TimeUnit.SECONDS.sleep(PRUNING_POLL_SECONDS);
            before = histories;
            histories = Results.await(akkord.graphs()).size();
        }
    }

    private int repeatedEffects(ProcessCluster cluster, long[] receipts) throws Exception {
        int count = Math.min(check, graphs);
        AtomicInteger repeated = new AtomicInteger();
        try (Session akkord = cluster.connect()) {
            Submitters.run(SUBMITTERS, count, sample -> {
                int invoice = (int) ((long) sample * graphs / count);
                if (receipt(akkord, invoice) != receipts[invoice]) {
                    repeated.incrementAndGet();
                }
            });
        }
        return repeated.get();
    }

    private void report(Restarted empty, Restarted full, int repeated, RunDirectory directory) {
        double disk = (full.diskBytes() - empty.diskBytes()) / (double) graphs;
        int checked = Math.min(check, graphs);
        terminal.say(String.format(
                Locale.ROOT,
                "%.0f bytes of disk per name; start %.2f s (empty: %.2f s); heap %.1f MB (empty: %.1f MB);"
                        + " %d of %d effects ran again",
                disk,
                full.startSeconds(),
                empty.startSeconds(),
                full.heapBytes() / 1e6,
                empty.heapBytes() / 1e6,
                repeated,
                checked));
        run.print(
                terminal,
                Json.object()
                        .put("benchmark", "names")
                        .put("graphs", graphs)
                        .put("diskBytesPerGraph", disk)
                        .put("emptyStartSeconds", empty.startSeconds())
                        .put("startSeconds", full.startSeconds())
                        .put("emptyHeapBytes", empty.heapBytes())
                        .put("heapBytes", full.heapBytes())
                        .put("checked", checked)
                        .put("repeatedEffects", repeated)
                        .put("load", Load.average()),
                directory);
    }
}

package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.samples.support.Footprint;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Trainings on two small worker processes. */
@Command(
        name = "large-training",
        description = {
            "Trains models on more data than fits in memory.",
            "The sample fits a random forest, boosted trees and a logistic regression to more rows than"
                    + " the heaps of its two workers can hold.",
            "The exit code is 0 only if each model reaches a minimum accuracy."
        })
public final class LargeTrainingCommand implements Callable<Integer> {

    private static final int WORKERS = 2;
    private static final int HEAP_MEGABYTES = 128;
    private static final int PARTITION_ROWS = 10_000;
    private static final long BYTES_OF_A_TREE = 8 << 20;
    private static final Clouds CLOUDS = new Clouds(50);
    private static final double BETTER_THAN_CHANCE = 0.53;
    private static final double NANOS_A_SECOND = 1e9;

    private final Terminal terminal;

    @Option(
            names = "--rows",
            description = "Sets the number of rows, each of which has 50 numbers. Default: ${DEFAULT-VALUE}.")
    private int rows = 1_000_000;

    @Mixin
    private RunOptions run = new RunOptions();

    public LargeTrainingCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--rows", rows, 1000);
        RunDirectory directory = run.directory("large-training");
        try (ProcessCluster cluster = ProcessCluster.start(plan(directory));
                Session session = cluster.connect()) {
            Intake intake = new Intake(session, Layout.ofShape(CLOUDS.width()), Clouds.TARGET);
            Dataset training = intake.computed("training", partitions());
            Dataset test = intake.given(List.of(CLOUDS.rows(PARTITION_ROWS, -1)));
            terminal.say("large-training  " + (training.bytes() >> 20) + " MiB on workers with heaps of "
                    + WORKERS * HEAP_MEGABYTES + " MiB in all   journal: " + directory.path());
            boolean learnt = true;
            for (Learner learner : learners(training)) {
                long start = System.nanoTime();
                double accuracy = session.compute(Evaluation.of(learner.fit(training), test))
                        .accuracy();
                double seconds = (System.nanoTime() - start) / NANOS_A_SECOND;
                long resident = Footprint.peakResident(cluster);
                String name = learner.getClass().getSimpleName();
                terminal.say(String.format(
                        Locale.ROOT,
                        "%-18s accuracy %.4f in %.1f s; at most %,d MiB resident in a worker",
                        name,
                        accuracy,
                        seconds,
                        resident >> 20));
                run.print(
                        terminal,
                        Json.object()
                                .put("learner", name)
                                .put("accuracy", accuracy)
                                .put("seconds", seconds)
                                .put("dataBytes", training.bytes())
                                .put("heapBytes", ((long) WORKERS * HEAP_MEGABYTES) << 20)
                                .put("peakResidentBytes", resident)
                                .put("load", Load.average()),
                        directory);
                learnt &= accuracy > BETTER_THAN_CHANCE;
            }
            return learnt ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private List<Task<Examples>> partitions() {
        return IntStream.iterate(0, first -> first < rows, first -> first + PARTITION_ROWS)
                .mapToObj(
                        first -> Task.call(Clouds::rows, CLOUDS, Math.min(PARTITION_ROWS, rows - first), (long) first))
                .toList();
    }

    private static List<Learner> learners(Dataset data) {
        int parts = (int) Math.max(100, data.bytes() / BYTES_OF_A_TREE + 1);
        long shardBytes = Math.min(data.bytes(), 1 << 30);
        // With any shard size, the trees may use as many shards as the memory calls for.
        return List.of(
                Forest.ofTrees(parts).withDepth(10).withShardBytes(shardBytes),
                Boosting.ofRounds(parts).withShardBytes(shardBytes),
                LogisticRegression.ofCost(1));
    }

    private static ProcessCluster.Plan plan(RunDirectory directory) {
        return ProcessCluster.Plan.of(directory.path(), WORKERS)
                .withFlags(JvmFlags.FULL.with("-Xmx" + HEAP_MEGABYTES + "m"))
                .withAllow(Place.ALLOWED);
    }
}

package io.akkord.samples.bench.learn;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.model.Model;
import io.akkord.learn.network.Layer;
import io.akkord.learn.network.Network;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a second worker brings to a network, and what it costs to cut a step into tasks. */
@Command(
        name = "network",
        description = {
            "Measures a training step of a convolutional network.",
            "The training step runs in three ways: unsharded on one worker process, in two shards on one worker, and"
                    + " in two shards on two workers. A sharded step with almost no computation shows the runtime's"
                    + " overhead per training step. All times are medians."
        })
public final class StepBenchCommand implements Callable<Integer> {
    private static final Layout IMAGES = Layout.ofShape(3, 16, 16);
    private static final int BATCHES = 4;
    private static final int EMPTY_STEPS_FOR_ONE = 10;
    private static final double NANOS_A_MILLISECOND = 1e6;
    private static final Network NETWORK = Network.of(
            Layer.convolution(32, 3),
            Layer.relu(),
            Layer.convolution(64, 3),
            Layer.relu(),
            Layer.maxPooling(2),
            Layer.convolution(64, 3),
            Layer.relu(),
            Layer.maxPooling(2));

    private final Terminal terminal;

    @Option(
            names = "--batch",
            description = "Sets the number of images (3 x 16 x 16) in each step. Default: ${DEFAULT-VALUE}.")
    private int batch = 128;

    @Option(
            names = "--epochs",
            description = "Sets the number of epochs in each run. An epoch has " + BATCHES
                    + " steps. Default: ${DEFAULT-VALUE}.")
    private int epochs = 8;

    @Option(
            names = "--runs",
            description = "Sets the number of measured runs, which follow one warm-up run. Default: ${DEFAULT-VALUE}.")
    private int runs = 3;

    @Mixin
    private RunOptions run = new RunOptions();

    public StepBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Options.requireAtLeast("--batch", batch, 2);
        Options.requireAtLeast("--epochs", epochs, 1);
        Options.requireAtLeast("--runs", runs, 1);
        RunDirectory directory = run.directory("network");
        Network whole = NETWORK.withBatch(batch).withEpochs(epochs);
        double unsharded;
        double one;
        try (Place place = Place.onProcesses(directory.path().resolve("one"), 1)) {
            unsharded = millisAStep(place.session(), whole, IMAGES);
            one = millisAStep(place.session(), whole.withShards(2), IMAGES);
        }
        double two;
        double overhead;
        try (Place place = Place.onProcesses(directory.path().resolve("two"), 2)) {
            Network empty = Network.of()
                    .withBatch(batch)
                    .withEpochs(epochs * EMPTY_STEPS_FOR_ONE)
                    .withShards(2);
            overhead = millisAStep(place.session(), empty, Layout.ofShape(1));
            two = millisAStep(place.session(), whole.withShards(2), IMAGES);
        }
        terminal.say(String.format(
                Locale.ROOT,
                "a step takes %.1f ms unsharded; in two shards %.1f ms on one worker and %.1f ms on two:"
                        + " %.2f times as fast; overhead %.2f ms",
                unsharded,
                one,
                two,
                one / two,
                overhead));
        run.print(
                terminal,
                Json.object()
                        .put("wholeMillis", unsharded)
                        .put("oneWorkerMillis", one)
                        .put("twoWorkersMillis", two)
                        .put("speedup", one / two)
                        .put("overheadMillis", overhead)
                        .put("load", Load.average()));
        return ExitCode.OK;
    }

    /** Of whole trainings, from the submission to the model. */
    private double millisAStep(Session session, Network network, Layout layout) {
        Task<Model> training = network.fit(noise(session, layout));
        session.compute(training);
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            long start = System.nanoTime();
            session.compute(training);
            millis.add((System.nanoTime() - start) / NANOS_A_MILLISECOND);
        }
        return Medians.of(millis) / (network.epochs() * BATCHES);
    }

    private Dataset noise(Session session, Layout layout) {
        int count = batch * BATCHES;
        double[] numbers =
                new SplittableRandom(1).doubles((long) count * layout.width()).toArray();
        List<String> names =
                IntStream.range(0, count).mapToObj(row -> "class " + row % 2).toList();
        Examples examples = Examples.ofClasses(Rows.of(count, layout.width(), numbers), names);
        return new Intake(session, layout, Target.classes("label")).given(List.of(examples));
    }
}

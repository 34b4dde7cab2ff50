package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.image.ImageBag;
import io.akkord.image.Images;
import io.akkord.image.Processed;
import io.akkord.image.Saved;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.samples.images.ImagePipeline;
import io.akkord.samples.images.PhotoOptions;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** How many images a second the pipeline makes, from files to files. */
@Command(
        name = "images",
        description = {
            "Measures the throughput of the image pipeline.",
            "The pipeline decodes each file, halves its brightness, converts it to grayscale, detects"
                    + " edges with the Canny algorithm, resizes it to 100 x 100 pixels and writes it to a file.",
            "Without --in, JPEG files of about 512 x 400 pixels are generated before the measurement" + " starts."
        })
public final class ImageBenchCommand implements Callable<Integer> {

    private static final double NANOS_A_SECOND = 1e9;

    private final Terminal terminal;

    @Mixin
    private PhotoOptions photos = new PhotoOptions(1000);

    @Mixin
    private BenchOptions options = new BenchOptions(0, Durability.RECORDED);

    @Mixin
    private RunOptions run = new RunOptions();

    public ImageBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        photos.check();
        RunDirectory directory = run.directory("images");
        terminal.say("images  " + photos.describe() + " by " + Kernel.load().name() + ", " + options.describe()
                + "   files: " + directory.path());
        List<Double> seconds = new ArrayList<>();
        List<Double> cpu = new ArrayList<>();
        double cold;
        int count;
        try (Place place = options.place(directory.path())) {
            Session session = place.session();
            ImageBag inputs = Images.files(photos.prepare(session, directory).toString());
            count = inputs.size();
            long started = System.nanoTime();
            int number = 0;
            cold = run(session, inputs, directory, number++);
            while (System.nanoTime() - started < options.warmSeconds() * NANOS_A_SECOND) {
                run(session, inputs, directory, number++);
            }
            for (int i = 0; i < options.runs(); i++) {
                double cpuBefore = Load.cpuSeconds();
                seconds.add(run(session, inputs, directory, number++));
                cpu.add(Load.cpuSeconds() - cpuBefore);
            }
        }
        double median = Medians.of(seconds);
        terminal.say(String.format(
                Locale.ROOT, "%.2f s (median of %d), %.0f images per second", median, seconds.size(), count / median));
        Json outcome = Json.object()
                .put("benchmark", "images")
                .put("images", count)
                .put("kernel", Kernel.load().name())
                .put("seconds", median)
                .put("runs", seconds)
                .put("firstSeconds", cold)
                .put("imagesPerSecond", count / median)
                .put("cpuSeconds", Medians.of(cpu));
        run.print(terminal, options.addTo(outcome), directory);
        return ExitCode.OK;
    }

    private double run(Session session, ImageBag inputs, RunDirectory directory, int number) throws Exception {
        GraphOptions graph =
                GraphOptions.DEFAULT.withId(directory.name() + "-" + number).withDurability(options.durability());
        long started = System.nanoTime();
        List<Processed<Saved>> saved = session.submit(
                        ImagePipeline.graph(inputs, directory.path().resolve("out-" + number)), graph)
                .result()
                .toCompletableFuture()
                .get();
        double seconds = (System.nanoTime() - started) / NANOS_A_SECOND;
        long damaged = saved.stream().filter(Processed::isDamaged).count();
        if (saved.size() != inputs.size() || damaged > 0) {
            throw new AkkordException(saved.size() + " images came back, " + damaged + " of them damaged");
        }
        return seconds;
    }
}

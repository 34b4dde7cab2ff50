package io.akkord.samples.bench.inference;

import io.akkord.api.AkkordException;
import io.akkord.api.Durability;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.image.Images;
import io.akkord.image.raster.ImageStep;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.Label;
import io.akkord.samples.bench.BenchOptions;
import io.akkord.samples.bench.compare.PeerOptions;
import io.akkord.samples.bench.inference.Turns.Contender;
import io.akkord.samples.images.PhotoOptions;
import io.akkord.samples.learn.PlainLoop;
import io.akkord.samples.learn.SeededClassifier;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares batch inference on images with a plain Java loop and with Ray Data. */
@Command(
        name = "inference",
        description = {
            "Measures the throughput of batch inference on images.",
            "Each run decodes, resizes, crops and normalizes all files, applies a classifier and collects the most"
                    + " probable labels. Akkord takes turns with a plain Java loop that calls OpenCV and ONNX Runtime"
                    + " directly. With --peers, Ray Data is measured too. The command fails unless 98 percent of the"
                    + " labels agree.",
            "Without --in and --model, the command generates JPEG files and a network that costs about as much as"
                    + " SqueezeNet."
        })
public final class InferenceBenchCommand implements Callable<Integer> {

    /** The filter is OpenCV's default, so that all systems do the same work. */
    private static final ImagePreprocessing PREPROCESSING = ImagePreprocessing.imageNet()
            .withChannelOrder(ImagePreprocessing.ChannelOrder.RGB)
            .withFilter(ImageStep.Filter.LINEAR);

    private final Terminal terminal;

    @Option(
            names = "--model",
            paramLabel = "FILE",
            description = "Uses this ONNX classifier instead of a generated one. It must take floats of the shape"
                    + " 1 x 3 x 224 x 224, and gets them with ImageNet's normalization.")
    private @Nullable Path model;

    @Mixin
    private PhotoOptions photos = new PhotoOptions(2000);

    @Mixin
    private BenchOptions options = new BenchOptions(0, Durability.RECORDED, 5);

    @Mixin
    private PeerOptions peers = new PeerOptions();

    @Mixin
    private RunOptions run = new RunOptions();

    public InferenceBenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        photos.check();
        if (options.durability() != Durability.RECORDED) {
            throw new SettingsException("the actions of a bag are always recorded; leave --durability out");
        }
        RunDirectory directory = run.directory("inference");
        terminal.say("images  " + photos.describe() + ", " + options.describe() + "   files: " + directory.path());
        Path file =
                model == null ? Files.write(directory.path().resolve("model.onnx"), SeededClassifier.onnx()) : model;
        OnnxNetwork network = OnnxNetwork.load(file.toString());
        requireUsualInput(network);
        // Akkord must load ONNX Runtime before the plain loop does, because it turns the library's telemetry off.
        ImageModel<List<Label>> classifier = ImageModel.of(network, PREPROCESSING, Decoder.labels(1));
        Optional<Measured> ray;
        List<Measured> here;
        try (Place place = options.place(directory.path());
                PlainLoop loop = new PlainLoop(Files.readAllBytes(file), options.cores())) {
            Session session = place.session();
            String folder = photos.prepare(session, directory).toString();
            List<String> files = Images.in(session).list(folder).stream()
                    .map(StoredFile::url)
                    .toList();
            ray = measureRay(file, files, directory);
            here = Turns.measure(
                    List.of(
                            new Contender("Akkord", () -> classify(classifier, session, folder)),
                            new Contender("the plain loop", () -> loop.classify(files))),
                    options,
                    terminal);
        }
        run.print(terminal, options.addTo(report(here.get(0), here.get(1), ray)), directory);
        return ExitCode.OK;
    }

    private static void requireUsualInput(OnnxNetwork network) {
        List<Integer> usual = List.of(1, 3, PlainLoop.SIDE, PlainLoop.SIDE);
        Predicate<Tensor.Spec> fits =
                input -> (input.type() == Tensor.Type.FLOAT || input.type() == Tensor.Type.FLOAT16)
                        && input.shape().size() == usual.size()
                        && IntStream.range(0, usual.size())
                                .allMatch(axis -> input.shape().get(axis) < 0
                                        || input.shape().get(axis).equals(usual.get(axis)));
        if (!network.inputs().stream().allMatch(fits)) {
            throw new SettingsException("--model takes " + network.inputs()
                    + "; give a classifier that takes floats of the shape " + usual);
        }
    }

    private static List<Integer> classify(ImageModel<List<Label>> classifier, Session session, String folder) {
        return classifier.predict(Images.in(session).read(folder)).toList().stream()
                .map(result -> Objects.requireNonNull(result.value()).getFirst())
                .map(label -> Integer.valueOf(label.name()))
                .toList();
    }

    private Optional<Measured> measureRay(Path network, List<String> files, RunDirectory directory)
            throws IOException, InterruptedException {
        if (!peers.isWanted()) {
            return Optional.empty();
        }
        List<String> arguments = List.of(
                "--files=" + Files.write(directory.path().resolve("files.txt"), files),
                "--model=" + network.toAbsolutePath(),
                "--cores=" + options.cores(),
                "--warm-seconds=" + options.warmSeconds(),
                "--runs=" + options.runs());
        return Optional.of(peers.lines("inference.py", arguments, directory, terminal).stream()
                .filter(line -> line.has("labels"))
                .findFirst()
                .map(Measured::ofPeer)
                .orElseThrow(
                        () -> new AkkordException("inference.py gave no labels; see " + PeerOptions.log(directory))));
    }

    private Json report(Measured akkord, Measured loop, Optional<Measured> ray) {
        terminal.say(String.format(
                Locale.ROOT,
                "Akkord: %.0f images per second (median of %d)",
                akkord.imagesPerSecond(),
                options.runs()));
        Json outcome = Json.object()
                .put("benchmark", "inference")
                .put("images", akkord.labels().size())
                .put("distinctLabels", Set.copyOf(akkord.labels()).size())
                .put("imagesPerSecond", akkord.imagesPerSecond())
                .put("runs", akkord.seconds());
        compare(akkord, loop, "plainLoop", "ratioToPlainLoop", outcome);
        ray.ifPresent(theirs -> compare(akkord, theirs, "ray", "ratioToRay", outcome));
        return outcome;
    }

    private void compare(Measured akkord, Measured other, String prefix, String ratioField, Json outcome) {
        double agreement = akkord.requireAgreement(other);
        double ratio = akkord.imagesPerSecond() / other.imagesPerSecond();
        terminal.say(String.format(
                Locale.ROOT,
                "  %.2f times the rate of %s (%.0f images per second), with %.1f %% equal labels",
                ratio,
                other.system(),
                other.imagesPerSecond(),
                100 * agreement));
        outcome.put(prefix + "ImagesPerSecond", other.imagesPerSecond())
                .put(prefix + "Runs", other.seconds())
                .put(prefix + "Agreement", agreement)
                .put(ratioField, ratio);
    }
}

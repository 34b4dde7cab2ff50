package io.akkord.cluster.predict;

import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.image.Images;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.image.raster.Mask;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.LayerSource;
import io.akkord.learn.vision.BoxDecoder;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.Gallery;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.internal.Report;
import io.akkord.storage.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that choose what a network does with images: classify, detect, segment, or embed and recognize. */
final class VisionOptions {

    @Option(
            names = "--top",
            paramLabel = "N",
            description = "Gives the N most probable classes of each image, or its N nearest matches in --gallery.")
    private @Nullable Integer top;

    @Option(
            names = "--detect",
            paramLabel = "ssd|yolov5|yolov8|yunet",
            description = "Detects objects with a network of this family, and gives one row per box, in pixels of the"
                    + " image. An image without a box gets one empty row.")
    private @Nullable String family;

    @Option(
            names = "--segment",
            description = "Segments each image, and gives the area of each class that it contains.")
    private boolean segments;

    @Option(names = "--embed", description = "Gives the output of the network as one vector per image.")
    private boolean embeds;

    @Option(
            names = "--gallery",
            paramLabel = "DIR",
            description =
                    "Embeds the images of this directory or URL too, and gives the nearest of them for each image.")
    private @Nullable String gallery;

    @Option(
            names = "--layer",
            paramLabel = "NAME",
            description = "Uses only this output or inner layer of the network.")
    private @Nullable String layer;

    @Option(
            names = "--threshold",
            paramLabel = "NUMBER",
            description =
                    "Sets the score above which a box is kept or a pixel is in the foreground. The default is 0.5.")
    private @Nullable Double threshold;

    @Option(
            names = "--overlap",
            paramLabel = "SHARE",
            description =
                    "Sets the intersection over union above which the worse of two boxes is suppressed. The default"
                            + " is 0.45.")
    private @Nullable Double overlap;

    /** A model with the form of its rows. */
    record Job<T>(ImageModel<T> model, Report<T> report) {}

    /** What the other flags contribute. */
    record Context(
            Session session, ImageOptions images, List<String> classes, OnDamage onDamage, Consumer<String> remarks) {}

    boolean isGiven() {
        return segments
                || embeds
                || Stream.of(top, family, gallery, layer, threshold, overlap).anyMatch(Objects::nonNull);
    }

    void check(DrawingOptions drawing) {
        boolean embedsImages = embeds || gallery != null;
        require(
                Stream.of(family != null, segments, embedsImages)
                                .filter(given -> given)
                                .count()
                        < 2,
                "--detect, --segment and --embed or --gallery are different jobs; give one of them");
        require(
                top == null || gallery != null || !(embeds || segments || family != null),
                "--top applies to classes and to --gallery; leave it out");
        require(threshold == null || segments || family != null, "--threshold needs --detect or --segment");
        require(overlap == null || family != null, "--overlap needs --detect");
        require(segments || !drawing.writesMasks(), "--masks needs --segment");
        require(!embeds || gallery != null || !drawing.draws(), "an embedding cannot be drawn; add --gallery");
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new SettingsException(problem);
        }
    }

    /** The network contains its file, because the workers of a cluster may not see the one of this machine. */
    Job<?> job(String file, Context context) {
        if (!file.matches("(?is).*\\.onnx(\\?.*)?")) {
            throw new LearnException(file + " is not an .onnx file, which the flags for top classes, boxes, masks,"
                    + " embeddings and drawings need; leave them out");
        }
        byte[] bytes = LayerSource.read(Storage.absolute(file));
        OnnxNetwork whole = OnnxNetwork.of(bytes);
        OnnxNetwork network = layer == null ? whole : whole.withOutput(layer);
        boolean mayClassify = !segments && (layer != null || !(embeds || gallery != null));
        ImagePreprocessing usual = UsualPreprocessing.of(bytes, whole, familyName(), mayClassify, context.images());
        ImagePreprocessing images = context.images().choose(usual, usual.width(), usual.height());
        Job<?> job = job(network, images, context);
        context.remarks().accept(context.images().remark(job.model().preprocessing()));
        return job;
    }

    private String familyName() {
        return family == null ? "" : family.toLowerCase(Locale.ROOT);
    }

    private Job<?> job(OnnxNetwork network, ImagePreprocessing images, Context context) {
        if (family != null) {
            return new Job<>(
                    ImageModel.of(network, images, boxes()).withClasses(context.classes()), new Report.OfBoxes());
        }
        if (segments) {
            Decoder<Mask> masks = threshold == null ? Decoder.mask() : Decoder.mask(threshold);
            return new Job<>(ImageModel.of(network, images, masks).withClasses(context.classes()), new Report.OfMask());
        }
        int count = Objects.requireNonNullElse(top, 1);
        if (!embeds && gallery == null) {
            return new Job<>(
                    ImageModel.of(network, images, Decoder.labels(count)).withClasses(context.classes()),
                    new Report.OfLabels());
        }
        ImageModel<float[]> embedder = ImageModel.of(network, images, Decoder.embedding());
        return new Job<>(
                embedder,
                gallery == null
                        ? new Report.OfEmbedding()
                        : new Report.OfMatches(known(embedder, gallery, context), count));
    }

    private BoxDecoder boxes() {
        BoxDecoder decoder = switch (familyName()) {
            case "ssd" -> BoxDecoder.ssd();
            case "yolov5" -> BoxDecoder.yoloV5();
            case "yolov8" -> BoxDecoder.yoloV8();
            case "yunet" -> BoxDecoder.yuNet();
            default -> throw new SettingsException("--detect is " + family + "; give ssd, yolov5, yolov8 or yunet");
        };
        decoder = threshold == null ? decoder : decoder.withThreshold(threshold);
        return overlap == null ? decoder : decoder.withOverlap(overlap);
    }

    /** An entry is named by its path below the directory. */
    private static Gallery known(ImageModel<float[]> embedder, String place, Context context) {
        String root = Storage.absolute(place).replaceFirst("/*$", "/");
        List<Processed<float[]>> entries = new ArrayList<>();
        for (Processed<float[]> entry : embedder.onDamage(context.onDamage())
                .predict(Images.in(context.session()).read(place))
                .toList()) {
            if (entry.isDamaged()) {
                context.remarks().accept("left out of the gallery: " + entry.damage());
            } else {
                String name = entry.name().startsWith(root) ? entry.name().substring(root.length()) : entry.name();
                entries.add(new Processed<>(name, entry.value(), ""));
            }
        }
        return Gallery.of(entries);
    }
}

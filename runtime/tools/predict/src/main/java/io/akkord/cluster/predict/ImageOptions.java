package io.akkord.cluster.predict;

import io.akkord.image.raster.ImageStep;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.onnx.internal.DeclaredPixels;
import io.akkord.learn.onnx.internal.ImageInput;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that say how a pretrained network wants its images. */
final class ImageOptions {

    @Option(
            names = "--preprocessing",
            paramLabel = "imagenet|plain",
            description = "Selects the preprocessing for an ONNX image model: imagenet crops and normalizes"
                    + " images, and plain stretches them and uses pixel values from 0 to 1."
                    + " The default is imagenet if the model accepts color images and outputs logits.")
    private @Nullable String preset;

    @Option(
            names = "--mean",
            split = ",",
            paramLabel = "NUMBER",
            description = "Subtracts this mean from the pixel values, which range from 0 to 1 unless you pass --range."
                    + " Specify one number, or one each for red, green and blue. This option requires --std.")
    private List<Double> means = new ArrayList<>();

    @Option(
            names = "--std",
            split = ",",
            paramLabel = "NUMBER",
            description = "Divides the pixel values by this standard deviation after subtracting --mean.")
    private List<Double> deviations = new ArrayList<>();

    @Option(
            names = "--resize",
            paramLabel = "PIXELS",
            description = "Resizes the shorter side of each image to this length before cropping the center. A value of"
                    + " 0 stretches the entire image instead.")
    private @Nullable Integer resize;

    @Option(
            names = "--crop",
            paramLabel = "PIXELS",
            description = "Sets the side length of the square image that the network receives. The default is the"
                    + " model's input size, or 224 if that size is dynamic, or 640 for a detector.")
    private @Nullable Integer crop;

    @Option(
            names = "--size",
            split = "x",
            paramLabel = "WIDTHxHEIGHT",
            hideParamSyntax = true,
            description = "Sets the size of the image that the network receives, if that is not a square.")
    private List<Integer> size = new ArrayList<>();

    @Option(
            names = "--range",
            split = ",",
            paramLabel = "BLACK,WHITE",
            hideParamSyntax = true,
            description =
                    "Scales the pixel values to this range, such as 0,255 or -1,1, before --mean and --std apply.")
    private List<Double> range = new ArrayList<>();

    @Option(
            names = "--channel-order",
            paramLabel = "RGB|BGR",
            description = "Sets the order in which the network takes the colors.")
    private ImagePreprocessing.@Nullable ChannelOrder order;

    @Option(names = "--letterbox", description = "Keeps the aspect ratio of each image, and centers it on gray.")
    private boolean letterbox;

    @Option(
            names = "--filter",
            paramLabel = "METHOD",
            description = "Resizes images with this method: ${COMPLETION-CANDIDATES}.")
    private ImageStep.@Nullable Filter filter;

    boolean isGiven() {
        return Stream.of(preset, resize, crop, order, filter).anyMatch(Objects::nonNull)
                || normalises()
                || letterbox
                || !size.isEmpty()
                || !range.isEmpty();
    }

    private boolean normalises() {
        return !means.isEmpty() || !deviations.isEmpty();
    }

    int width(int own) {
        return side(0, own);
    }

    int height(int own) {
        return side(1, own);
    }

    private int side(int axis, int own) {
        if (!size.isEmpty() && (size.size() != 2 || crop != null)) {
            throw new LearnException("--size needs a width and a height, as in 320x240, and replaces --crop");
        }
        return size.isEmpty() ? Objects.requireNonNullElse(crop, own) : size.get(axis);
    }

    /** @param suggestsImageNet whether the file looks like a classifier of torchvision */
    OnnxModel applyTo(OnnxModel model, boolean suggestsImageNet, Consumer<String> remarks) {
        Pixels own = ImageInput.pixelsOf(model.layout().shape())
                .orElseThrow(() -> new LearnException(
                        "the model takes rows of the shape " + model.layout().shape()
                                + ", which are not images; give it a table or an array, without the flags for images"));
        int width = width(own.width());
        int height = height(own.height());
        boolean declaresRange =
                !DeclaredPixels.of(new OnnxFile(model.bytes())).range().isEmpty();
        ImagePreprocessing usual = model.images()
                .orElseGet(() -> suggestsImageNet && own.channels() == 3 && !declaresRange
                        ? ImagePreprocessing.imageNet(width, height)
                        : ImagePreprocessing.stretched(width, height));
        OnnxModel ready = model.withImages(choose(usual, width, height));
        remarks.accept(remark(ready.images().orElseThrow()));
        return ready;
    }

    /** Returns the usual preprocessing with the changes that the flags ask for. A range or a mean replaces both of the usual ones. */
    ImagePreprocessing choose(ImagePreprocessing usual, int width, int height) {
        ImagePreprocessing base = switch (preset == null ? "" : preset.toLowerCase(Locale.ROOT)) {
            case "" -> usual;
            case "imagenet" -> ImagePreprocessing.imageNet(width, height);
            case "plain" -> ImagePreprocessing.stretched(width, height);
            default -> throw new LearnException("--preprocessing is " + preset + "; give imagenet or plain");
        };
        if (!range.isEmpty() && range.size() != 2) {
            throw new LearnException("--range needs the values of black and white, as in 0,255");
        }
        if (letterbox && resize != null) {
            throw new LearnException("both --letterbox and --resize are given; leave one out");
        }
        boolean scales = normalises() || !range.isEmpty();
        ImagePreprocessing chosen = new ImagePreprocessing(
                width,
                height,
                letterbox ? 0 : Objects.requireNonNullElse(resize, base.shorterSide()),
                normalises() ? means : scales ? List.of(0.0) : base.means(),
                normalises() ? deviations : scales ? List.of(1.0) : base.deviations(),
                Optional.ofNullable(order).or(base::channelOrder),
                scales ? Optional.empty() : base.range(),
                letterbox
                        ? ImagePreprocessing.letterboxed(width, height).letterbox()
                        : base.letterbox().filter(padding -> resize == null),
                Optional.ofNullable(filter).or(base::filter));
        return range.isEmpty() ? chosen : chosen.withRange(range.get(0), range.get(1));
    }

    /** Says how images are prepared, and whether that is a guess. */
    String remark(ImagePreprocessing images) {
        String geometry = images.shorterSide() > 0
                ? "resized to a shorter side of " + images.shorterSide() + " and cropped"
                : images.letterbox().isPresent() ? "letterboxed" : "stretched";
        String values = images.range()
                .map(scale -> (scale.black() + " to " + scale.white()).replaceAll("\\.0\\b", ""))
                .orElse("0 to 1");
        String description = "images are " + geometry + " to " + images.width() + " x " + images.height()
                + images.channelOrder()
                        .map(colours -> " in " + colours + " order")
                        .orElse("")
                + ", and pixel values from " + values + " are normalized with mean " + images.means() + " and std "
                + images.deviations();
        return isGiven()
                ? description
                : "assumed: " + description + "; if the network was trained differently, use --preprocessing, --resize,"
                        + " --crop, --letterbox, --channel-order, --range, --mean or --std";
    }
}

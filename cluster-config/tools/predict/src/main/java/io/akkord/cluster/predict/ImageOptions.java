package io.akkord.cluster.predict;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.onnx.internal.ImageInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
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
            description = "Subtracts this mean from the pixel values, which range from 0 to 1. Specify one number, or"
                    + " one per channel. This option requires --std.")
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
                    + " model's input size, or 224 if that size is dynamic.")
    private @Nullable Integer crop;

    boolean isGiven() {
        return preset != null || normalises() || resize != null || crop != null;
    }

    private boolean normalises() {
        return !means.isEmpty() || !deviations.isEmpty();
    }

    /** @param suggestsImageNet whether the file looks like a classifier of torchvision */
    OnnxModel applyTo(OnnxModel model, boolean suggestsImageNet, Consumer<String> remarks) {
        ImagePreprocessing base = base(model, suggestsImageNet);
        ImagePreprocessing chosen = new ImagePreprocessing(
                crop == null ? base.width() : crop,
                crop == null ? base.height() : crop,
                resize == null ? base.shorterSide() : resize,
                normalises() ? means : base.means(),
                normalises() ? deviations : base.deviations());
        OnnxModel ready = model.withImages(chosen);
        remarks.accept(
                isGiven()
                        ? describe(chosen)
                        : "assumed: " + describe(chosen)
                                + "; if the network was trained differently, use --preprocessing, --resize,"
                                + " --crop, --mean or --std");
        return ready;
    }

    private ImagePreprocessing base(OnnxModel model, boolean suggestsImageNet) {
        if (preset == null && model.images().isPresent()) {
            return model.images().get();
        }
        Pixels size = ImageInput.pixelsOf(model.layout().shape())
                .orElseThrow(() -> new LearnException(
                        "the model takes rows of the shape " + model.layout().shape()
                                + ", which are not images; give it a table or an array, without the flags for images"));
        int width = crop == null ? size.width() : crop;
        int height = crop == null ? size.height() : crop;
        String usual = suggestsImageNet && size.channels() == 3 ? "imagenet" : "plain";
        return switch (preset == null ? usual : preset.toLowerCase(Locale.ROOT)) {
            case "imagenet" -> ImagePreprocessing.imageNet(width, height);
            case "plain" -> ImagePreprocessing.stretched(width, height);
            default -> throw new LearnException("--preprocessing is " + preset + "; give imagenet or plain");
        };
    }

    private static String describe(ImagePreprocessing images) {
        String geometry = images.shorterSide() == 0
                ? "stretched"
                : "resized to a shorter side of " + images.shorterSide() + " and cropped";
        return "images are " + geometry + " to " + images.width() + " x " + images.height()
                + ", and pixel values from 0 to 1 are normalized with mean " + images.means() + " and std "
                + images.deviations();
    }
}

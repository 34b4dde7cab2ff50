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
            description =
                    "For an ONNX model of images: crop and normalise as for ImageNet, or stretch and leave samples from 0 to 1."
                            + " Default: imagenet if it takes colours and gives logits.")
    private @Nullable String preset;

    @Option(
            names = "--mean",
            split = ",",
            paramLabel = "NUMBER",
            description = "Subtract this from samples of 0 to 1: one number, or one for each channel. Needs --std.")
    private List<Double> means = new ArrayList<>();

    @Option(names = "--std", split = ",", paramLabel = "NUMBER", description = "Then divide by this.")
    private List<Double> deviations = new ArrayList<>();

    @Option(
            names = "--resize",
            paramLabel = "PIXELS",
            description = "Resize the shorter side to this, and crop the centre. With 0, stretch the whole image.")
    private @Nullable Integer resize;

    @Option(
            names = "--crop",
            paramLabel = "PIXELS",
            description =
                    "The side of the square that the network gets. Default: that of the file, or 224 if it is open.")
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
                                + "; if the network was trained otherwise, give --preprocessing, --resize, --crop, --mean or --std");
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
                + ", and samples from 0 to 1 are normalised with mean " + images.means() + " and std "
                + images.deviations();
    }
}

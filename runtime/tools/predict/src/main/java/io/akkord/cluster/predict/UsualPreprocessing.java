package io.akkord.cluster.predict;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.DeclaredPixels;
import io.akkord.learn.onnx.internal.ImageInput;
import io.akkord.learn.onnx.internal.NetworkFiles;
import io.akkord.learn.onnx.internal.OnnxSession;
import java.util.List;

/** Guesses how a network was trained, from its file and the family of detectors that the user has named. */
final class UsualPreprocessing {

    private static final int SIDE_OF_A_CLASSIFIER = 224;
    private static final int SIDE_OF_A_DETECTOR = 640;

    private UsualPreprocessing() {}

    /**
     * @param family is empty unless the network is a detector
     * @param mayClassify is false if the output of the file is known to be an embedding or a mask, which look like logits
     */
    static ImagePreprocessing of(
            byte[] bytes, OnnxNetwork network, String family, boolean mayClassify, ImageOptions flags) {
        List<Tensor.Spec> inputs = network.inputs();
        List<Integer> shape = inputs.size() == 1 ? inputs.getFirst().shape() : List.of();
        int open = family.isEmpty() ? SIDE_OF_A_CLASSIFIER : SIDE_OF_A_DETECTOR;
        Pixels size = ImageInput.pixelsOf(shape.stream()
                        .skip(Math.max(0, shape.size() - 3))
                        .map(length -> length < 0 ? open : length)
                        .toList())
                .orElseThrow(() -> new LearnException("the network takes " + inputs
                        + ", and not one image; use OnnxNetwork and ImageModel in a program"));
        int width = flags.width(size.width());
        int height = flags.height(size.height());
        ImagePreprocessing plain = ImagePreprocessing.stretched(width, height);
        try (OnnxSession session = NetworkFiles.open("", bytes, network.digest(), "")) {
            // What the file declares, and the range of integers, take precedence over the habits of a family.
            DeclaredPixels declared = session.network().pixels();
            boolean hasOpenRange =
                    inputs.getFirst().type().isFloating() && declared.range().isEmpty();
            return switch (family) {
                case "" ->
                    mayClassify && hasOpenRange && size.channels() == 3 && givesLogits(network, session)
                            ? ImagePreprocessing.imageNet(width, height)
                            : plain;
                case "ssd" -> hasOpenRange ? plain.withRange(-1, 1) : plain;
                case "yunet" -> {
                    ImagePreprocessing padded = plain.withLetterbox(0, false);
                    ImagePreprocessing scaled = hasOpenRange ? padded.withRange(0, 255) : padded;
                    yield declared.format().isEmpty()
                            ? scaled.withChannelOrder(ImagePreprocessing.ChannelOrder.BGR)
                            : scaled;
                }
                default -> ImagePreprocessing.letterboxed(width, height);
            };
        }
    }

    private static boolean givesLogits(OnnxNetwork network, OnnxSession session) {
        Tensor.Spec output = network.outputs().getFirst();
        return output.shape().stream().filter(length -> length > 1).count() == 1
                && session.network().logits().contains(output.name());
    }
}

package io.akkord.cluster.predict;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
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
     * @param mayClassify is false if the output of the file is known to be an embedding, which looks like logits
     */
    static ImagePreprocessing of(
            byte[] bytes, OnnxNetwork network, String family, boolean mayClassify, ImageOptions flags) {
        List<Tensor.Spec> inputs = network.inputs();
        List<Integer> shape = inputs.size() == 1 ? inputs.get(0).shape() : List.of();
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
        return switch (family) {
            case "" -> mayClassify && looksLikeTorchvision(bytes, network, size)
                    ? ImagePreprocessing.imageNet(width, height)
                    : plain;
            case "ssd" -> plain.withRange(-1, 1);
            case "yunet" -> plain.withLetterbox(0, false)
                    .withRange(0, 255)
                    .withChannelOrder(ImagePreprocessing.ChannelOrder.BGR);
            default -> ImagePreprocessing.letterboxed(width, height);
        };
    }

    private static boolean looksLikeTorchvision(byte[] bytes, OnnxNetwork network, Pixels size) {
        List<Tensor.Spec> outputs = network.outputs();
        try (OnnxSession session = NetworkFiles.open("", bytes, network.digest(), "")) {
            return size.channels() == 3
                    && network.inputs().get(0).type().isFloating()
                    && session.network().pixels().range().isEmpty()
                    && outputs.get(0).shape().stream()
                                    .filter(length -> length > 1)
                                    .count()
                            == 1
                    && session.network().logits().contains(outputs.get(0).name());
        }
    }
}

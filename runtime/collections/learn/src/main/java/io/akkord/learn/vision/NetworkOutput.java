package io.akkord.learn.vision;

import io.akkord.image.raster.Box;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.internal.image.Placement;
import io.akkord.learn.onnx.internal.ImageInput;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Holds the outputs of a network for one image, and knows where the image lay in the network's input. The tensors are those
 * of a batch of one, even if the image was part of a larger batch.
 */
public final class NetworkOutput {

    /** A network of 16-bit floats rounds a probability by up to this much. */
    private static final double ROUNDING = 1e-3;

    private final Map<String, Tensor> tensors;
    private final Set<String> logits;
    private final ImageInput input;
    private final Placement placement;
    private final List<String> classes;

    NetworkOutput(
            Map<String, Tensor> tensors,
            Set<String> logits,
            ImageInput input,
            Placement placement,
            List<String> classes) {
        this.tensors = Collections.unmodifiableMap(tensors);
        this.logits = logits;
        this.input = input;
        this.placement = placement;
        this.classes = classes;
    }

    /** Returns all outputs by name, in the order of the network's file. */
    public Map<String, Tensor> tensors() {
        return tensors;
    }

    /**
     * Returns one output.
     *
     * @throws LearnException if the network has no output of this name
     */
    public Tensor tensor(String name) {
        Tensor tensor = tensors.get(name);
        if (tensor == null) {
            throw new LearnException("the network has no output \"" + name + "\"; use one of " + tensors);
        }
        return tensor;
    }

    /** Returns the width of the network's input in pixels. */
    public int inputWidth() {
        return input.pixels().width();
    }

    /** Returns the height of the network's input in pixels. */
    public int inputHeight() {
        return input.pixels().height();
    }

    /** Returns the width of the original, upright image. */
    public int imageWidth() {
        return placement.imageWidth();
    }

    /** Returns the height of the original, upright image. */
    public int imageHeight() {
        return placement.imageHeight();
    }

    /** Converts a box from the pixels of the network's input to those of the original image, and clips it to the image. */
    public Box toImage(Box box) {
        double left = placement.imageX(box.x());
        double top = placement.imageY(box.y());
        return new Box(
                box.label(),
                box.score(),
                left,
                top,
                placement.imageX(box.x() + box.width()) - left,
                placement.imageY(box.y() + box.height()) - top);
    }

    /**
     * Returns the names from {@link ImageModel#withClasses}, or {@code 0}, {@code 1} and so on if there are none.
     *
     * @param count the number of classes that the network has
     * @throws LearnException if the model was given another number of names
     */
    public List<String> classes(int count) {
        if (classes.isEmpty()) {
            return numbered(0, count);
        }
        if (classes.size() != count) {
            throw new LearnException("the network has " + count + " classes, but " + classes.size()
                    + " names are given; give one for each class, in the order of the network");
        }
        return classes;
    }

    /** Lists of names are published with and without the background. */
    List<String> classesAfterBackground(int count) {
        if (classes.isEmpty()) {
            return numbered(1, count + 1);
        }
        return classes.size() == count + 1 ? classes.subList(1, count + 1) : classes(count);
    }

    /** Returns the names for a network that gives indexes, and so does not tell how many classes it has. */
    List<String> classesUpTo(int highest) {
        return classes.size() > highest ? classes : classes(highest + 1);
    }

    private static List<String> numbered(int first, int end) {
        return IntStream.range(first, end).mapToObj(Integer::toString).toList();
    }

    boolean hasClasses() {
        return !classes.isEmpty();
    }

    boolean areLogits(String name) {
        return logits.contains(name);
    }

    boolean hasChannelsLast() {
        return input.hasChannelsLast();
    }

    ImagePreprocessing preprocessing() {
        return input.preprocessing();
    }

    Placement placement() {
        return placement;
    }

    /** Returns an empty list for an output that does not exist. */
    List<Integer> shapeOf(String name) {
        return tensors.containsKey(name) ? tensor(name).shape() : List.of();
    }

    String onlyName(String kind) {
        if (tensors.size() != 1) {
            throw refusal(kind, "a single output");
        }
        return tensors.keySet().iterator().next();
    }

    float[] finite(String name) {
        float[] values = tensor(name).floats();
        for (float value : values) {
            if (!Float.isFinite(value)) {
                throw new LearnException("the output \"" + name + "\" of the network contains " + value
                        + "; check the range and the normalization of its pixels");
            }
        }
        return values;
    }

    float[] probabilities(String name) {
        float[] values = finite(name);
        for (float value : values) {
            if (value < -ROUNDING || value > 1 + ROUNDING) {
                throw new LearnException(
                        "the output \"" + name + "\" of the network contains " + value
                                + ", which is not a probability; give a mask its threshold, or decode the output with your own function");
            }
        }
        return values;
    }

    LearnException refusal(String kind, String expected) {
        return new LearnException("the network is not " + kind + ", because it gives " + tensors + " instead of "
                + expected + "; choose another decoder or output, or write a decoder with Decoder.of or BoxDecoder.of");
    }
}

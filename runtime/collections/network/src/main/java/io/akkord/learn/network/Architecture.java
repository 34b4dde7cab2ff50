package io.akkord.learn.network;

import io.akkord.learn.data.LearnException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The layers of a network with its output layer, each with its shapes and its place in the one array of all weights. */
record Architecture(List<Placed> layers) {

    /** With Adam's moments they are a value of less than 2 GiB. */
    private static final long MOST_WEIGHTS = 100_000_000;

    private static final int IMAGE_AXES = 3;

    /**
     * @param input the shape of one row before the layer
     * @param parameters its kernel and its bias, or none
     */
    record Placed(Layer layer, List<Integer> input, List<Integer> output, List<Parameter> parameters) {
        /** For one row, forwards. */
        double multiplications() {
            double each =
                    parameters.isEmpty() ? 1 : (double) parameters.getFirst().count() / output.getFirst();
            return each * size(output);
        }
    }

    record Parameter(int offset, long... shape) {
        int count() {
            return Math.toIntExact(LongStream.of(shape).reduce(1, Math::multiplyExact));
        }
    }

    /** Refuses layers that do not fit what comes before them. */
    static Architecture of(List<Layer> hidden, List<Integer> input, int outputs) {
        List<Layer> all = new ArrayList<>(hidden);
        all.addAll(List.of(Layer.flatten(), Layer.dense(outputs)));
        List<Placed> placed = new ArrayList<>();
        List<Integer> shape = input;
        int offset = 0;
        for (Layer layer : all) {
            String name = placed.size() < hidden.size()
                    ? "layer " + (placed.size() + 1) + ", " + layer + ","
                    : "the output layer";
            List<Integer> output = outputOf(layer, shape, name);
            List<Parameter> parameters = parametersOf(layer, shape.getFirst(), offset);
            placed.add(new Placed(layer, shape, output, parameters));
            offset += parameters.stream().mapToInt(Parameter::count).sum();
            shape = output;
        }
        return new Architecture(List.copyOf(placed));
    }

    private static List<Integer> outputOf(Layer layer, List<Integer> input, String name) {
        String gets = name + " gets numbers of shape " + input;
        if (layer instanceof Layer.Dense dense) {
            require(input.size() == 1, gets + "; put Layer.flatten() before it");
            return List.of(dense.units());
        }
        if (layer instanceof Layer.Convolution convolution) {
            return slide(input, convolution, gets);
        }
        if (layer instanceof Layer.Pooling pooling) {
            return slide(input, new Layer.Convolution(input.getFirst(), pooling.size(), pooling.size(), 0), gets);
        }
        if (layer instanceof Layer.Reshape reshape) {
            require(size(reshape.shape()) == size(input), gets + "; use a shape with the same number of elements");
            return reshape.shape();
        }
        return layer instanceof Layer.Flatten ? List.of(Math.toIntExact(size(input))) : input;
    }

    private static List<Integer> slide(List<Integer> image, Layer.Convolution window, String gets) {
        require(
                image.size() == IMAGE_AXES,
                gets + ", which are not an image; put Layer.reshape(channels, height, width) before it");
        int spareRows = image.get(1) + 2 * window.padding() - window.size();
        int spareColumns = image.get(2) + 2 * window.padding() - window.size();
        require(
                spareRows >= 0 && spareColumns >= 0,
                gets + ", an image that is smaller than its window; give a smaller size, or pool less");
        List<Integer> output =
                List.of(window.filters(), spareRows / window.stride() + 1, spareColumns / window.stride() + 1);
        require(
                size(output) <= Integer.MAX_VALUE,
                gets + ", and would give " + output + "; give fewer filters, or a stride");
        return output;
    }

    private static List<Parameter> parametersOf(Layer layer, int inputs, int offset) {
        if (layer instanceof Layer.Dense dense) {
            return kernelAndBias(offset, dense.units(), inputs);
        }
        if (layer instanceof Layer.Convolution filters) {
            return kernelAndBias(offset, filters.filters(), inputs, filters.size(), filters.size());
        }
        return List.of();
    }

    private static List<Parameter> kernelAndBias(int offset, long... shape) {
        double count = LongStream.of(shape).asDoubleStream().reduce(1, (a, b) -> a * b);
        require(
                offset + count + shape[0] <= MOST_WEIGHTS,
                "the network has more than " + MOST_WEIGHTS + " weights; give it fewer units or filters, or pool more");
        return List.of(new Parameter(offset, shape), new Parameter(offset + (int) count, shape[0]));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new LearnException(otherwise);
        }
    }

    /** How many numbers a shape has; the greatest long if they are more. */
    static long size(List<Integer> shape) {
        return (long) shape.stream().mapToDouble(length -> length).reduce(1, (a, b) -> a * b);
    }

    /** The shape of a tensor of so many rows. */
    static long[] ofRows(int rows, List<Integer> shape) {
        return Stream.concat(Stream.of(rows), shape.stream())
                .mapToLong(length -> length)
                .toArray();
    }

    List<Parameter> parameters() {
        return layers.stream().flatMap(layer -> layer.parameters().stream()).toList();
    }

    int weights() {
        return parameters().stream().mapToInt(Parameter::count).sum();
    }

    /** For one row, forwards. */
    double multiplications() {
        return layers.stream().mapToDouble(Placed::multiplications).sum();
    }

    /** Kernels are uniform within the bounds of Glorot and Bengio (2010), biases are 0. */
    float[] firstWeights(long seed) {
        float[] weights = new float[weights()];
        for (Placed layer : layers) {
            layer.parameters().stream().findFirst().ifPresent(kernel -> draw(kernel, seed, weights));
        }
        return weights;
    }

    private static void draw(Parameter kernel, long seed, float[] weights) {
        int count = kernel.count();
        double bound = Math.sqrt(6 / ((double) count / kernel.shape()[0] + (double) count / kernel.shape()[1]));
        for (int at = kernel.offset(); at < kernel.offset() + count; at++) {
            weights[at] = (float) (bound * SeededRandom.signed(seed, at));
        }
    }
}

package io.akkord.learn.network;

import io.akkord.learn.network.Architecture.Placed;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import java.util.Map;

/** Writes a network as ONNX: from features to probabilities, or to the number in its own unit. */
final class Export {
    /** The output has doubles if floats near the mean label are further apart than this share of the deviation. */
    private static final double COARSEST_FLOATS = 1e-4;

    private static final double LARGEST_FOR_FLOATS = 1e30;

    private final OnnxWriter out;
    private final float[] weights;

    private Export(Weights network) {
        out = new OnnxWriter(network.plan().shape());
        weights = network.values();
    }

    static byte[] of(Weights network) {
        Export export = new Export(network);
        network.plan().architecture().layers().forEach(export::add);
        return export.finish(network.plan());
    }

    private void add(Placed placed) {
        Layer layer = placed.layer();
        String[] parameters = placed.parameters().stream()
                .map(each -> out.constant(weights, each.offset(), each.shape()))
                .toArray(String[]::new);
        if (layer instanceof Layer.Dense) {
            out.add("Gemm", Map.of("transB", new long[] {1}), parameters);
        } else if (layer instanceof Layer.Convolution filters) {
            out.add("Conv", window(filters.size(), filters.stride(), filters.padding()), parameters);
        } else if (layer instanceof Layer.Pooling pooling) {
            out.add(pooling.averages() ? "AveragePool" : "MaxPool", window(pooling.size(), pooling.size(), 0));
        } else if (layer instanceof Layer.Activation activation) {
            out.add(operator(activation));
        } else if (layer instanceof Layer.Scale scale) {
            out.add("Mul", out.constant((float) scale.factor()));
        } else if (!placed.input().equals(placed.output())) {
            out.add("Reshape", out.constant(Architecture.ofRows(-1, placed.output())));
        }
    }

    private static Map<String, long[]> window(long size, long stride, long padding) {
        return Map.of(
                "kernel_shape", new long[] {size, size},
                "strides", new long[] {stride, stride},
                "pads", new long[] {padding, padding, padding, padding});
    }

    private static String operator(Layer.Activation activation) {
        return switch (activation) {
            case RELU -> "Relu";
            case LEAKY_RELU -> "LeakyRelu";
            case GELU -> "Gelu";
            case TANH -> "Tanh";
            case SIGMOID -> "Sigmoid";
        };
    }

    private byte[] finish(Plan plan) {
        if (plan.hasClasses()) {
            out.add("Softmax");
            return out.finish("probabilities", plan.outputs());
        }
        double mean = plan.totals().mean();
        double deviation = plan.totals().deviation();
        if (Math.ulp((float) mean) <= COARSEST_FLOATS * deviation && deviation <= LARGEST_FOR_FLOATS) {
            out.add("Mul", out.constant((float) deviation));
            out.add("Add", out.constant((float) mean));
        } else {
            out.cast(OnnxFile.DOUBLE);
            out.add("Mul", out.doubles(new double[] {deviation}));
            out.add("Add", out.doubles(new double[] {mean}));
        }
        return out.finish("value", 1);
    }
}

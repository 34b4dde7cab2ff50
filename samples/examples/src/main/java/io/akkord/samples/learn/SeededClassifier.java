package io.akkord.samples.learn;

import io.akkord.learn.onnx.internal.format.OnnxWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Writes an untrained classifier that squeezes and expands its channels like SqueezeNet, and costs about as much. */
public final class SeededClassifier {

    private static final int SIDE = 224;
    private static final int CLASSES = 1000;

    private final OnnxWriter writer = new OnnxWriter(List.of(3, SIDE, SIDE));
    private final Random random = new Random(1);
    private int channels = 3;

    private SeededClassifier() {}

    /** Returns the ONNX file, which is always the same. */
    public static byte[] onnx() {
        return new SeededClassifier().write();
    }

    private byte[] write() {
        convolve(64, 3, 2);
        stage(1, 16, 128);
        stage(2, 16, 256);
        stage(4, 32, 512);
        // Without this step, random weights would give nearly all photos the same label, and any program would agree.
        float[] ones = new float[channels];
        Arrays.fill(ones, 1);
        writer.add(
                "InstanceNormalization",
                writer.constant(ones, 0, channels),
                writer.constant(new float[channels], 0, channels));
        convolve(CLASSES, 1, 1);
        writer.add("GlobalMaxPool");
        writer.add("Flatten");
        writer.add("Softmax");
        return writer.finish("probabilities", CLASSES);
    }

    private void stage(int blocks, int squeezed, int expanded) {
        writer.add("MaxPool", Map.of("kernel_shape", new long[] {3, 3}, "strides", new long[] {2, 2}));
        for (int block = 0; block < blocks; block++) {
            convolve(squeezed, 1, 1);
            convolve(expanded, 3, 1);
        }
    }

    private void convolve(int filters, int side, int stride) {
        int inputs = channels * side * side;
        float[] weights = new float[filters * inputs];
        for (int i = 0; i < weights.length; i++) {
            weights[i] = (float) (random.nextGaussian() * Math.sqrt(2.0 / inputs));
        }
        long pad = side / 2;
        writer.add(
                "Conv",
                Map.of("strides", new long[] {stride, stride}, "pads", new long[] {pad, pad, pad, pad}),
                writer.constant(weights, 0, filters, channels, side, side));
        writer.add("Relu");
        channels = filters;
    }
}

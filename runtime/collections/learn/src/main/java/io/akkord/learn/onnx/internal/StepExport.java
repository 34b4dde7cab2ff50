package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.prepare.PrincipalComponents;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.Scaling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Writes steps of a preparation into the file of a network. They are computed in doubles, as Akkord computes them. */
public final class StepExport {
    private static final double FLOAT_ROUNDING = 0x1p-24;

    /** The input has floats if rounding a raw feature changes no prepared one by more than this. */
    private static final double NEGLIGIBLE = 1e-5;

    private static final double LARGEST_FOR_FLOATS = 1e30;

    private StepExport() {}

    /** Returns the file that takes raw features, or nothing if a step cannot be expressed. */
    public static Optional<byte[]> before(OnnxFile network, Layout raw, List<Transform> steps) {
        if (!raw.texts().isEmpty()
                || !OnnxWriter.isPlainNetwork(network)
                || !steps.stream()
                        .allMatch(step -> step instanceof Scaling
                                || step instanceof Filling
                                || step instanceof PrincipalComponents)) {
            return Optional.empty();
        }
        OnnxWriter out = OnnxWriter.ofSteps(raw.shape(), floatsSuffice(raw, steps) ? OnnxFile.FLOAT : OnnxFile.DOUBLE);
        out.cast(OnnxFile.DOUBLE);
        steps.forEach(step -> write(step, out));
        return Optional.of(out.before(network));
    }

    private static void write(Transform step, OnnxWriter out) {
        long[] shape =
                step.layout().shape().stream().mapToLong(length -> length).toArray();
        if (step instanceof Scaling scaling) {
            out.add("Sub", out.doubles(scaling.means(), shape));
            out.add("Div", out.doubles(scaling.deviations(), shape));
        } else if (step instanceof Filling filling) {
            String given = out.last();
            out.add("IsNaN");
            out.add("Where", out.doubles(filling.values(), shape), given);
        } else if (step instanceof PrincipalComponents pca) {
            Rows axes = pca.axes();
            out.add("Flatten");
            out.add("Sub", out.doubles(pca.means(), axes.width()));
            out.add("Gemm", Map.of("transB", new long[] {1}), out.doubles(axes.numbers(), axes.count(), axes.width()));
        }
    }

    /** Follows the rounding error of a typical value of each feature through the steps. */
    private static boolean floatsSuffice(Layout raw, List<Transform> steps) {
        double[] errors = new double[raw.width()];
        for (Transform step : steps) {
            if (step instanceof Scaling scaling) {
                for (int i = 0; i < errors.length; i++) {
                    double deviation = scaling.deviations()[i];
                    errors[i] = Math.max(errors[i], rounding(scaling.means()[i], deviation)) / deviation;
                }
            } else if (step instanceof PrincipalComponents pca) {
                errors = projected(errors, pca);
            }
        }
        return DoubleStream.of(errors).allMatch(error -> error <= NEGLIGIBLE);
    }

    private static double[] projected(double[] errors, PrincipalComponents pca) {
        double deviation = Math.sqrt(pca.totalVariance() / errors.length);
        double[] projected = new double[pca.axes().count()];
        for (int axis = 0; axis < projected.length; axis++) {
            for (int i = 0; i < errors.length; i++) {
                projected[axis] +=
                        Math.abs(pca.axes().at(axis, i)) * Math.max(errors[i], rounding(pca.means()[i], deviation));
            }
        }
        return projected;
    }

    private static double rounding(double mean, double deviation) {
        double size = Math.abs(mean) + deviation;
        return size > LARGEST_FOR_FLOATS ? Double.POSITIVE_INFINITY : Math.max(Float.MIN_NORMAL, size * FLOAT_ROUNDING);
    }
}

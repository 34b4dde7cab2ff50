package io.akkord.array.internal.kernel;

import io.akkord.array.Block;
import io.akkord.array.ComplexArray;
import io.akkord.array.DType;
import io.akkord.array.Shapes;

/** The operation that transforms a block along an axis. */
public final class FastFourier {

    private FastFourier() {}

    /** Along which axis, and whether back. */
    public record Along(int axis, boolean inverse) {}

    /** The transform of a block of any type, as complex numbers. */
    public static Block transform(Along along, Block block) {
        Block result = block.dtype() == DType.COMPLEX
                ? block.copy()
                : new Block(block.shape(), ComplexArray.of(block.toDoubles()));
        int n = block.shape()[along.axis()];
        int stride = Shapes.strides(block.shape())[along.axis()];
        double[] parts = result.complexes().parts();
        FourierPlan plan = new FourierPlan(n);
        double[] real = new double[n];
        double[] imaginary = new double[n];
        for (int line = 0; line < result.size() / n; line++) {
            int first = 2 * (line / stride * n * stride + line % stride);
            Copying.run(parts, first, 2 * stride, real, 0, 1, n);
            Copying.run(parts, first + 1, 2 * stride, imaginary, 0, 1, n);
            plan.transform(real, imaginary, along.inverse());
            Copying.run(real, 0, 1, parts, first, 2 * stride, n);
            Copying.run(imaginary, 0, 1, parts, first + 1, 2 * stride, n);
        }
        return result;
    }
}

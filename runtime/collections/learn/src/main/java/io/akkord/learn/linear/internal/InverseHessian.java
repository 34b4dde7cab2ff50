package io.akkord.learn.linear.internal;

import io.akkord.learn.internal.matrix.VectorMath;
import java.util.List;
import java.util.stream.Stream;

/** The estimate of L-BFGS (Nocedal, 1980): a preconditioner, corrected by the last steps, of which the oldest comes first. */
public record InverseHessian(Preconditioner preconditioner, List<Secant> secants) {

    static final InverseHessian UNKNOWN =
            new InverseHessian(new Preconditioner(0, new double[0], new double[0]), List.of());

    private static final int MOST_SECANTS = 30;
    private static final int FEWEST_SECANTS = 5;

    /** Wide models remember fewer steps, which would otherwise take longer than the pass over the rows. */
    private static final int MOST_NUMBERS = 1 << 16;

    /** A step, the change of the gradient along it, and the dot product of both. */
    public record Secant(double[] step, double[] change, double product) {}

    InverseHessian with(Preconditioner newer) {
        return new InverseHessian(newer, secants);
    }

    InverseHessian after(double[] step, double[] change) {
        double product = VectorMath.dot(step, change);
        if (product <= 0) {
            return this;
        }
        int most = Math.clamp(MOST_NUMBERS / step.length, FEWEST_SECANTS, MOST_SECANTS);
        return new InverseHessian(
                preconditioner,
                Stream.concat(secants.stream(), Stream.of(new Secant(step, change, product)))
                        .skip(Math.max(0, secants.size() + 1 - most))
                        .toList());
    }

    /** Returns the step to the estimated minimum. */
    double[] step(double[] gradient) {
        double[] rest = VectorMath.times(-1, gradient);
        double[] shares = new double[secants.size()];
        for (int i = shares.length - 1; i >= 0; i--) {
            Secant secant = secants.get(i);
            shares[i] = VectorMath.dot(secant.step, rest) / secant.product;
            VectorMath.addTo(rest, -shares[i], secant.change);
        }
        double[] step = VectorMath.times(scale(), preconditioner.times(rest));
        for (int i = 0; i < shares.length; i++) {
            Secant secant = secants.get(i);
            VectorMath.addTo(step, shares[i] - VectorMath.dot(secant.change, step) / secant.product, secant.step);
        }
        return step;
    }

    private double scale() {
        if (secants.isEmpty()) {
            return 1;
        }
        Secant last = secants.getLast();
        return last.product / VectorMath.dot(last.change, preconditioner.times(last.change));
    }
}

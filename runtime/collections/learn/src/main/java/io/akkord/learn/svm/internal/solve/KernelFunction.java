package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.internal.matrix.FastMath;
import libsvm.svm_parameter;

/** Computes the kernel between one row and many, in double precision. */
record KernelFunction(boolean isRbf, int degree, double gamma, double offset) {

    static KernelFunction of(svm_parameter given) {
        return new KernelFunction(given.kernel_type == svm_parameter.RBF, given.degree, given.gamma, given.coef0);
    }

    /** Writes the kernel of a row with each member of an index, with the same bits on every processor. */
    void forTraining(ColumnIndex index, Rows rows, int row, double[] out) {
        Interrupts.check();
        if (isRbf) {
            index.squaredDistances(rows, row, out);
            for (int i = 0; i < out.length; i++) {
                out[i] = FastMath.exp(-gamma * out[i]);
            }
        } else {
            polynomials(index, rows, row, out);
        }
    }

    /** Does the same with the exponential that libsvm uses, so that a model predicts here what it does there. */
    void forPredicting(ColumnIndex index, Rows rows, int row, double[] out) {
        Interrupts.check();
        if (isRbf) {
            index.squaredDistances(rows, row, out);
            for (int i = 0; i < out.length; i++) {
                out[i] = Math.exp(-gamma * out[i]);
            }
        } else {
            polynomials(index, rows, row, out);
        }
    }

    /** Returns the kernel of a row with itself. */
    double diagonal(Rows rows, int row) {
        if (isRbf) {
            return 1;
        }
        double square = 0;
        for (int at = rows.start(row), end = rows.start(row + 1); at < end; at++) {
            square += rows.values()[at] * rows.values()[at];
        }
        return polynomial(square);
    }

    private void polynomials(ColumnIndex index, Rows rows, int row, double[] out) {
        index.dots(rows, row, out);
        for (int i = 0; i < out.length; i++) {
            out[i] = polynomial(out[i]);
        }
    }

    private double polynomial(double dot) {
        double base = gamma * dot + offset;
        double power = (degree & 1) == 0 ? 1 : base;
        for (int bits = degree >> 1; bits > 0; bits >>= 1) {
            base *= base;
            power *= (bits & 1) == 0 ? 1 : base;
        }
        return power;
    }
}

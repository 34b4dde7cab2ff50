package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.internal.matrix.VectorMath;
import java.util.stream.IntStream;

/**
 * The dual problem of one machine: find coefficients b within their bounds and with the sum 0 that minimise {@code b'Kb / 2 -
 * targets'b + epsilon |b|}. Two classes have the targets 1 and -1, coefficients of the same sign, and no epsilon.
 *
 * @param members the row of each variable
 */
record DualProblem(
        KernelFunction kernel,
        Rows rows,
        int[] members,
        double[] targets,
        double[] lower,
        double[] upper,
        double epsilon) {

    static DualProblem ofClasses(KernelFunction kernel, Examples all, int[] positive, int[] negative, double cost) {
        int[] members =
                IntStream.concat(IntStream.of(positive), IntStream.of(negative)).toArray();
        double[] targets = new double[members.length];
        double[] lower = new double[members.length];
        double[] upper = new double[members.length];
        for (int i = 0; i < members.length; i++) {
            targets[i] = i < positive.length ? 1 : -1;
            double bound = targets[i] * cost * all.weight(members[i]);
            lower[i] = Math.min(0, bound);
            upper[i] = Math.max(0, bound);
        }
        return new DualProblem(kernel, all.rows(), members, targets, lower, upper, 0);
    }

    static DualProblem ofNumbers(KernelFunction kernel, Examples all, int[] members, double cost, double epsilon) {
        double[] upper =
                IntStream.of(members).mapToDouble(row -> cost * all.weight(row)).toArray();
        return new DualProblem(
                kernel,
                all.rows(),
                members,
                VectorMath.pick(all.labels(), members),
                VectorMath.times(-1, upper),
                upper,
                epsilon);
    }

    void kernelRow(ColumnIndex index, int variable, double[] out) {
        kernel.forTraining(index, rows, members[variable], out);
    }

    double diagonal(int variable) {
        return kernel.diagonal(rows, members[variable]);
    }
}

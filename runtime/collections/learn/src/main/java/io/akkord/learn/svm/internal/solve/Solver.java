package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import libsvm.svm_parameter;

/**
 * The settings of a machine.  {@link SmoTraining} fits it.
 *
 * @param gamma empty until it is {@linkplain #scaledTo scaled to} the data
 */
public record Solver(Kernel kernel, int degree, OptionalDouble gamma, double offset, double cost, double epsilon) {

    /** The time grows with their square at least. */
    public static final int MOST_ROWS = 100_000;

    private static final double USUAL_EPSILON = 0.1;
    static final double TOLERANCE = 1e-3;
    private static final long MOST_CACHE_MEGABYTES = 200;

    /** How alike two rows are. */
    public enum Kernel {
        RBF,
        POLYNOMIAL
    }

    public Solver {
        Require.atLeast("the degree", degree, 1);
        gamma.ifPresent(value -> Require.positive("gamma", value));
        Require.notNegative("the offset", offset);
        Require.positive("the cost", cost);
        Require.notNegative("epsilon", epsilon);
    }

    public static Solver of(Kernel kernel, int degree) {
        return new Solver(kernel, degree, OptionalDouble.empty(), 0, 1, USUAL_EPSILON);
    }

    public Solver withGamma(double value) {
        return new Solver(kernel, degree, OptionalDouble.of(value), offset, cost, epsilon);
    }

    public Solver withOffset(double value) {
        Require.that(kernel == Kernel.POLYNOMIAL, "the kernel", kernel, "an offset to a polynomial one only");
        return new Solver(kernel, degree, gamma, value, cost, epsilon);
    }

    public Solver withCost(double value) {
        return new Solver(kernel, degree, gamma, offset, value, epsilon);
    }

    public Solver withEpsilon(double value) {
        return new Solver(kernel, degree, gamma, offset, cost, value);
    }

    /** For workers. */
    public Solver scaledTo(Moments features) {
        double mean = DoubleStream.of(features.means()).average().orElseThrow();
        double spread = IntStream.range(0, features.means().length)
                                .mapToDouble(features::variation)
                                .sum()
                        / features.weights()[0]
                + DoubleStream.of(features.means())
                        .map(own -> (own - mean) * (own - mean))
                        .sum();
        return withGamma(spread == 0 ? 1 : 1 / spread);
    }

    public static LearnException overflow() {
        return new LearnException(
                "the kernel of the SVM overflows; give a lower gamma, or fit it after Prepare.scale()");
    }

    public static LearnException notConverged() {
        return new LearnException("the SVM has not converged; give a lower cost, or fit it after Prepare.scale()");
    }

    public svm_parameter parameter(boolean isRegression) {
        svm_parameter parameter = new svm_parameter();
        parameter.svm_type = isRegression ? svm_parameter.EPSILON_SVR : svm_parameter.C_SVC;
        parameter.kernel_type = kernel == Kernel.RBF ? svm_parameter.RBF : svm_parameter.POLY;
        parameter.degree = degree;
        parameter.gamma = gamma.orElseThrow();
        parameter.coef0 = offset;
        parameter.C = cost;
        parameter.p = epsilon;
        parameter.eps = TOLERANCE;
        parameter.shrinking = 1;
        parameter.cache_size = (double) cacheMegabytes();
        return parameter;
    }

    /** Each processor may be training, and most of the heap is for other things. */
    static long cacheMegabytes() {
        Runtime runtime = Runtime.getRuntime();
        return Math.min(MOST_CACHE_MEGABYTES, (runtime.maxMemory() >> 20) / (4L * runtime.availableProcessors()));
    }
}

package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import libsvm.svm;
import libsvm.svm_model;
import libsvm.svm_node;
import libsvm.svm_parameter;
import libsvm.svm_problem;

/**
 * The settings of a machine. Its own operations fit it by libsvm, for former trainings; others use {@link SmoTraining}.
 *
 * @param gamma empty until it is {@linkplain #scaledTo scaled to} the data
 */
public record Solver(Kernel kernel, int degree, OptionalDouble gamma, double offset, double cost, double epsilon) {

    /** The time grows with their square at least. */
    public static final int MOST_ROWS = 100_000;

    private static final long MOST_NUMBERS = 16 << 20;
    private static final double USUAL_EPSILON = 0.1;
    static final double TOLERANCE = 1e-3;
    private static final long MOST_CACHE_MEGABYTES = 200;

    /** libsvm gives up after ten million steps. */
    private static final String GAVE_UP = "(?s).*#iter = \\d{8,}.*";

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
        double spread = DoubleStream.of(features.squares()).sum() / features.weights()[0]
                + DoubleStream.of(features.means())
                        .map(own -> (own - mean) * (own - mean))
                        .sum();
        return withGamma(spread == 0 ? 1 : 1 / spread);
    }

    /** For workers: the support vectors of these rows. The least and the greatest label stay too, so that something always does. */
    public Examples support(List<Examples> pieces) {
        Examples sorted = byLabel(pieces);
        IntStream vectors = IntStream.of(train(sorted).sv_indices).map(fromOne -> fromOne - 1);
        return sorted.pick(IntStream.concat(vectors, IntStream.of(0, sorted.count() - 1))
                .distinct()
                .sorted()
                .toArray());
    }

    /** For workers: the text of the machine that fits these rows. */
    public String machine(List<Examples> pieces) {
        return MachineText.write(train(byLabel(pieces)));
    }

    /** libsvm orders classes as it meets them. */
    private static Examples byLabel(List<Examples> pieces) {
        long count = pieces.stream().mapToLong(Examples::count).sum();
        long most = Math.min(MOST_ROWS, MOST_NUMBERS / pieces.get(0).rows().width());
        if (count > most) {
            throw new LearnException("the SVM has " + count + " support vectors to fit at once, but supports at most "
                    + most + " of this width; fit it to a sample, or take LinearSvm or Boosting");
        }
        Examples all = Examples.joined(pieces);
        return all.pick(IntStream.range(0, all.count())
                .boxed()
                .sorted(Comparator.comparingDouble(row -> all.labels()[row]))
                .mapToInt(row -> row)
                .toArray());
    }

    private svm_model train(Examples examples) {
        svm_problem problem = new svm_problem();
        problem.l = examples.count();
        problem.y = examples.labels();
        problem.x = IntStream.range(0, problem.l)
                .mapToObj(row -> LibsvmModel.nodes(examples.rows(), row))
                .toArray(svm_node[][]::new);
        svm.svm_set_print_string_function(Solver::watch);
        svm_model model = svm.svm_train(problem, parameter(examples.classes().isEmpty()));
        if (!DoubleStream.of(model.rho).allMatch(Double::isFinite)) {
            throw overflow();
        }
        return model;
    }

    /** libsvm can be stopped, and tells of a failure, only where it prints: every thousand steps, and at its end. */
    private static void watch(String printed) {
        Interrupts.check();
        if (printed.matches(GAVE_UP)) {
            throw notConverged();
        }
    }

    static LearnException overflow() {
        return new LearnException(
                "the kernel of the SVM overflows; give a lower gamma, or fit it after Prepare.scale()");
    }

    static LearnException notConverged() {
        return new LearnException("the SVM has not converged; give a lower cost, or fit it after Prepare.scale()");
    }

    svm_parameter parameter(boolean isRegression) {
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

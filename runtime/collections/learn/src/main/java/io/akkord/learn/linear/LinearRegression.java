package io.akkord.learn.linear;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.internal.matrix.Decompositions;
import io.akkord.learn.linear.internal.LinearFit;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.SquaredError;
import io.akkord.learn.linear.internal.solve.Triangle;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.List;

/**
 * Fits ordinary least squares or ridge regression with an intercept, and produces a {@link LinearModel}.
 *
 * <p>Rows may have sample weights but no missing values. Features may have any scale, and linearly dependent features
 * share their coefficient. Dense rows need one pass over the data and may have up to 4,096 features. Sparse rows,
 * unless they are few, are fitted by conjugate gradients in several passes.
 *
 * @param penalty the factor by which the sum of squared coefficients is multiplied before it is added to the sum of
 *     squared errors
 */
public record LinearRegression(double penalty) implements Learner {

    /** A task holds a few squares of this side. */
    private static final int MOST_FEATURES = 4096;

    private static final double TOLERANCE = 1e-11;
    private static final int MOST_PASSES = 50_000;

    /** Creates a learner, requiring a finite, non-negative penalty. */
    public LinearRegression {
        Require.notNegative("the penalty", penalty);
    }

    /** Creates a learner for ordinary least squares, without regularization. */
    public static LinearRegression ordinary() {
        return new LinearRegression(0);
    }

    /** Creates a ridge regression learner with the given L2 penalty ({@code alpha} in scikit-learn). */
    public static LinearRegression ridge(double penalty) {
        return new LinearRegression(penalty);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("linear regression").numbers().everyValue().labels(Target.Kind.NUMBER);
        if (!Decompositions.shouldIterate(data)) {
            return decomposed(data);
        }
        LinearTraining training = new LinearTraining(
                "linear regression",
                "some features nearly depend on each other, so take LinearRegression.ridge with a higher penalty",
                2 * penalty,
                TOLERANCE,
                MOST_PASSES);
        Task<LinearFit> fit =
                training.fit(data, List.of(SquaredError.of(data, 0)), LinearTraining.usualShardBytes(data));
        return Task.combine(LinearRegression::modelOf, Task.literal(data), fit).checkpointed();
    }

    /** Builds the model from an iterative solution. */
    @WorkerCallable
    static Model modelOf(Dataset data, LinearFit fit) {
        return new LinearModel(data.layout(), data.target(), fit.coefficients(), fit.intercepts(), false);
    }

    private Task<Model> decomposed(Dataset data) {
        int width = data.layout().width();
        Require.that(
                width <= MOST_FEATURES,
                "the number of features",
                width,
                "at most " + MOST_FEATURES + ", or take LinearSvm");
        List<Task<Triangle>> pieces =
                data.sparseTasks().stream().map(each -> each.map(Triangle::of)).toList();
        return Task.combine(
                        LinearRegression::solve,
                        Task.literal(this),
                        Task.literal(data),
                        Task.reduce(pieces, 2, Triangle::plus))
                .checkpointed();
    }

    /** Builds the model from the merged QR decomposition. */
    @WorkerCallable
    Model solve(Dataset data, Triangle all) {
        double[] coefficients = all.coefficients(penalty);
        return new LinearModel(
                data.layout(), data.target(), coefficients, new double[] {all.intercept(coefficients)}, false);
    }
}

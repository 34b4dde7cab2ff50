package io.akkord.learn.linear;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.linear.internal.LinearFit;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.LogisticLoss;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.List;
import java.util.Optional;

/**
 * Fits a logistic regression classifier, which is multinomial for more than two classes. Rows may have sample weights
 * but no missing values.
 *
 * <p>As in scikit-learn, the objective is the log loss times the cost, plus half the sum of the squared coefficients.
 * The solver finds the optimum over all partitions, and training fails if the solver does not converge.
 *
 * <pre>{@code
 * Learner learner = Prepare.steps(Prepare.impute(), Prepare.scale()).then(LogisticRegression.ofCost(1));
 * }</pre>
 *
 * @param cost the inverse regularization strength
 * @param tolerance the gradient magnitude at which the solver stops
 * @param passes the maximum number of passes over the data
 * @param shardBytes the shard size that {@link #withShardBytes} sets
 */
public record LogisticRegression(double cost, double tolerance, int passes, Optional<Long> shardBytes)
        implements Learner {

    private static final double USUAL_TOLERANCE = 1e-7;
    private static final int USUAL_PASSES = 5000;

    /** Creates a learner, rejecting hyperparameters that are out of range. */
    public LogisticRegression {
        Require.positive("the cost", cost);
        Require.positive("the tolerance", tolerance);
        Require.atLeast("the number of passes", passes, 1);
        shardBytes.ifPresent(DatasetShards::check);
    }

    /**
     * Creates a learner with the given cost ({@code C} in scikit-learn). A typical cost is 1, and lower values shrink
     * the coefficients.
     *
     * @param cost the inverse strength of the L2 regularization
     * @throws io.akkord.learn.data.LearnException unless the cost is positive and finite
     */
    public static LogisticRegression ofCost(double cost) {
        return new LogisticRegression(cost, USUAL_TOLERANCE, USUAL_PASSES, Optional.empty());
    }

    /**
     * Returns a copy with the given convergence tolerance ({@code tol} in scikit-learn). The tolerance bounds the
     * largest gradient component of the mean loss over standardized features. The default is 1e-7.
     */
    public LogisticRegression withTolerance(double value) {
        return new LogisticRegression(cost, value, passes, shardBytes);
    }

    /**
     * Returns a copy with the given maximum number of passes over the data ({@code max_iter} in scikit-learn). The
     * default is 5,000.
     *
     * <p>If training fails to converge, allow more passes, lower the cost, raise the tolerance, or scale the features.
     *
     * @param most the number of passes after which an unconverged training fails
     * @throws io.akkord.learn.data.LearnException if {@code most} is less than 1
     */
    public LogisticRegression withPasses(int most) {
        return new LogisticRegression(cost, tolerance, most, shardBytes);
    }

    /**
     * Returns a copy that runs all passes in a single task for datasets up to the given
     * {@linkplain Dataset#bytes() size}. For larger datasets, each pass sums the gradients of all partitions.
     *
     * <p>The default is 32 MiB for dense rows and 128 MiB for sparse rows.
     */
    public LogisticRegression withShardBytes(long bytes) {
        return new LogisticRegression(cost, tolerance, passes, Optional.of(bytes));
    }

    /**
     * Same as {@link #withShardBytes}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public LogisticRegression withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("logistic regression").numbers().everyValue().labels(Target.Kind.CLASSES);
        LinearTraining training = new LinearTraining(
                "logistic regression",
                "give more passes, a lower cost or a higher tolerance, or fit it after Prepare.scale()",
                1 / cost,
                tolerance,
                passes);
        Task<LinearFit> fit = training.fit(
                data,
                List.of(Task.literal(LogisticLoss.of(data.counts()))),
                shardBytes.orElseGet(() -> LinearTraining.usualShardBytes(data)));
        return Task.combine(LogisticRegression::modelOf, Task.literal(data), fit)
                .checkpointed();
    }

    /** Builds the model from the solver's result. */
    @WorkerCallable
    static Model modelOf(Dataset data, LinearFit fit) {
        return new LinearModel(data.layout(), data.target(), fit.coefficients(), fit.intercepts(), true);
    }
}

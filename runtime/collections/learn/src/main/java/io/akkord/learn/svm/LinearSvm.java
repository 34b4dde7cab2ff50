package io.akkord.learn.svm;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.internal.LinearFit;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.RowLoss;
import io.akkord.learn.linear.internal.SquaredError;
import io.akkord.learn.linear.internal.SquaredHinge;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Fits a linear support vector machine to any number of rows. Classification uses the one-vs-rest squared hinge loss,
 * and regression uses the squared epsilon-insensitive loss. Rows may have sample weights but no missing values.
 *
 * @param cost the inverse regularization strength
 * @param epsilon the largest regression error that is not penalized
 * @param shardBytes the shard size that {@link #withShardBytes} sets
 */
public record LinearSvm(double cost, double epsilon, Optional<Long> shardBytes) implements Learner {

    private static final String NAME = "a linear vector machine";
    private static final double TOLERANCE = 1e-7;
    private static final int MOST_PASSES = 50_000;

    /** Creates a learner, rejecting hyperparameters that are out of range. */
    public LinearSvm {
        Require.positive("the cost", cost);
        Require.notNegative("epsilon", epsilon);
        shardBytes.ifPresent(DatasetShards::check);
    }

    /**
     * Creates a learner with the given penalty for margin violations ({@code C} in scikit-learn). A typical cost is 1.
     */
    public static LinearSvm ofCost(double cost) {
        return new LinearSvm(cost, 0, Optional.empty());
    }

    /** Returns a copy that does not penalize regression errors up to the given size. The default is 0. */
    public LinearSvm withEpsilon(double value) {
        return new LinearSvm(cost, value, shardBytes);
    }

    /**
     * Returns a copy that trains in a single task for datasets up to the given {@linkplain Dataset#bytes() size}. For
     * larger datasets, each pass sums the gradients of all partitions.
     *
     * <p>The default is 32 MiB for dense rows and 128 MiB for sparse rows.
     */
    public LinearSvm withShardBytes(long bytes) {
        return new LinearSvm(cost, epsilon, Optional.of(bytes));
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy(NAME).numbers().everyValue().labels();
        LinearTraining training = new LinearTraining(
                NAME, "give a lower cost, or fit it after Prepare.scale()", 1 / cost, TOLERANCE, MOST_PASSES);
        Task<LinearFit> fit =
                training.fit(data, losses(data), shardBytes.orElseGet(() -> LinearTraining.usualShardBytes(data)));
        return Task.combine(LinearSvm::modelOf, Task.literal(data), fit).checkpointed();
    }

    private List<Task<RowLoss>> losses(Dataset data) {
        if (!data.target().hasClasses()) {
            return List.of(SquaredError.of(data, epsilon));
        }
        List<Long> counts = data.counts();
        double all = (double) data.count();
        return IntStream.range(counts.size() - Logits.outputs(counts.size()), counts.size())
                .mapToObj(label -> Task.<RowLoss>literal(new SquaredHinge(label, counts.get(label) / all)))
                .toList();
    }

    /** Builds the model from the solver's result. */
    @WorkerCallable
    static Model modelOf(Dataset data, LinearFit fit) {
        return new LinearModel(data.layout(), data.target(), fit.coefficients(), fit.intercepts(), false);
    }
}

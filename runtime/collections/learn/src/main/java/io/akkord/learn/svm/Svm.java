package io.akkord.learn.svm;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Needs;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.InnerSplits;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.fitted.Moments;
import io.akkord.learn.svm.internal.solve.Calibration;
import io.akkord.learn.svm.internal.solve.Cascade;
import io.akkord.learn.svm.internal.solve.SmoTraining;
import io.akkord.learn.svm.internal.solve.Solver;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Fits a kernel support vector machine for classification or regression, like scikit-learn's {@code SVC} and
 * {@code SVR}.
 *
 * <p>Features must have no missing values and should have similar scales. A row's sample weight multiplies its cost.
 * On request, large data is fitted as a cascade, which fits each shard and then refits the combined support
 * vectors.
 *
 * <pre>{@code
 * Learner learner = Prepare.steps(Prepare.scale()).then(Svm.rbf().withCost(10).withProbabilities());
 * }</pre>
 *
 * @param solver the kernel and its hyperparameters
 * @param hasProbabilities whether class probabilities are calibrated
 * @param shardRows the shard size that {@link #withShardRows} sets
 * @param seed the random seed for shards and calibration folds
 * @param allowsCascade whether data that is too large for one task is fitted as a cascade instead of being refused
 */
public record Svm(
        Solver solver, boolean hasProbabilities, Optional<Integer> shardRows, long seed, boolean allowsCascade)
        implements Learner {

    private static final String NAME = "an SVM";

    private static final int CASCADE_SHARD_ROWS = 20_000;
    private static final int FEWEST_PILE_ROWS = 10;
    private static final int FOLDS = 5;

    /** Enough for a curve with two parameters. */
    private static final double ROWS_TO_CALIBRATE = 10_000;

    /** Creates a learner, rejecting a shard size that is out of range. */
    public Svm {
        shardRows.ifPresent(
                rows -> Require.within("the number of rows in a shard", rows, FEWEST_PILE_ROWS, Solver.MOST_ROWS));
    }

    /**
     * Creates a learner with the radial basis function kernel {@code exp(-gamma |x - y|^2)}.
     *
     * <p>By default, the cost is 1, gamma is derived from the training data, and the model provides no probabilities.
     * Above 250,000 rows or 128 MiB, training needs {@link #withCascade}.
     *
     * @see LinearSvm
     */
    public static Svm rbf() {
        return of(Solver.of(Solver.Kernel.RBF, 1));
    }

    /** Creates a learner with the polynomial kernel {@code (gamma x.y + offset)^degree}. */
    public static Svm polynomial(int degree) {
        return of(Solver.of(Solver.Kernel.POLYNOMIAL, degree));
    }

    private static Svm of(Solver solver) {
        return new Svm(solver, false, Optional.empty(), 0, false);
    }

    /** Returns a copy with the given penalty for margin violations ({@code C} in scikit-learn). The default is 1. */
    public Svm withCost(double cost) {
        return with(solver.withCost(cost));
    }

    /**
     * Returns a copy with the given kernel coefficient. The default is {@code 1 / (features * variance)}, like
     * {@code gamma="scale"} in scikit-learn.
     */
    public Svm withGamma(double gamma) {
        return with(solver.withGamma(gamma));
    }

    /**
     * Returns a copy with the given constant term of a polynomial kernel ({@code coef0} in scikit-learn). The default
     * is 0.
     */
    public Svm withOffset(double offset) {
        return with(solver.withOffset(offset));
    }

    /** Returns a copy that does not penalize regression errors up to the given size. The default is 0.1. */
    public Svm withEpsilon(double epsilon) {
        return with(solver.withEpsilon(epsilon));
    }

    /**
     * Returns a copy that calibrates class probabilities on five folds, which requires five additional fits. The model
     * then predicts the most probable class.
     *
     * <p>This option corresponds to {@code probability=True} in scikit-learn, and is required for the log loss and ROC
     * AUC. With this option, {@link #fit} rejects a regression dataset.
     */
    public Svm withProbabilities() {
        return new Svm(solver, true, shardRows, seed, allowsCascade);
    }

    /**
     * Returns a copy with the given maximum number of rows per shard in the first level of the cascade. The solution is
     * exact if the data fits into one shard.
     *
     * <p>By default, a single shard holds up to 250,000 rows and 128 MiB.
     */
    public Svm withShardRows(int rows) {
        return new Svm(solver, hasProbabilities, Optional.of(rows), seed, allowsCascade);
    }

    /**
     * Returns a copy that approximates the optimum with a cascade if the data exceeds 250,000 rows or 128 MiB. By default,
     * such data is refused.
     */
    public Svm withCascade() {
        return new Svm(solver, hasProbabilities, shardRows, seed, true);
    }

    /**
     * Same as {@link #withShardRows}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Svm withPileRows(int rows) {
        return withShardRows(rows);
    }

    /** Returns a copy with the given seed for shards and calibration folds. The default is 0. */
    public Svm withSeed(long value) {
        return new Svm(solver, hasProbabilities, shardRows, value, allowsCascade);
    }

    /** Returns a copy with other solver settings. */
    @WorkerCallable
    Svm with(Solver other) {
        return new Svm(other, hasProbabilities, shardRows, seed, allowsCascade);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        Needs needs = data.neededBy(NAME).numbers().everyValue().labels();
        if (hasProbabilities) {
            needs.labels(Target.Kind.CLASSES);
        }
        Task<Solver> scaled = solver.gamma().isPresent()
                ? Task.literal(solver)
                : Task.combine(Solver::scaledTo, Task.literal(solver), Moments.ofAll(data));
        if (isTooLargeForOneTask(data) && !allowsCascade && shardRows.isEmpty()) {
            throw new LearnException(data.count() + " rows of " + (data.bytes() >> 20)
                    + " MiB are too much for an exact SVM;"
                    + " use a sample, LinearSvm or Boosting, or call withCascade to approximate the optimum");
        }
        return model(data, cascade(scaled, data), () -> margins(scaled, data));
    }

    private Task<String> cascade(Task<Solver> scaled, Dataset data) {
        return Cascade.of(scaled, data.sparseShards(shards(data), seed));
    }

    private static boolean isTooLargeForOneTask(Dataset data) {
        return data.count() > SmoTraining.MOST_ROWS || data.bytes() > SmoTraining.MOST_BYTES;
    }

    private int shards(Dataset data) {

        long byRows = DatasetShards.needed(data.count(), shardRows.orElse(CASCADE_SHARD_ROWS));
        if (isTooLargeForOneTask(data)) {
            long byBytes = DatasetShards.needed(data.bytes(), DatasetShards.USUAL_BYTES);
            return Math.toIntExact(Math.min(data.count(), Math.max(byRows, byBytes)));
        }
        return shardRows.isEmpty() ? 1 : (int) byRows;
    }

    private Task<Model> model(Dataset data, Task<String> text, Supplier<List<Task<Examples>>> margins) {
        return Task.combine(
                SvmModel::of,
                Task.literal(data),
                hasProbabilities
                        ? Task.combine(Calibration::apply, text, Task.gather(margins.get()))
                                .checkpointed()
                        : text);
    }

    /** Each fold is a growth with its datasets as arguments, so that a large vocabulary does not count towards what a task may return. */
    private List<Task<Examples>> margins(Task<Solver> scaled, Dataset data) {
        Task<Svm> settings = Task.combine(Svm::with, Task.literal(this), scaled);
        return IntStream.range(0, folds(data).size())
                .mapToObj(index -> Task.combine(Svm::fold, Task.literal(this), Task.literal(data), Task.literal(index)))
                .map(fold ->
                        Task.flatMap(Svm::marginsOfFold, settings, fold.map(Split::training), fold.map(Split::test)))
                .toList();
    }

    /** Returns one calibration fold. */
    @WorkerCallable
    Split fold(Dataset data, int index) {
        return folds(data).get(index);
    }

    /** Returns a task that computes the margins of one calibration fold. */
    @WorkerCallable
    Task<Examples> marginsOfFold(Dataset training, Dataset test) {
        return Task.combine(
                Calibration::margins,
                cascade(Task.literal(solver), training),
                test.sparseShards(1, seed).getFirst());
    }

    private List<Split> folds(Dataset data) {
        double share = Math.min(1, ROWS_TO_CALIBRATE / data.count());
        return InnerSplits.foldsWithAllClasses(data, (int) Math.min(FOLDS, data.count()), seed).stream()
                .map(fold -> new Split(fold.training(), fold.test().sample(share, seed)))
                .toList();
    }
}

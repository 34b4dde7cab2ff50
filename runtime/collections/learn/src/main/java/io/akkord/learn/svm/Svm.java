package io.akkord.learn.svm;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Needs;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.Target;
import io.akkord.learn.fitting.DatasetShards;
import io.akkord.learn.fitting.FormerLearners;
import io.akkord.learn.fitting.InnerSplits;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.fitted.Moments;
import io.akkord.learn.svm.solve.Calibration;
import io.akkord.learn.svm.solve.Cascade;
import io.akkord.learn.svm.solve.SmoTraining;
import io.akkord.learn.svm.solve.Solver;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A support vector machine with a kernel, for classes or a number. It needs every value, and wants features of like scale. The weight
 * of a row multiplies its cost. Data beyond one shard is fitted as a cascade: the support vectors of the shards are fitted again, together.
 */
public record Svm(Solver solver, boolean hasProbabilities, int pileRows, long seed) implements Learner {

    private static final System.Logger LOG = System.getLogger(Svm.class.getName());
    private static final String NAME = "a vector machine";

    /** This value stands for the default, which depends on the data. Only former trainings take it literally. */
    private static final int USUAL_PILE_ROWS = 5000;

    private static final int CASCADE_SHARD_ROWS = 20_000;
    private static final int FEWEST_PILE_ROWS = 10;
    private static final int FOLDS = 5;

    /** Enough for a curve with two parameters. */
    private static final double ROWS_TO_CALIBRATE = 10_000;

    public Svm {
        Require.within("the number of rows in a shard", pileRows, FEWEST_PILE_ROWS, Solver.MOST_ROWS);
    }

    /** With the kernel {@code exp(-gamma |x - y|^2)}. */
    public static Svm rbf() {
        return of(Solver.of(Solver.Kernel.RBF, 1));
    }

    /** With the kernel {@code (gamma x.y + offset)^degree}. */
    public static Svm polynomial(int degree) {
        return of(Solver.of(Solver.Kernel.POLYNOMIAL, degree));
    }

    private static Svm of(Solver solver) {
        return new Svm(solver, false, USUAL_PILE_ROWS, 0);
    }

    /** Of a row on the wrong side, commonly called C; 1 unless given. */
    public Svm withCost(double cost) {
        return with(solver.withCost(cost));
    }

    /** Unless given, 1 by the number of features and by the variance of all their values. */
    public Svm withGamma(double gamma) {
        return with(solver.withGamma(gamma));
    }

    /** Of a polynomial kernel; 0 unless given. */
    public Svm withOffset(double offset) {
        return with(solver.withOffset(offset));
    }

    /** For a number: the error that costs nothing; 0.1 unless given. */
    public Svm withEpsilon(double epsilon) {
        return with(solver.withEpsilon(epsilon));
    }

    /** Calibrates probabilities of classes on five folds, each of which is another training. The most probable class is predicted. */
    public Svm withProbabilities() {
        return new Svm(solver, true, pileRows, seed);
    }

    /**
     * Sets the size of a shard, which is the most rows that a task in the first layer of the cascade holds. Up to this many rows,
     * the optimum is exact. By default, for which exactly 5,000 stands, data of up to 250,000 rows and 128 MiB is one shard.
     */
    public Svm withShardRows(int rows) {
        return new Svm(solver, hasProbabilities, rows, seed);
    }

    /** This is the earlier name of {@link #withShardRows}. */
    public Svm withPileRows(int rows) {
        return withShardRows(rows);
    }

    public Svm withSeed(long value) {
        return new Svm(solver, hasProbabilities, pileRows, value);
    }

    /** For workers. */
    public Svm with(Solver other) {
        return new Svm(other, hasProbabilities, pileRows, seed);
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
        if (isTooLargeForOneTask(data)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    data.count() + " rows of " + (data.bytes() >> 20)
                            + " MiB are too much for one task, so the vector machine is fitted as a cascade of "
                            + shards(data) + " shards, which approximates the optimum");
        }
        Task<Model> model = model(data, cascade(scaled, data), () -> margins(scaled, data));
        return data.isWeighted()
                ? model
                : FormerLearners.superseded(
                        NAME, model, () -> model(data, formerCascade(scaled, data), () -> formerMargins(scaled, data)));
    }

    private Task<String> cascade(Task<Solver> scaled, Dataset data) {
        return Cascade.SMO.of(scaled, data.sparseShards(shards(data), seed));
    }

    private static boolean isTooLargeForOneTask(Dataset data) {
        return data.count() > SmoTraining.MOST_ROWS || data.bytes() > SmoTraining.MOST_BYTES;
    }

    private int shards(Dataset data) {
        boolean isDefault = pileRows == USUAL_PILE_ROWS;
        long byRows = DatasetShards.needed(data.count(), isDefault ? CASCADE_SHARD_ROWS : pileRows);
        if (isTooLargeForOneTask(data)) {
            long byBytes = DatasetShards.needed(data.bytes(), DatasetShards.USUAL_BYTES);
            return Math.toIntExact(Math.min(data.count(), Math.max(byRows, byBytes)));
        }
        return isDefault ? 1 : (int) byRows;
    }

    private Task<String> formerCascade(Task<Solver> scaled, Dataset data) {
        int piles = Math.max(DatasetShards.count(data, DatasetShards.USUAL_BYTES), (int)
                DatasetShards.needed(data.count(), pileRows));
        return Cascade.LIBSVM.of(scaled, data.dealt(piles, seed));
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

    /** For workers. */
    public Split fold(Dataset data, int index) {
        return folds(data).get(index);
    }

    /** For workers. */
    public Task<Examples> marginsOfFold(Dataset training, Dataset test) {
        return Task.combine(
                Calibration::margins,
                cascade(Task.literal(solver), training),
                test.sparseShards(1, seed).get(0));
    }

    private List<Task<Examples>> formerMargins(Task<Solver> scaled, Dataset data) {
        return folds(data).stream()
                .map(fold -> Task.combine(
                        Calibration::margins,
                        formerCascade(scaled, fold.training()),
                        fold.test().whole()))
                .toList();
    }

    private List<Split> folds(Dataset data) {
        double share = Math.min(1, ROWS_TO_CALIBRATE / data.count());
        return InnerSplits.foldsWithAllClasses(data, (int) Math.min(FOLDS, data.count()), seed).stream()
                .map(fold -> new Split(fold.training(), fold.test().sample(share, seed)))
                .toList();
    }
}

package io.akkord.learn.svm;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.fitting.DatasetShards;
import io.akkord.learn.fitting.FormerLearners;
import io.akkord.learn.fitting.Logits;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.internal.LinearFit;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.RowLoss;
import io.akkord.learn.linear.internal.SquaredError;
import io.akkord.learn.linear.internal.SquaredHinge;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.svm.solve.Planes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A linear support vector machine with the squared hinge loss, one class against the rest, or for a number with the squared error beyond
 * epsilon. It needs every value, and rows may have weights. It finds the optimum of all rows, however many there are.
 */
public record LinearSvm(double cost, double epsilon, long pileBytes, long seed) implements Learner {

    private static final String NAME = "a linear vector machine";
    private static final double TOLERANCE = 1e-7;
    private static final int MOST_PASSES = 50_000;

    public LinearSvm {
        Require.positive("the cost", cost);
        Require.notNegative("epsilon", epsilon);
        DatasetShards.check(pileBytes);
    }

    /** @param cost of a row on the wrong side, scikit-learn's {@code C}, commonly 1 */
    public static LinearSvm ofCost(double cost) {
        return new LinearSvm(cost, 0, DatasetShards.USUAL_BYTES, 0);
    }

    /** For a number: the error that costs nothing; 0 unless given. */
    public LinearSvm withEpsilon(double value) {
        return new LinearSvm(cost, value, pileBytes, seed);
    }

    /**
     * Sets the size of a shard, which is the most {@linkplain Dataset#bytes() bytes} of data that one task holds. The default is
     * 32 MiB of dense rows or 128 MiB of sparse ones, and exactly 32 MiB stands for it. With larger data, each pass adds up the
     * gradients of all partitions.
     */
    public LinearSvm withShardBytes(long bytes) {
        return new LinearSvm(cost, epsilon, bytes, seed);
    }

    /** This is the earlier name of {@link #withShardBytes}. */
    public LinearSvm withPileBytes(long bytes) {
        return withShardBytes(bytes);
    }

    /** The optimum does not depend on the seed. Only trainings that the last release began use it. */
    public LinearSvm withSeed(long value) {
        return new LinearSvm(cost, epsilon, pileBytes, value);
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy(NAME).numbers().everyValue().labels();
        LinearTraining training = new LinearTraining(
                NAME, "give a lower cost, or fit it after Prepare.scale()", 1 / cost, TOLERANCE, MOST_PASSES);
        Task<LinearFit> fit = training.fit(
                data,
                losses(data),
                pileBytes == DatasetShards.USUAL_BYTES ? LinearTraining.usualShardBytes(data) : pileBytes);
        Task<Model> model =
                Task.combine(LinearSvm::modelOf, Task.literal(data), fit).checkpointed();
        return data.isWeighted() ? model : FormerLearners.superseded(NAME, model, () -> formerFit(data));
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

    /** For workers. */
    public static Model modelOf(Dataset data, LinearFit fit) {
        return new LinearModel(data.layout(), data.target(), fit.coefficients(), fit.intercepts(), false);
    }

    private Task<Model> formerFit(Dataset data) {
        int piles = DatasetShards.count(data, pileBytes);
        // A pile stands for all of them: against the same penalty, its errors count so many times.
        Task<Planes> planes = Task.literal(new Planes(cost * piles, epsilon));
        List<Task<double[]>> fitted = data.dealt(piles, seed).stream()
                .map(pile -> Task.combine(Planes::fit, planes, pile).checkpointed())
                .toList();
        return Task.combine(LinearSvm::mean, Task.literal(data), Task.gather(fitted));
    }

    /** For workers. */
    public static Model mean(Dataset data, List<double[]> planes) {
        double[] mean = new double[planes.get(0).length];
        Arrays.setAll(mean, at -> planes.stream().mapToDouble(each -> each[at]).sum() / planes.size());
        int coefficients = mean.length - Logits.outputs(data.target().classes().size());
        return new LinearModel(
                data.layout(),
                data.target(),
                Arrays.copyOf(mean, coefficients),
                Arrays.copyOfRange(mean, coefficients, mean.length),
                false);
    }
}

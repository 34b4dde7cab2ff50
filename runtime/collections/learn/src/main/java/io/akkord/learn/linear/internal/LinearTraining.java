package io.akkord.learn.linear.internal;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.matrix.DesignMatrix;
import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Minimises the sum of the losses of all rows plus a penalty. Data that fits is one task. For more, the graph grows by some passes
 * over all partitions at a time, with a checkpoint after them.
 *
 * @param learner its name in errors
 * @param advice what the user can do if it does not converge
 * @param penalty the factor of half the sum of the squared coefficients
 * @param tolerance the gradient of the mean loss, over standardised features, at which it ends
 * @param passes after so many it fails
 */
public record LinearTraining(String learner, String advice, double penalty, double tolerance, int passes) {

    static final int FAN_IN = 8;

    /** Sparse rows have long gradients and need many passes, so that one task pays for more data. */
    private static final long SPARSE_SHARD_BYTES = 128 << 20;

    /** A task holds about 25 vectors of this length. */
    private static final long MOST_COEFFICIENTS = 1 << 24;

    private static final int PASSES_PER_GROWTH = 10;

    /** This limits partitions times passes, and with it the size of a growth. */
    private static final int READINGS_PER_GROWTH = 100;

    /** Returns up to how many bytes the data is fitted in one task, unless the user says otherwise. */
    public static long usualShardBytes(Dataset data) {
        return data.isSparse() ? SPARSE_SHARD_BYTES : DatasetShards.USUAL_BYTES;
    }

    /** Minimises each loss by itself, and returns the scores of all. */
    public Task<LinearFit> fit(Dataset data, List<Task<RowLoss>> losses, long shardBytes) {
        int width = data.layout().width();
        long coefficients =
                (long) width * Logits.outputs(data.target().classes().size());
        if (coefficients > MOST_COEFFICIENTS) {
            throw new LearnException(learner + " would have " + coefficients + " coefficients for " + width
                    + " features, but supports at most " + MOST_COEFFICIENTS
                    + "; give fewer features or fewer classes");
        }
        Task<LinearTraining> self = Task.literal(this);
        if (data.bytes() <= shardBytes) {
            return Task.combine(LinearTraining::inOneTask, self, Task.gather(losses), Task.gather(data.sparseTasks()));
        }
        Task<Dataset> given = Task.literal(data);
        Task<Moments> features = Moments.ofAll(data);
        List<Task<LinearFit>> fits = losses.stream()
                .map(loss -> Task.combine(Lbfgs::start, self, loss, features))
                .map(start -> Task.flatMap(LinearTraining::grow, given, start))
                .toList();
        return Task.gather(fits).map(LinearFit::joined);
    }

    public LinearFit inOneTask(List<RowLoss> losses, List<Examples> partitions) {
        Moments features =
                partitions.stream().map(Moments::of).reduce(Moments::plus).orElseThrow();
        DesignMatrix matrix =
                DesignMatrix.of(partitions, DesignMatrix.origins(features)).cached();
        List<LinearFit> fits = new ArrayList<>();
        for (RowLoss loss : losses) {
            Lbfgs state = Lbfgs.start(this, loss, features);
            while (!state.hasConverged()) {
                state = state.after(state.probe().over(matrix));
            }
            fits.add(state.fit());
        }
        return LinearFit.joined(fits);
    }

    public static Task<LinearFit> grow(Dataset data, Lbfgs reached) {
        Task<Lbfgs> state = Task.literal(reached);
        if (reached.hasConverged()) {
            return state.map(Lbfgs::fit);
        }
        Task<Dataset> given = Task.literal(data);
        List<Task<Examples>> partitions = data.sparseTasks();
        int count = partitions.size();
        for (int pass = 0; pass < Math.clamp(READINGS_PER_GROWTH / count, 1, PASSES_PER_GROWTH); pass++) {
            Task<Probe> probe = state.map(Lbfgs::probe);
            Task<double[]> sums = count <= READINGS_PER_GROWTH
                    ? sum(partitions.stream().map(each -> Task.combine(Probe::on, probe, each)))
                    : sum(IntStream.iterate(0, first -> first < count, first -> first + READINGS_PER_GROWTH)
                            .mapToObj(first -> Task.flatMap(LinearTraining::group, given, Task.literal(first), probe)));
            state = Task.combine(Lbfgs::after, state, sums);
        }
        return Task.flatMap(LinearTraining::grow, given, state.checkpointed());
    }

    public static Task<double[]> group(Dataset data, int first, Probe probe) {
        Task<Probe> given = Task.literal(probe);
        return sum(data.sparseTasks().stream()
                .skip(first)
                .limit(READINGS_PER_GROWTH)
                .map(each -> Task.combine(Probe::on, given, each)));
    }

    private static Task<double[]> sum(Stream<Task<double[]>> parts) {
        return Task.reduce(parts.toList(), FAN_IN, VectorMath::sum);
    }

    LearnException notConverged(double slope, double allowed) {
        return new LearnException(learner + " has not converged in " + passes + " passes: its gradient is " + slope
                + ", above the tolerance of " + allowed + "; " + advice);
    }
}

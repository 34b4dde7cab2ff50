package io.akkord.learn.cluster.internal.lloyd;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Lloyd's iteration: each centre moves to the mean of the rows that are nearest to it. A centre without rows takes the place of the row
 * that is farthest from its own. An iteration is one pass over the partitions. The last pass moves nothing, so the inertia is that of
 * the centres.
 *
 * @param movesLeft -1 when it has ended
 * @param isSettled whether the last move was within the tolerance
 */
public record Lloyd(Rows centres, int movesLeft, double tolerance, boolean isSettled, double inertia) {
    /** A growth reads the partitions anew, so it has as many passes as fit, but few that may be in vain. */
    private static final int MOST_PASSES = 8;

    private static final int TASKS_A_GROWTH = 1000;

    public static Lloyd from(int iterations, double tolerance, Rows centres) {
        return new Lloyd(centres, iterations, tolerance, false, 0);
    }

    private boolean hasEnded() {
        return movesLeft < 0;
    }

    public Task<Lloyd> converge(Dataset data) {
        Task<Lloyd> state = Task.literal(this);
        if (hasEnded()) {
            return state;
        }
        List<Task<Examples>> partitions = data.sparseTasks();
        int passes = Math.clamp(TASKS_A_GROWTH / partitions.size(), 1, MOST_PASSES);
        for (int pass = 0; pass < passes; pass++) {
            Task<Lloyd> before = state;
            List<Task<Pull>> pulls = partitions.stream()
                    .map(examples -> Task.combine(Lloyd::pull, before, examples))
                    .toList();
            state = Task.combine(Lloyd::after, before, Task.reduce(pulls, Pull.FAN_IN, Pull::plus))
                    .checkpointed();
        }
        return Task.flatMap(Lloyd::converge, state, Task.literal(data));
    }

    public Pull pull(Examples examples) {
        return hasEnded() ? Pull.NONE : Pull.of(centres, examples);
    }

    public Lloyd after(Pull pull) {
        if (hasEnded()) {
            return this;
        }
        OptionalInt empty = IntStream.range(0, centres.count())
                .filter(centre -> pull.weights()[centre] == 0)
                .findFirst();
        if (empty.isPresent() && pull.farthestSquare() == 0) {
            long different =
                    DoubleStream.of(pull.weights()).filter(weight -> weight > 0).count();
            throw new LearnException("only " + different + " rows are distinct, which cannot form " + centres.count()
                    + " clusters; ask for at most " + different);
        }
        boolean hasConverged = isSettled && empty.isEmpty();
        return hasConverged || movesLeft == 0
                ? new Lloyd(centres, -1, tolerance, hasConverged, pull.inertia())
                : moved(pull, empty);
    }

    private Lloyd moved(Pull pull, OptionalInt empty) {
        int width = centres.width();
        double[] moved = centres.numbers().clone();
        double squares = 0;
        for (int at = 0; at < moved.length; at++) {
            double weight = pull.weights()[at / width];
            moved[at] += weight == 0 ? 0 : pull.offsets()[at] / weight;
            double step = moved[at] - centres.numbers()[at];
            squares += step * step;
        }
        empty.ifPresent(centre -> System.arraycopy(pull.farthest(), 0, moved, centre * width, width));
        double variance = pull.inertia() / DoubleStream.of(pull.weights()).sum() / width;
        boolean settles = empty.isEmpty() && squares <= tolerance * variance;
        return new Lloyd(Rows.of(centres.count(), width, moved), movesLeft - 1, tolerance, settles, pull.inertia());
    }
}

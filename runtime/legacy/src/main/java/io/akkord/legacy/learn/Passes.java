package io.akkord.legacy.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.linear.internal.solve.Descent;
import io.akkord.learn.linear.internal.solve.Slope;
import java.util.List;
import java.util.stream.IntStream;

/** A descent as a graph that grows: some passes over all partitions, a checkpoint, and then the next ones. */
public final class Passes {

    private static final int MOST_PASSES = 10;

    /** Of partitions, times passes: what a task returns is limited. */
    private static final int MOST_READINGS = 100;

    private static final int FAN_IN = 8;

    private Passes() {}

    /** For workers. */
    public static Task<Descent> from(Dataset data, Descent reached) {
        Task<Descent> state = Task.literal(reached);
        if (reached.hasArrived()) {
            return state;
        }
        List<Task<Examples>> partitions = data.tasks();
        for (int pass = 0; pass < Math.max(1, Math.min(MOST_PASSES, MOST_READINGS / partitions.size())); pass++) {
            Task<Descent.Trial> trial = state.map(Descent::trial);
            Task<Slope> slope = partitions.size() <= MOST_READINGS ? sum(partitions, trial) : inGroups(data, trial);
            state = Task.combine(Descent::after, state, slope);
        }
        return Task.flatMap(Passes::from, Task.literal(data), state.checkpointed());
    }

    private static Task<Slope> inGroups(Dataset data, Task<Descent.Trial> trial) {
        Task<Dataset> same = Task.literal(data);
        List<Task<Slope>> groups = IntStream.iterate(
                        0, first -> first < data.partitions().size(), first -> first + MOST_READINGS)
                .mapToObj(first -> Task.flatMap(Passes::group, same, Task.literal(first), trial))
                .toList();
        return Task.reduce(groups, FAN_IN, Slope::plus);
    }

    /** For workers. */
    public static Task<Slope> group(Dataset data, int first, Descent.Trial trial) {
        return sum(data.tasks().stream().skip(first).limit(MOST_READINGS).toList(), Task.literal(trial));
    }

    private static Task<Slope> sum(List<Task<Examples>> partitions, Task<Descent.Trial> trial) {
        return Task.reduce(
                partitions.stream()
                        .map(each -> Task.combine(Descent.Trial::on, trial, each))
                        .toList(),
                FAN_IN,
                Slope::plus);
    }
}

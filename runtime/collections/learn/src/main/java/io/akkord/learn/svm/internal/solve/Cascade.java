package io.akkord.learn.svm.internal.solve;

import io.akkord.api.Task;
import io.akkord.learn.data.Examples;
import io.akkord.learn.internal.fitting.DatasetShards;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A tree of trainings, in which only support vectors go on (Graf, Cosatto, Bottou, Durdanovic and Vapnik, 2004): a row that does not
 * matter among few hardly will among many. Its shape follows from the number of piles.
 */
public final class Cascade {

    /** Most support vectors stay so, and each layer fits them again. */
    private static final int FAN_IN = 8;

    private Cascade() {}

    /** Gives the text of the machine. */
    public static Task<String> of(Task<Solver> solver, List<Task<Examples>> piles) {
        List<Task<Examples>> layer = piles.size() == 1 ? piles : thinned(solver, piles, piles.size());
        while (layer.size() > FAN_IN) {
            layer = thinned(solver, layer, (int) DatasetShards.needed(layer.size(), FAN_IN));
        }
        return Task.combine(SmoTraining::machine, solver, Task.gather(layer)).checkpointed();
    }

    private static List<Task<Examples>> thinned(Task<Solver> solver, List<Task<Examples>> layer, int groups) {
        return IntStream.range(0, groups)
                .mapToObj(i -> Task.gather(layer.subList(i * layer.size() / groups, (i + 1) * layer.size() / groups)))
                .map(group -> Task.combine(SmoTraining::support, solver, group).checkpointed())
                .toList();
    }
}

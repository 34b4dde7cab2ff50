package io.akkord.samples.search;

import io.akkord.api.Task;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the best of many candidates: tries all with little effort, keeps the better half, and goes on with that and twice the
 * effort (successive halving, after Jamieson and Talwalkar, 2016).
 */
public final class Halving {

    private Halving() {}

    /** The best of some, tried with this effort first. */
    public static Task<Integer> among(Evaluation trial, List<Integer> candidates, int effort) {
        if (candidates.size() == 1) {
            return Task.literal(candidates.get(0));
        }
        List<Task<Double>> scores = candidates.stream()
                .map(candidate -> Task.call(Evaluation::score, trial, candidate, effort)
                        .withKey("effort-" + effort + "-candidate-" + candidate))
                .toList();
        Task<List<Integer>> better = Task.combine(Halving::better, Task.literal(candidates), Task.gather(scores));
        return Task.flatMap(Halving::among, Task.literal(trial), better, Task.literal(2 * effort));
    }

    /** The better half, in order; of equal ones the first. */
    public static List<Integer> better(List<Integer> candidates, List<Double> scores) {
        return IntStream.range(0, candidates.size())
                .boxed()
                .sorted(Comparator.comparingDouble((Integer i) -> -scores.get(i)))
                .limit(candidates.size() / 2)
                .sorted()
                .map(candidates::get)
                .toList();
    }
}

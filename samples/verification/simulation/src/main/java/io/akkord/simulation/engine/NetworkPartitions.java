package io.akkord.simulation.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tracks the pairs of workers that cannot reach each other in either direction, while everybody else still reaches
 * both.
 */
public final class NetworkPartitions {

    private final Map<List<String>, Integer> pairs = new HashMap<>();

    private static List<String> pair(String one, String other) {
        return Stream.of(one, other).sorted().toList();
    }

    public void part(String one, String other) {
        pairs.merge(pair(one, other), 1, Integer::sum);
    }

    /** Undoes one {@link #part}. */
    public void join(String one, String other) {
        pairs.computeIfPresent(pair(one, other), (pair, times) -> times == 1 ? null : times - 1);
    }

    public boolean isBetween(String one, String other) {
        return !pairs.isEmpty() && pairs.containsKey(pair(one, other));
    }
}

package io.akkord.core.graph.growth;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Remembers what a task was made of, where its edges do not tell. An edge leads past a growing task to what stands for its result, and
 * a choice keeps only the input that it has chosen. A clean-up has to wait for the effects among the others too. Nothing is kept for a
 * graph without choices.
 */
final class Constituents {
    private final Map<Integer, long[]> sources = new HashMap<>();
    private boolean isNeeded;

    /** The graph is given a choice. */
    void keepFromNowOn() {
        isNeeded = true;
    }

    /** A task consists of these {@linkplain ValueSource sources} too. */
    void add(int task, long... more) {
        if (isNeeded && more.length > 0) {
            sources.merge(
                    task,
                    more,
                    (before, added) -> LongStream.concat(Arrays.stream(before), Arrays.stream(added))
                            .toArray());
        }
    }

    LongStream of(int task) {
        return Arrays.stream(sources.getOrDefault(task, new long[0]));
    }
}

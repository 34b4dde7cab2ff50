package io.akkord.actors.statistics;

import io.akkord.core.message.Completions;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** How long tasks waited for a slot and ran, by the names of their operations. The first names that come are kept apart. */
public final class OperationTimes {
    static final int MOST_NAMES = 100;
    static final String OTHERS = "other";

    /** @param queue from when all inputs were at the worker until the body began */
    public record Times(Histogram queue, Histogram run) {}

    private final Map<String, Times> byName = new HashMap<>();

    synchronized Times named(String name) {
        String kept = byName.size() < MOST_NAMES || byName.containsKey(name) ? name : OTHERS;
        return byName.computeIfAbsent(kept, any -> new Times(new Histogram(), new Histogram()));
    }

    /** Takes the lock once for a whole batch. */
    synchronized void add(Completions batch, IntFunction<Times> ofTask) {
        for (int row = 0; row < batch.count(); row++) {
            Times times = ofTask.apply(batch.tasks()[row]);
            times.queue().add(batch.waitMicros()[row]);
            times.run().add(batch.runMicros()[row]);
        }
    }

    public synchronized Map<String, Times> copy() {
        Map<String, Times> copy = new TreeMap<>();
        byName.forEach((name, times) ->
                copy.put(name, new Times(times.queue().copy(), times.run().copy())));
        return copy;
    }
}

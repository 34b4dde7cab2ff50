package io.akkord.core.scaling;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How long the tasks of each operation were lately seen to have been running. Until one of them ends, that is all that the graphs
 * of a coordinator know about it. Any thread may use it.
 */
public final class LongestRuns {

    private static final long MEMORY_NANOS = 60_000_000_000L;
    private static final int MOST_OPERATIONS = 4096;

    private record Run(long micros, long seenNanos) {}

    private final Map<String, Run> byOperation = new LinkedHashMap<>(16, 0.75f, true);

    /** Takes the longest run in one graph, which may be 0, and returns the longest in all. */
    public synchronized long longest(String operation, long micros, long nowNanos) {
        Run known = byOperation.get(operation);
        if (known != null && known.micros() > micros && nowNanos - known.seenNanos() < MEMORY_NANOS) {
            return known.micros();
        }
        byOperation.put(operation, new Run(micros, nowNanos));
        if (byOperation.size() > MOST_OPERATIONS) {
            byOperation.remove(byOperation.keySet().iterator().next());
        }
        return micros;
    }
}

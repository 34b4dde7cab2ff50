package io.akkord.core.scaling;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the graphs whose demand a coordinator does not know for now, so that it does not report them as needing nothing. Safe for
 * use by several threads.
 *
 * @param <E> the estimate that a supervisor leaves for its successor
 */
public final class DemandGaps<E> {
    /** A graph that has not come back within this time is taken to run on another coordinator. */
    private static final Duration AWAITED = Duration.ofMinutes(1);

    /** Shorter replays happen all the time, and the scaler's idle time covers them. */
    private static final Duration LONG_REPLAY = Duration.ofSeconds(2);

    private record Gap<E>(E estimate, long sinceNanos) {}

    private final Map<String, Gap<E>> gaps = new LinkedHashMap<>();
    private final Map<Object, Long> replays = new LinkedHashMap<>();
    private long failedNanos;
    private boolean hasFailed;

    /** Notes that the supervisor of a graph has stopped while the graph needed workers. */
    public synchronized void interrupted(String graph, E estimate, long nowNanos) {
        expire(nowNanos);
        gaps.remove(graph);
        gaps.put(graph, new Gap<>(estimate, nowNanos));
    }

    /** Returns the estimate that the graph's last supervisor has left. */
    public synchronized Optional<E> estimate(String graph) {
        return Optional.ofNullable(gaps.get(graph)).map(Gap::estimate);
    }

    /** Notes that the demand of a graph is known again. */
    public synchronized void close(String graph) {
        gaps.remove(graph);
    }

    /** No graph can come back while the journal fails, so the wait for all of them begins anew. */
    public synchronized void journalFailed(long nowNanos) {
        hasFailed = true;
        failedNanos = nowNanos;
    }

    public synchronized void replayBegins(Object supervisor, long nowNanos) {
        replays.put(supervisor, nowNanos);
    }

    public synchronized void replayEnds(Object supervisor) {
        replays.remove(supervisor);
    }

    /** Returns why the demand is unknown, or nothing if it is known. */
    public synchronized Optional<String> reason(long nowNanos) {
        expire(nowNanos);
        return gaps.keySet().stream()
                .findFirst()
                .map(graph -> "the graph " + graph + " was interrupted and has not been recovered yet")
                .or(() -> replays.values().stream()
                        .findFirst()
                        .filter(since -> nowNanos - since > LONG_REPLAY.toNanos())
                        .map(since -> "a graph is being read from the journal"));
    }

    private void expire(long nowNanos) {
        if (hasFailed && nowNanos - failedNanos <= AWAITED.toNanos()) {
            return;
        }
        Iterator<Gap<E>> oldestFirst = gaps.values().iterator();
        while (oldestFirst.hasNext() && nowNanos - oldestFirst.next().sinceNanos() > AWAITED.toNanos()) {
            oldestFirst.remove();
        }
    }
}

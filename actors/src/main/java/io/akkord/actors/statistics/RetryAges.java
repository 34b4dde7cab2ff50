package io.akkord.actors.statistics;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.StatusPrefix;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows since when graphs have been retrying, also while they are passivated between two tries. Safe for use by several threads. */
public final class RetryAges {
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** A graph may continue on another coordinator. If it is still passivated, the catalogue tells of it again before this is over. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(20);

    private record Retrying(long sinceMillis, long expiresMillis) {}

    private final Map<GraphId, Retrying> graphs = new ConcurrentHashMap<>();

    /** @param wakeMillis when the graph will be heard of again */
    void note(GraphStatus status, long wakeMillis, long nowMillis) {
        long expires =
                Math.min(Math.max(wakeMillis, nowMillis), nowMillis + LONGEST_SILENCE.toMillis()) + GRACE.toMillis();
        StatusPrefix.retryingSince(status)
                .ifPresentOrElse(
                        since -> graphs.put(status.id(), new Retrying(since.toEpochMilli(), expires)),
                        () -> graphs.remove(status.id()));
    }

    /** Zero if no graph is retrying. */
    public Duration longest(long nowMillis) {
        graphs.values().removeIf(graph -> graph.expiresMillis() < nowMillis);
        return Duration.ofMillis(nowMillis
                - graphs.values().stream().mapToLong(Retrying::sinceMillis).reduce(nowMillis, Math::min));
    }
}

package io.akkord.actors.statistics;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows since when graphs have been in some condition, also while they are passivated. Safe for use by several threads. */
public final class ConditionAges {
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** A graph may continue on another coordinator. If it is still passivated, the catalogue tells of it again before this is over. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(20);

    private record Entry(long sinceMillis, long expiresMillis) {}

    private final Map<GraphId, Entry> graphs = new ConcurrentHashMap<>();
    private final Attributes.Key<Instant> beginning;

    ConditionAges(Attributes.Key<Instant> beginning) {
        this.beginning = beginning;
    }

    /** @param wakeMillis when the graph will be heard of again */
    void note(GraphStatus status, long wakeMillis, long nowMillis) {
        long expires =
                Math.min(Math.max(wakeMillis, nowMillis), nowMillis + LONGEST_SILENCE.toMillis()) + GRACE.toMillis();
        status.attribute(beginning)
                .ifPresentOrElse(
                        since -> graphs.put(status.id(), new Entry(since.toEpochMilli(), expires)),
                        () -> graphs.remove(status.id()));
    }

    /** Zero if no graph is in it. */
    public Duration longest(long nowMillis) {
        graphs.values().removeIf(graph -> graph.expiresMillis() < nowMillis);
        return Duration.ofMillis(nowMillis
                - graphs.values().stream().mapToLong(Entry::sinceMillis).reduce(nowMillis, Math::min));
    }
}

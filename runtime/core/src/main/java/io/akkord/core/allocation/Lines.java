package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All graphs that wait for grants. */
final class Lines {
    /** A job is overtaken by shorter ones for at most this multiple of its own expected time. */
    private static final int MOST_STRETCH = 100;

    /** Keeps an answer well below the size of a frame. */
    private static final int MOST_PENDING = 256;

    private final Map<Line.Key, Line> all = new LinkedHashMap<>();
    private final Map<Long, Set<Line>> byWorker = new HashMap<>();

    /** Gives a graph the places that its wants, its seat and its use imply now. */
    void place(Claimant graph, GraphOrdering ordering, long nowNanos) {
        List<Line.Place> former = List.copyOf(graph.places);
        former.forEach(place -> place.line().places.remove(place));
        graph.places.clear();
        Claimant.Seat seat = graph.seat();
        for (Want want : graph.usage.wants()) {
            if (!graph.isSilent && graph.unserved(want) > 0 && graph.pending.size() < MOST_PENDING) {
                Line line = all.computeIfAbsent(
                        new Line.Key(
                                seat.pool(),
                                seat.level(),
                                seat.isSmall() ? seat.stride() : null,
                                graph.entitlement.quota() > 0 ? graph.entitlement.owner() : "",
                                want.shape()),
                        this::open);
                Line.Place place = new Line.Place(
                        line, graph, want, key(graph, want, ordering, nowNanos), graph.entitlement.submittedMillis());
                line.places.add(place);
                graph.places.add(place);
            }
        }
        former.forEach(place -> closeIfEmpty(place.line()));
    }

    private static double key(Claimant graph, Want want, GraphOrdering ordering, long nowNanos) {
        return switch (ordering) {
            case FAIR_SHARE ->
                graph.seat().isSmall() ? 0 : graph.seat().stride().key(nowNanos);
            case FIFO, PRIORITY -> 0;
            case SHORTEST_JOB -> graph.servedNanos / 1e3 + (double) MOST_STRETCH * want.micros();
            case SHORTEST_REMAINING -> graph.servedNanos / 1e3 + (double) MOST_STRETCH * graph.usage.remainingMicros();
        };
    }

    private Line open(Line.Key key) {
        Line line = new Line(key);
        key.pool().lines.add(line);
        byWorker.computeIfAbsent(key.shape().only(), any -> new LinkedHashSet<>())
                .add(line);
        return line;
    }

    private void closeIfEmpty(Line line) {
        if (line.places.isEmpty() && all.remove(line.key, line)) {
            line.key.pool().lines.remove(line);
            byWorker.computeIfPresent(
                    line.key.shape().only(), (same, lines) -> lines.remove(line) && lines.isEmpty() ? null : lines);
        }
    }

    Collection<Line> all() {
        return all.values();
    }

    /** Returns the lines that are bound to this worker, or those that are bound to none. */
    Set<Line> boundTo(long worker) {
        return byWorker.getOrDefault(worker, Set.of());
    }
}

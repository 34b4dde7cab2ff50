package io.akkord.core.allocation;

import io.akkord.api.GraphId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** Says why a graph waits, and behind whom. It names only graphs of the same owner, since a user may not be allowed to see others. */
record QueuePosition(String reason, boolean isFarBack) {
    private static final int FAR_BACK = 64;

    /** The largest user is sought among this many graphs that have held slots for the longest time. */
    private static final int MOST_HOLDERS = 256;

    static QueuePosition of(Claimant graph, Books books, long nowNanos) {
        if (graph.places.isEmpty()) {
            return new QueuePosition("", false);
        }
        Line.Place place = graph.places.getFirst();
        boolean isAtQuota = !books.isWithinQuota(place);
        if (graph.slots > 0 || graph.usage.quotaOnly() > 0) {
            long used = graph.slots / Want.WHOLE + graph.usage.quotaOnly();
            return new QueuePosition(
                    isAtQuota
                            ? "uses " + used + " of the slots that its owner may use at a time; more tasks are ready"
                            : "",
                    false);
        }
        List<Claimant> ahead = ahead(place, nowNanos);
        String text = "waits for " + need(place.want().shape()) + " in pool " + graph.entitlement.pool()
                + (ahead.isEmpty() ? "" : ", behind " + name(ahead.getFirst(), graph));
        if (ahead.size() == FAR_BACK) {
            return new QueuePosition(text + " and many others", true);
        }
        return new QueuePosition(
                text
                        + (ahead.size() > 1 ? " and " + (ahead.size() - 1) + " more" : "")
                        + (isAtQuota
                                ? "; all " + graph.entitlement.quota()
                                        + " of the slots that its owner may use at a time are taken"
                                : users(graph, books)),
                false);
    }

    /** Returns some of the graphs of the pool that go first, beginning with the nearest. */
    private static List<Claimant> ahead(Line.Place place, long nowNanos) {
        Line own = place.line();
        List<Claimant> ahead = new ArrayList<>();
        take(own.places.headSet(place, false).descendingIterator(), ahead);
        for (Iterator<Line> lines = own.key.pool().lines.iterator(); lines.hasNext() && ahead.size() < FAR_BACK; ) {
            Line line = lines.next();
            if (line.key.level().agedPriority(nowNanos) > own.key.level().agedPriority(nowNanos)
                    && line.key.shape().equals(own.key.shape())) {
                take(line.places.descendingIterator(), ahead);
            }
        }
        return ahead;
    }

    private static void take(Iterator<Line.Place> places, List<Claimant> ahead) {
        while (places.hasNext() && ahead.size() < FAR_BACK) {
            ahead.add(places.next().graph());
        }
    }

    private static String need(SlotShape shape) {
        StringBuilder text = new StringBuilder(
                shape.footprint().slots() > 1 ? shape.footprint().slots() + " slots" : "a slot");
        shape.footprint().namedResources().forEach((name, amount) -> text.append(" and " + amount + " of " + name));
        return text
                + (shape.only() != SlotShape.ANY
                        ? " on its assigned worker"
                        : shape.role()
                                .map(role -> " on a worker with role " + role)
                                .orElse(""));
    }

    private static String users(Claimant graph, Books books) {
        long free = books.capacity.freeSlots();
        return books.holders.stream()
                        .limit(MOST_HOLDERS)
                        .max(Comparator.comparingLong(holder -> holder.slots))
                        .map(most -> "; the most slots are used by " + name(most, graph))
                        .orElse("")
                + (free > 0 && books.keptFrom(graph.seat().pool()) > 0
                        ? "; free slots are reserved for other pools"
                        : "");
    }

    private static String name(Claimant other, Claimant reader) {
        Entitlement its = other.entitlement;
        return (its.owner().equals(reader.entitlement.owner())
                        ? "graph " + new GraphId(other.graph)
                        : "a graph of " + (its.owner().isEmpty() ? "another user" : its.owner()))
                + (its.pool().equals(reader.entitlement.pool()) ? "" : " in pool " + its.pool());
    }
}

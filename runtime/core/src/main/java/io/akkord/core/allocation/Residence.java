package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;

/**
 * Lets graphs stay on their workers in a large cluster. Exact turns would spread every graph over all workers, with a link for each
 * pair and a message for each task. A graph may therefore be ahead of its share by two workers, but never of a graph without a slot.
 */
final class Residence {

    private static final int TOLERATED_WORKERS = 2;

    private final Books books;

    Residence(Books books) {
        this.books = books;
    }

    boolean applies() {
        return books.capacity.workerCount() >= Allocator.LARGE_CLUSTER && !books.reservesSlots();
    }

    /** Whether a graph that wants plain slots for long tasks is near enough to its turn to get those of its own workers again. */
    boolean mayStay(Claimant graph, long nowNanos) {
        if (!applies() || graph.places.size() != 1 || graph.entitlement.quota() > 0) {
            return false;
        }
        Line.Place own = graph.places.getFirst();
        return own.want().size() == Want.WHOLE
                && own.want().shape().equals(SlotShape.PLAIN)
                && books.lines.all().stream()
                        .allMatch(line -> line.first().equals(own) || isNearlyBefore(own, line, nowNanos));
    }

    private boolean isNearlyBefore(Line.Place own, Line other, long nowNanos) {
        Claimant.Seat seat = own.graph().seat();
        Claimant.Seat rival = other.first().graph().seat();
        double slots =
                (double) TOLERATED_WORKERS * books.capacity.total().slots() / Want.WHOLE / books.capacity.workerCount();
        if (seat.pool().equals(rival.pool())
                && (!seat.level().equals(rival.level()) || books.ordering(seat.pool()) != GraphOrdering.FAIR_SHARE)) {
            return own.line().isBefore(other, nowNanos);
        }
        return other.first().graph().slots > 0
                && (seat.pool().equals(rival.pool())
                        ? seat.stride().isWithin(slots, rival.stride(), nowNanos)
                        : seat.pool().stride.isWithin(slots, rival.pool().stride, nowNanos));
    }
}

package io.akkord.core.membership;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures how long each row has gone without a renewal while the observer itself could write. Time in which the observer was
 * paused or failed to renew does not count, because the database may have been unavailable to everybody.
 */
final class RowAges {

    private record Sighting(long renewal, long nanos, boolean wasRenewed) {}

    private Map<String, Sighting> sightings = Map.of();
    private long latestNanos;

    void observe(List<LeaseRow> rows, long nanos) {
        Map<String, Sighting> next = new HashMap<>();
        for (LeaseRow row : rows) {
            Sighting before = sightings.get(row.id());
            boolean isSame = before != null && before.renewal() == row.renewal();
            next.put(row.id(), isSame ? before : new Sighting(row.renewal(), nanos, before != null));
        }
        sightings = next;
        latestNanos = nanos;
    }

    /** Gives every row a full lease again. */
    void reset() {
        sightings = Map.of();
    }

    boolean isExpired(LeaseRow row, long nanos) {
        return nanos - of(row).nanos() >= row.holder().lease().toNanos();
    }

    /** Whether the row was seen to be renewed at most this long before the latest observation. */
    boolean isRenewedWithin(LeaseRow row, Duration time) {
        return of(row).wasRenewed() && latestNanos - of(row).nanos() <= time.toNanos();
    }

    private Sighting of(LeaseRow row) {
        return Objects.requireNonNull(sightings.get(row.id()));
    }
}

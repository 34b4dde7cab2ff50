package io.akkord.simulation.membership;

import io.akkord.core.membership.LeaseRow;
import io.akkord.simulation.engine.VirtualTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The lease rows with the conditions of the real statements, on a server whose clock may jump. */
final class SimLeaseRows {

    private record Stored(LeaseRow row, long renewedAt) {}

    private final VirtualTime time;
    private final Map<String, Stored> rows = new LinkedHashMap<>();
    private String current = "";
    private long clockOffset;

    SimLeaseRows(VirtualTime time) {
        this.time = time;
    }

    void shiftClock(long nanos) {
        clockOffset += nanos;
    }

    List<LeaseRow> rows() {
        return rows.values().stream().map(Stored::row).toList();
    }

    boolean renew(LeaseRow row) {
        Stored before = rows.get(row.id());
        if (before != null && before.row().renewal() >= row.renewal()) {
            return false;
        }
        rows.put(row.id(), new Stored(in(before == null ? "" : before.row().cluster(), row), time.now() + clockOffset));
        return true;
    }

    boolean found(LeaseRow own) {
        if (rows().stream().anyMatch(LeaseRow::isAdmitted)) {
            return false;
        }
        current = own.id();
        return enter(own, current);
    }

    boolean enter(LeaseRow own, String cluster) {
        Optional<Stored> stored = unchanged(own).filter(any -> cluster.equals(current));
        stored.ifPresent(waiting -> {
            rows.remove(own.id());
            rows.put(own.id(), new Stored(in(cluster, waiting.row()), waiting.renewedAt()));
        });
        return stored.isPresent();
    }

    boolean expire(LeaseRow row) {
        return unchanged(row)
                        .map(stored -> time.now() + clockOffset - stored.renewedAt())
                        .filter(age -> age < 0 || age > row.holder().lease().toNanos())
                        .isPresent()
                && release(row.id());
    }

    boolean release(String id) {
        return rows.remove(id) != null;
    }

    private Optional<Stored> unchanged(LeaseRow row) {
        return Optional.ofNullable(rows.get(row.id()))
                .filter(stored -> stored.row().renewal() == row.renewal());
    }

    private static LeaseRow in(String cluster, LeaseRow row) {
        return new LeaseRow(row.holder(), row.renewal(), cluster, row.isMember(), row.unreachable());
    }
}

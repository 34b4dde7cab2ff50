package io.akkord.persistence.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

/**
 * How far a shared journal has got, and who is still writing it.
 *
 * <p>An event gets its {@code ordering} before it is committed, so a lower one can appear after a higher one. But its
 * transaction locks the table before it takes the number, and until the commit is visible. So once the writers of a
 * position have ended, no further event can appear at or below its ordering.
 *
 * @param server changes with a restart, a crash or a failover, after which events may be lost and numbers used again
 * @param snapshot stays the same until a transaction that has written anything on the server ends
 * @param ordering the highest one that is committed
 * @param writers the transactions that could write events after the snapshot was taken
 */
record JournalPosition(String server, String snapshot, long ordering, List<String> writers) {

    static final JournalPosition START = new JournalPosition("", "", 0, List.of());

    /** A crash resets the statistics. A standby does not see the locks of writers, so it counts as a new server each time. */
    private static final String NOW = """
            SELECT concat(pg_postmaster_start_time(), (SELECT stats_reset FROM pg_stat_bgwriter),
                CASE WHEN pg_is_in_recovery() THEN clock_timestamp() END),
              txid_current_snapshot()::text,
              (SELECT max(ordering) FROM %1$s.event_journal),
              ARRAY(SELECT virtualtransaction FROM pg_locks
                WHERE relation = '%1$s.event_journal'::regclass AND mode = 'RowExclusiveLock')""";

    static JournalPosition read(IndexTables tables, Connection connection) throws SQLException {
        IndexTables.Row<JournalPosition> reader = row -> {
            String[] writers = (String[]) row.getArray(4).getArray();
            return new JournalPosition(row.getString(1), row.getString(2), row.getLong(3), List.of(writers));
        };
        return tables.query(connection, NOW, reader).getFirst();
    }

    /** Whether all writers of this position had ended at the other one. */
    boolean isSettledAt(JournalPosition later) {
        return Collections.disjoint(writers, later.writers());
    }
}

package io.akkord.legacy.journal;

import io.akkord.persistence.lease.ProcessIdentity;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.JournalVersionException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Finds the nodes and tools of earlier releases that use a journal. Up to version 3 they hold an advisory lock, and at version 4
 * they renew a lease.
 */
final class EarlierNodes {

    private static final Duration BETWEEN_POLLS = Duration.ofMillis(200);
    private static final String KEY = "hashtextextended('akkord %s', 0)";

    /** Behind a pooler, this very session may hold the lock for another program, and would simply take it once more. */
    private static final String LOCK_HOLDERS = """
            SELECT DISTINCT coalesce(a.application_name, '') FROM pg_locks l LEFT JOIN pg_stat_activity a ON a.pid = l.pid
            WHERE l.locktype = 'advisory' AND l.granted
              AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())
              AND ((l.classid::bigint << 32) | l.objid::bigint) =\s""" + KEY;

    private static final String HAS_LEASES = "SELECT to_regclass('%s.coordinator_lease') IS NOT NULL";

    private static final String UNEXPIRED = """
            SELECT holder, process, renewal FROM %s.coordinator_lease
            WHERE clock_timestamp() BETWEEN renewed_at AND renewed_at + lease_millis * interval '1 ms'""";

    private record Lease(String holder, String process, long renewal) {}

    private final PostgresAccess access;
    private final IndexTables tables;
    private final Connection transaction;

    EarlierNodes(PostgresAccess access, Connection transaction) {
        this.access = access;
        this.tables = new IndexTables(access.schema());
        this.transaction = transaction;
    }

    /**
     * Waits for the leases that nobody renews to expire. From then on, nobody gets the lock or a lease until the transaction ends.
     *
     * @throws JournalVersionException if one of them runs
     */
    void requireStopped() throws SQLException {
        refuse(tables.query(transaction, LOCK_HOLDERS, row -> row.getString(1)));
        if (!isTrue("SELECT pg_try_advisory_xact_lock(" + KEY + ")")) {
            refuse(List.of("a node that is starting"));
        }
        if (!isTrue(HAS_LEASES)) {
            return;
        }
        List<Lease> first = leases();
        for (List<Lease> left = first; !left.isEmpty(); left = leases()) {
            refuse(holders(left.stream().filter(lease -> !first.contains(lease)).toList()));
            pause();
        }
        tables.execute(transaction, "LOCK TABLE %s.coordinator_lease");
        refuse(holders(leases()));
    }

    private boolean isTrue(String query) throws SQLException {
        return tables.query(transaction, query, row -> row.getBoolean(1)).getFirst();
    }

    private List<Lease> leases() throws SQLException {
        return tables
                .query(transaction, UNEXPIRED, row -> new Lease(row.getString(1), row.getString(2), row.getLong(3)))
                .stream()
                .filter(lease -> !ProcessIdentity.hasEnded(lease.process()))
                .toList();
    }

    private static List<String> holders(List<Lease> leases) {
        return leases.stream().map(Lease::holder).toList();
    }

    private void refuse(List<String> running) {
        if (!running.isEmpty()) {
            throw new JournalVersionException("the journal " + access + " is in use by an earlier release of Akkord ("
                    + String.join(", ", running)
                    + "), so it was not migrated. To upgrade, take a backup, stop all nodes"
                    + " of the earlier release, and then start this one");
        }
    }

    private void pause() {
        try {
            Thread.sleep(BETWEEN_POLLS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JournalUnavailableException("the migration of the journal " + access + " was interrupted", e);
        }
    }
}

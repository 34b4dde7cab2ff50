package io.akkord.persistence.lease;

import io.akkord.core.membership.LeaseRow;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements on the lease rows. Each is a transaction of its own, so a process that hangs holds no lock. For one thread. */
public final class LeaseRows implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseRows.class);

    /** A row that was deleted comes back without a cluster, which tells its holder that it has lost the lease. */
    private static final String RENEW = """
            INSERT INTO %s.coordinator_lease AS lease VALUES (?, ?, ?, ?, ?, ?, ?, clock_timestamp())
            ON CONFLICT (holder) DO UPDATE SET renewal = EXCLUDED.renewal, is_member = EXCLUDED.is_member,
              unreachable = EXCLUDED.unreachable, renewed_at = clock_timestamp()
            WHERE lease.renewal < EXCLUDED.renewal""";

    private static final String READ = """
            SELECT holder, address, process, lease_millis, renewal, coalesce(cluster, ''), is_member, unreachable
            FROM %s.coordinator_lease ORDER BY admitted_at, holder""";

    /** The number of the renewal keeps a statement that was delayed from taking effect later. */
    private static final String UNCHANGED = " WHERE holder = ? AND renewal = ?";

    private static final String FOUND = """
            WITH founded AS (
              INSERT INTO %1$s.current_cluster (id) SELECT ?
              WHERE NOT EXISTS (SELECT FROM %1$s.coordinator_lease WHERE cluster IS NOT NULL)
              ON CONFLICT (only_row) DO UPDATE SET id = EXCLUDED.id RETURNING id)
            UPDATE %1$s.coordinator_lease SET cluster = founded.id, admitted_at = clock_timestamp() FROM founded""" + UNCHANGED;

    private static final String ENTER =
            "UPDATE %s.coordinator_lease SET cluster = ?, admitted_at = clock_timestamp()" + UNCHANGED;

    /** A renewal lies in the future after the server's clock was set back. Waiting for a lock would endanger the own lease. */
    private static final String EXPIRE = """
            DELETE FROM %1$s.coordinator_lease WHERE holder IN (
              SELECT holder FROM %1$s.coordinator_lease WHERE holder = ? AND renewal = ?
                AND clock_timestamp() NOT BETWEEN renewed_at AND renewed_at + lease_millis * interval '1 ms'
              FOR UPDATE SKIP LOCKED)""";

    /** A violated foreign key, or a serialization failure if the user's default isolation level is stricter. */
    private static final List<String> LOST_RACE = List.of("23503", "40001");

    private final PostgresAccess access;
    private final String application;
    private final Duration timeout;
    private final IndexTables tables;
    private @Nullable Connection connection;

    /** @param timeout how long a connection or a statement may take */
    public LeaseRows(PostgresAccess access, String application, Duration timeout) {
        this.access = access;
        this.application = application;
        this.timeout = timeout;
        this.tables = new IndexTables(access.schema());
    }

    public void renew(LeaseRow row) throws SQLException {
        LeaseRow.Holder holder = row.holder();
        tables.update(
                connection(),
                RENEW,
                holder.id(),
                holder.address(),
                IndexTables.LEASE_PREFIX + holder.process(),
                holder.lease().toMillis(),
                row.renewal(),
                row.isMember(),
                row.unreachable().toArray(String[]::new));
    }

    /** Returns all rows in the order of their admission. */
    public List<LeaseRow> rows() throws SQLException {
        return tables.query(
                connection(),
                READ,
                row -> new LeaseRow(
                        new LeaseRow.Holder(
                                row.getString(1),
                                row.getString(2),
                                process(row.getString(3)),
                                Duration.ofMillis(row.getLong(4))),
                        row.getLong(5),
                        row.getString(6),
                        row.getBoolean(7),
                        List.of((String[]) row.getArray(8).getArray())));
    }

    /** The row of an older node, which is never admitted, has no prefix. */
    private static String process(String stored) {
        return stored.startsWith(IndexTables.LEASE_PREFIX)
                ? stored.substring(IndexTables.LEASE_PREFIX.length())
                : stored;
    }

    public boolean found(LeaseRow own) throws SQLException {
        return change(FOUND, own.id(), own.id(), own.renewal());
    }

    public boolean enter(LeaseRow own, String cluster) throws SQLException {
        return change(ENTER, cluster, own.id(), own.renewal());
    }

    public boolean expire(LeaseRow row) throws SQLException {
        return change(EXPIRE, row.id(), row.renewal());
    }

    /** Deletes the row of a holder that has certainly stopped. */
    public boolean release(String holder) throws SQLException {
        return change("DELETE FROM %s.coordinator_lease WHERE holder = ?", holder);
    }

    /** Returns whether a row is admitted, and keeps it from being deleted during a transaction of any thread. */
    boolean lock(Connection transaction, String holder) throws SQLException {
        return !tables.query(
                        transaction,
                        "SELECT FROM %s.coordinator_lease WHERE holder = ? AND cluster IS NOT NULL FOR KEY SHARE",
                        row -> true,
                        holder)
                .isEmpty();
    }

    private boolean change(String sql, Object... values) throws SQLException {
        try {
            return tables.update(connection(), sql, values) > 0;
        } catch (SQLException e) {
            if (LOST_RACE.contains(String.valueOf(e.getSQLState()))) {
                return false;
            }
            throw e;
        }
    }

    private Connection connection() {
        if (connection == null) {
            connection = access.connect(application, timeout);
        }
        return connection;
    }

    /** Closes the connection. The next statement opens another one. */
    @Override
    public void close() {
        try (Connection open = connection) {
            connection = null;
        } catch (SQLException e) {
            LOG.debug("the connection was broken", e);
        }
    }
}

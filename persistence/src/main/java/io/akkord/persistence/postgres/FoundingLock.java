package io.akkord.persistence.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The advisory lock by which older releases prevent a second cluster. Members share it, and a founder needs it exclusively. It
 * is held beside the lease until the cluster's version is raised.
 *
 * <p>The server releases the lock when its connection ends, and the next {@link #hold} takes it again. This class is thread-safe.
 */
public final class FoundingLock implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FoundingLock.class);

    private static final String KEY = "hashtextextended('akkord ' || ?, 0)";
    private static final String IS_LOCK =
            "l.locktype = 'advisory' AND l.granted AND ((l.classid::bigint << 32) | l.objid::bigint) = ";
    private static final long NANOS_BETWEEN_WARNINGS = 60_000_000_000L;

    private final PostgresAccess access;
    private final String application;
    private @Nullable Connection connection;
    private boolean held;
    private boolean hasLocked;
    private boolean silent;
    private long warnedNanos;

    /**
     * @param node name by which the others see this coordinator, such as its address
     */
    public FoundingLock(PostgresAccess access, String node) {
        this.access = access;
        this.application = "akkord " + node;
    }

    /** Tries to get the right to found: true if no coordinator of this journal is a member of a cluster now. */
    public synchronized boolean tryFound() {
        // Behind a pooler, the session may have the lock of another program, which it would simply take once more.
        String isInherited = hasLocked
                ? "FALSE"
                : "EXISTS (SELECT FROM pg_locks l WHERE l.pid = pg_backend_pid() AND " + IS_LOCK + "own.key)";
        boolean isTaken = ask("SELECT CASE WHEN " + isInherited
                + " THEN FALSE ELSE pg_try_advisory_lock(own.key) END FROM (SELECT " + KEY + " AS key) AS own");
        hasLocked |= isTaken;
        return isTaken;
    }

    /** This coordinator is a member: nobody may found. Call it again and again; it does nothing if all is well. */
    public synchronized void hold() {
        if (held && isConnected()) {
            return;
        }
        held = ask("SELECT pg_try_advisory_lock_shared(" + KEY + ")");
        if (held) {
            ask("SELECT pg_advisory_unlock(" + KEY + ")");
        }
    }

    /**
     * Keeps the lock exclusively, for a node that is in no cluster, and takes it again after a lost connection. Call it
     * repeatedly after {@link #tryFound} has succeeded.
     *
     * @return false if another node has taken the lock. A database that does not answer, or that still attributes the
     *     lock to a broken connection of this node, is no evidence of that.
     */
    public synchronized boolean holdExclusively() {
        if (!held || !isConnected()) {
            held = tryFound();
        }
        return held || holders().filter(names -> !names.equals(application)).isEmpty();
    }

    /** The coordinators that hold the right, as far as the server says; for messages. */
    public synchronized Optional<String> holders() {
        String query = "SELECT string_agg(DISTINCT a.application_name, ', ') FROM pg_locks l JOIN pg_stat_activity a"
                + " ON a.pid = l.pid WHERE " + IS_LOCK + KEY;
        try (PreparedStatement statement = connected().prepareStatement(query)) {
            statement.setString(1, access.schema());
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? Optional.ofNullable(row.getString(1)) : Optional.empty();
            }
        } catch (SQLException | RuntimeException e) {
            LOG.debug("the holder of the lock for founding the cluster is unknown", e);
            return Optional.empty();
        }
    }

    private boolean ask(String question) {
        try (PreparedStatement statement = connected().prepareStatement(question)) {
            statement.setString(1, access.schema());
            try (ResultSet row = statement.executeQuery()) {
                silent = false;
                return row.next() && row.getBoolean(1);
            }
        } catch (SQLException | RuntimeException e) {
            warn(e);
            close();
            return false;
        }
    }

    /** It is asked twice a second. */
    private void warn(Exception silence) {
        long now = System.nanoTime();
        if (!silent || now - warnedNanos >= NANOS_BETWEEN_WARNINGS) {
            LOG.warn("the database does not answer: {}", silence.getMessage());
            warnedNanos = now;
        }
        silent = true;
    }

    private Connection connected() throws SQLException {
        Connection now = connection;
        if (now == null) {
            now = access.connect(application);
            connection = now;
        }
        return now;
    }

    private boolean isConnected() {
        Connection now = connection;
        try {
            return now != null && now.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Gives the right up: this coordinator is no member any more. It can be asked for again. */
    @Override
    public synchronized void close() {
        Connection now = connection;
        connection = null;
        held = false;
        hasLocked = false;
        if (now != null) {
            try {
                now.close();
            } catch (SQLException e) {
                LOG.debug("the connection was broken", e);
            }
        }
    }
}

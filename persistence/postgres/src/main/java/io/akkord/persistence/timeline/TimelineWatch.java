package io.akkord.persistence.timeline;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows the timeline that this process has seen last, and tells those who hold state of an earlier one. */
public final class TimelineWatch {

    private static final Logger LOG = LoggerFactory.getLogger(TimelineWatch.class);

    private final TimelineTable table;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> writers = new ConcurrentHashMap<>();
    private volatile boolean isKnown;
    private volatile long current;
    private final AtomicLong changes = new AtomicLong();
    private List<String> risks = List.of();

    public TimelineWatch(String schema) {
        this.table = new TimelineTable(schema);
    }

    /** Returns the id, which is 0 before the first possible loss. It is at least as recent as every completed replay. */
    public long current() {
        return current;
    }

    /** Counts the changes since the first timeline that this process has seen. */
    public long changes() {
        return changes.get();
    }

    /** Returns the id that a write must find in the database. It is empty until the timeline has been read. */
    public OptionalLong fence() {
        return isKnown ? OptionalLong.of(current) : OptionalLong.empty();
    }

    /** Notes that the writer of a history has read it after this number of {@link #changes}. */
    public void bind(String history, long changesAtReplay) {
        writers.put(history, changesAtReplay);
    }

    public void unbind(String history, long changesAtReplay) {
        writers.remove(history, changesAtReplay);
    }

    /** Returns the number of {@link #changes} that the writer of a history knows of. */
    public long changesKnownTo(String history) {
        return writers.getOrDefault(history, changes());
    }

    /** The listener runs after each change, on any thread, and must not block. */
    public void subscribe(Runnable listener) {
        listeners.add(listener);
    }

    public void unsubscribe(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns an SQL expression by which a query reads the timeline without a further round trip. */
    public String expression() {
        return isKnown ? table.expression() : "NULL::bigint";
    }

    /** Takes the value of the {@link #expression}. Afterwards {@link #current} is at least as recent as that query. */
    public void saw(Connection connection, @Nullable Object id) throws SQLException {
        if (!Long.valueOf(current).equals(id)) {
            refresh(connection);
        }
    }

    /** It reads again under the lock, so that a late answer cannot bring an earlier timeline back. */
    public synchronized void refresh(Connection connection) throws SQLException {
        long present = table.read(connection);
        boolean hasChanged = isKnown && present != current;
        // Whoever sees the new id must also see that the former timeline is over.
        changes.addAndGet(hasChanged ? 1 : 0);
        current = present;
        if (hasChanged) {
            LOG.warn(
                    "the journal's database was restarted, restored or replaced by a standby, and may have lost its last commits; all state is read from it again");
            List.copyOf(listeners).forEach(Runnable::run);
        }
        isKnown = true;
    }

    /** Logs the {@link CommitRisks} when they change. Calls must not overlap. */
    public void warnOfRisks(Connection connection) throws SQLException {
        List<String> found = CommitRisks.of(connection);
        found.stream().filter(risk -> !risks.contains(risk)).forEach(risk -> LOG.warn("{}", risk));
        risks = found;
    }
}

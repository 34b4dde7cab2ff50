package io.akkord.jdbc;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A position in a stream of rows. It takes many rows at a time, because only that can wait for a graph. */
final class Cursor {
    private static final int BUFFERED_ROWS = 1024;

    private final Stream<List<?>> stream;
    private final Iterator<List<?>> rows;
    private final Cancellation cancellation;
    private final Deque<List<?>> buffer = new ArrayDeque<>();
    private @Nullable List<?> current;
    private @Nullable SQLException failure;
    private long count;

    Cursor(Stream<List<?>> stream, Cancellation cancellation) {
        this.stream = stream;
        this.rows = stream.iterator();
        this.cancellation = cancellation;
    }

    boolean hasNext() throws SQLException {
        cancellation.check();
        // The iterator would go on after the slice that failed.
        if (failure != null) {
            throw failure;
        }
        return !buffer.isEmpty() || cancellation.run(this::fill);
    }

    private boolean fill() throws SQLException {
        try {
            while (buffer.size() < BUFFERED_ROWS && rows.hasNext()) {
                buffer.add(rows.next());
            }
            return !buffer.isEmpty();
        } catch (RuntimeException e) {
            failure = JdbcObject.translated(e);
            throw failure;
        }
    }

    boolean next() throws SQLException {
        current = hasNext() ? buffer.remove() : null;
        count += isOnRow() ? 1 : 0;
        return isOnRow();
    }

    boolean isOnRow() {
        return current != null;
    }

    /** The number of rows up to and including the current one. */
    long count() {
        return count;
    }

    List<?> row() throws SQLException {
        if (current == null) {
            throw new SQLException(
                    "the result is not on a row; call next() first, and stop when it returns false", "24000");
        }
        return current;
    }

    /** Deletes the stored rows. */
    void close() {
        try (DriverLoader loader = new DriverLoader()) {
            stream.close();
        }
    }
}

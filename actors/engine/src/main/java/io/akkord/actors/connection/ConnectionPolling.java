package io.akkord.actors.connection;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tracks which connections are polled by threads that look for work, and whether there are such threads. Safe for use
 * by several threads.
 */
final class ConnectionPolling {

    /** To look at a line takes half a microsecond, so few lines are looked at; the others are read by threads of their own. */
    private static final int MOST_LINES = 4;

    private static final long LONG_AGO_NANOS = 1_000_000_000;

    private final List<IncomingConnection> lines = new CopyOnWriteArrayList<>();
    private volatile long lastNanos = System.nanoTime();

    /** Whether somebody has looked within so long, and goes on as far as is known. */
    boolean isActive(long nanos) {
        return System.nanoTime() - lastNanos < nanos;
    }

    /** From now on the line is looked at; false if there are enough. */
    boolean add(IncomingConnection line) {
        return lines.size() < MOST_LINES && lines.add(line);
    }

    void remove(IncomingConnection line) {
        lines.remove(line);
    }

    /** Who has looked does so no more: the lines' own threads read again, unless others look. */
    void stop() {
        if (!lines.isEmpty()) {
            lastNanos = System.nanoTime() - LONG_AGO_NANOS;
            lines.forEach(IncomingConnection::wake);
        }
    }

    /** Takes what has come, in the caller's thread. */
    void poll() {
        lastNanos = System.nanoTime();
        for (IncomingConnection line : lines) {
            line.poll();
        }
    }
}

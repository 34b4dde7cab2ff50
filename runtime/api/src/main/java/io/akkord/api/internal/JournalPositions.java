package io.akkord.api.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How far a worker has seen jobs advance. It forgets this whenever one of its registrations ends, because the next coordinator may
 * have a restored journal. Safe for use by several threads.
 */
public final class JournalPositions implements AutoCloseable {
    private final Map<String, Long> positions = new ConcurrentHashMap<>();

    public void put(String job, long position) {
        positions.put(job, position);
    }

    /** Forgets the position of a job if it is this one, and returns whether it was. */
    public boolean remove(String job, long position) {
        return positions.remove(job, position);
    }

    public void clear() {
        positions.clear();
    }

    @Override
    public void close() {
        clear();
    }
}

package io.akkord.stream.internal.client;

import io.akkord.api.internal.concurrent.Delays;
import io.akkord.stream.internal.StreamLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a worker that no task uses at the moment. Nobody tells a worker that a stream has been paused or has moved, so
 * each stream holds a lease that its tasks renew. A client is closed when all its leases are over. Safe for use by several threads.
 */
final class ClientPool implements AutoCloseable {

    /** How long a lease outlasts the pause that its stream has announced. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** For a stream with longer pauses, new clients cost less than those that its deletion would leave behind. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    private static final Duration SWEEP = Duration.ofSeconds(10);

    /** The pool's lock guards the fields. */
    static final class Lease {
        private int tasks;
        private long endNanos;
        private boolean isReleased;

        private Lease(long now) {
            this.endNanos = now;
        }

        private boolean isOver(long now) {
            return isReleased || (tasks == 0 && now - endNanos > 0);
        }
    }

    record Kept(Object purpose, AutoCloseable client, Set<Lease> leases) {
        Kept(Object purpose, AutoCloseable client) {
            this(purpose, client, new HashSet<>());
        }

        void close() {
            try {
                client.close();
            } catch (Exception e) {
                // All that counts was committed before, or has failed with an error of its own.
                StreamLog.warn("A connection of a stream did not close: "
                        + e.getClass().getName());
            }
        }
    }

    /** Holds the lease of the clients that are used for no known stream. */
    private record Unnamed(Object purpose) {}

    private final LongSupplier nanos;
    private final Map<Object, Lease> leases = new HashMap<>();
    private final Map<Object, Deque<Kept>> idle = new HashMap<>();
    private boolean isSweepDue;
    private boolean isClosed;

    ClientPool(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized Lease enter(Object holder) {
        long now = nanos.getAsLong();
        if (!leases.containsKey(holder)) {
            leases.values().removeIf(lease -> lease.isOver(now));
        }
        Lease lease = leases.computeIfAbsent(holder, any -> new Lease(now));
        lease.tasks++;
        return lease;
    }

    synchronized void leave(Lease lease, Duration pause) {
        long end = nanos.getAsLong()
                + GRACE.plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE)
                        .toNanos();
        lease.tasks--;
        lease.endNanos = end - lease.endNanos > 0 ? end : lease.endNanos;
    }

    synchronized @Nullable Kept take(Object purpose) {
        Deque<Kept> kept = idle.get(purpose);
        return kept == null ? null : kept.pollFirst();
    }

    /** Returns false if the caller has to close the client, because its stream or the worker has stopped meanwhile. */
    synchronized boolean keep(Kept client, @Nullable Lease served) {
        Lease lease = served == null ? enter(new Unnamed(client.purpose())) : served;
        if (served != null || !isHeld(client)) {
            client.leases().add(lease);
        }
        if (served == null) {
            leave(lease, Duration.ZERO);
        }
        if (isClosed || !isHeld(client)) {
            return false;
        }
        idle.computeIfAbsent(client.purpose(), any -> new ArrayDeque<>()).addFirst(client);
        scheduleSweep();
        return true;
    }

    private boolean isHeld(Kept client) {
        long now = nanos.getAsLong();
        client.leases().removeIf(lease -> lease.isOver(now));
        return !client.leases().isEmpty();
    }

    void release(String stream) {
        synchronized (this) {
            Lease lease = leases.remove(stream);
            if (lease != null) {
                lease.isReleased = true;
            }
        }
        sweep();
    }

    /** Closing may take long, so it happens without the lock. */
    void sweep() {
        removeUnheld().forEach(Kept::close);
    }

    private synchronized List<Kept> removeUnheld() {
        List<Kept> unheld = new ArrayList<>();
        idle.values().forEach(all -> all.removeIf(client -> (isClosed || !isHeld(client)) && unheld.add(client)));
        idle.values().removeIf(Deque::isEmpty);
        return unheld;
    }

    /** A worker without clients has neither a timer nor a thread. */
    private synchronized void scheduleSweep() {
        if (!isSweepDue && !idle.isEmpty()) {
            isSweepDue = true;
            Delays.executor(SWEEP.toMillis(), TimeUnit.MILLISECONDS, ClientPool::inOwnThread)
                    .execute(this::sweepAndRepeat);
        }
    }

    private void sweepAndRepeat() {
        sweep();
        synchronized (this) {
            isSweepDue = false;
            scheduleSweep();
        }
    }

    private static void inOwnThread(Runnable work) {
        Thread thread = new Thread(work, "akkord-stream-clients");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        sweep();
    }
}

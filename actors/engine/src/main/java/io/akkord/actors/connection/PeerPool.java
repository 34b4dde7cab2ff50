package io.akkord.actors.connection;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the connections that a worker opens to other workers. The least recently used one makes room for a new one, and idle ones are
 * closed. Safe for use by several threads.
 */
final class PeerPool {

    private static final int MOST_THROUGH_AKKA = 2;
    private static final int MOST_CONNECTING = 3;

    private final int capacity;
    private final Duration idleTimeout;
    private final BiConsumer<Duration, Runnable> later;
    private final Set<Peer> open = new HashSet<>();
    private final Queue<Peer> waiting = new ArrayDeque<>();
    /** Peers whose last attempt failed. They are tried one at a time, because each may take a timeout. */
    private final Queue<Peer> retries = new ArrayDeque<>();
    /** It has a lock of its own, because peers use it while they hold theirs. */
    private final Set<Peer> throughAkka = new HashSet<>();

    private volatile boolean arePortsOpen;
    private @Nullable Peer retried;
    private int connecting;
    private boolean isSweepDue;

    /** @param later runs something after a delay */
    PeerPool(int capacity, Duration idleTimeout, BiConsumer<Duration, Runnable> later) {
        this.capacity = capacity;
        this.idleTimeout = idleTimeout;
        this.later = later;
    }

    /** Connects to a peer as soon as there is room. */
    synchronized void connect(Peer peer) {
        (peer.isFailing() ? retries : waiting).add(peer);
        admit();
    }

    synchronized boolean hasBacklog() {
        return !waiting.isEmpty();
    }

    /** Another node has connected to this one, so the network does not block direct connections in general. */
    void portsAreOpen() {
        arePortsOpen = true;
    }

    /**
     * Whether frames to a peer that cannot be connected to may use Akka's remoting. Such a peer is usually dead or overloaded, and Akka's
     * attempts to reach many of them would overload this node too.
     */
    boolean mayUseAkka(Peer peer) {
        synchronized (throughAkka) {
            throughAkka.removeIf(each -> !each.isFailing());
            return !arePortsOpen
                    || throughAkka.contains(peer)
                    || (peer.isFailing() && throughAkka.size() < MOST_THROUGH_AKKA && throughAkka.add(peer));
        }
    }

    private void admit() {
        dropUncounted();
        if (retried == null && !retries.isEmpty()) {
            retried = retries.remove();
            waiting.add(retried);
        }
        while (!waiting.isEmpty() && connecting < Math.min(capacity, MOST_CONNECTING)) {
            if (open.size() + connecting >= capacity) {
                close(Collections.min(open, Comparator.comparingLong(Peer::usedNanos)));
            }
            Peer next = waiting.remove();
            connecting++;
            next.connect(() -> connected(next));
        }
    }

    private synchronized void connected(Peer peer) {
        connecting--;
        if (peer.equals(retried)) {
            retried = null;
        }
        open.add(peer);
        admit();
        sweepLater();
    }

    private void sweepLater() {
        if (!isSweepDue && !open.isEmpty()) {
            isSweepDue = true;
            later.accept(idleTimeout.dividedBy(2), this::sweep);
        }
    }

    private synchronized void sweep() {
        isSweepDue = false;
        dropUncounted();
        long now = System.nanoTime();
        for (Peer peer : List.copyOf(open)) {
            if (now - peer.usedNanos() >= idleTimeout.toNanos()) {
                close(peer);
            }
        }
        sweepLater();
    }

    private void dropUncounted() {
        open.removeIf(peer -> peer.isPermanent() || !peer.hasLine());
    }

    private void close(Peer peer) {
        open.remove(peer);
        peer.disconnect();
    }
}

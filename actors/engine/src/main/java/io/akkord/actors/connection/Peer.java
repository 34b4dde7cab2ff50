package io.akkord.actors.connection;

import io.akkord.api.internal.memory.HeapReserve;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Another node, and the outgoing connection to it if there is one. Connections are made in the background. A permanent one is made again
 * when it ends; any other is opened and closed by the {@link PeerPool}. Safe for use by several threads.
 */
final class Peer implements AutoCloseable {

    /** The pause after a failed attempt, and the age from which a connection may be doubted. */
    private static final long PAUSE_NANOS = 5_000_000_000L;

    /** Further frames are dropped, and their link sends them again. */
    private static final int MOST_WAITING = 32;

    private record Waiting(ByteBuffer frame, Runnable otherWay) {}

    private final Executor executor;
    private final OutgoingConnection.Opening opening;
    private final List<Waiting> waiting = new ArrayList<>();
    private volatile @Nullable OutgoingConnection line;
    private volatile boolean isPermanent;
    private volatile long usedNanos = System.nanoTime();
    private @Nullable InetSocketAddress server;
    private boolean connecting;
    private boolean wasRefused;
    private boolean wasReached;
    private volatile boolean hasFailed;
    private long triedNanos = System.nanoTime() - PAUSE_NANOS;
    private boolean closed;

    Peer(Executor executor, OutgoingConnection.Opening opening) {
        this.executor = executor;
        this.opening = opening;
    }

    /** Notes where the node's transfer server listens. */
    synchronized void listensAt(InetSocketAddress now) {
        if (!now.equals(server)) {
            server = now;
            wasReached = false;
            wasRefused = false;
            disconnect();
        }
        reconnect();
    }

    /** Makes the connection permanent. */
    void keepOpen() {
        isPermanent = true;
        if (!hasLine()) {
            reconnect();
        }
    }

    /** Whether the last attempt to connect has failed, and the node has not been dropped since. */
    boolean isFailing() {
        return hasFailed;
    }

    /** Whether the last attempt to connect has succeeded. */
    synchronized boolean accepts() {
        return wasReached && !hasFailed;
    }

    boolean isPermanent() {
        return isPermanent;
    }

    long usedNanos() {
        return usedNanos;
    }

    /** Hands a frame to the connection; false if there is none that takes it now. */
    boolean offer(ByteBuffer frame) {
        return offer(frame, 0);
    }

    private boolean offer(ByteBuffer frame, int mostAhead) {
        OutgoingConnection present = line;
        usedNanos = System.nanoTime();
        return present != null && present.offer(frame, mostAhead);
    }

    /**
     * Sends a frame, or keeps it until there is a connection. It goes the other way if the connection cannot be made.
     *
     * @return whether the caller must see to it that {@link #connect} is called
     */
    synchronized boolean sendOrKeep(ByteBuffer frame, Runnable otherWay) {
        if (offer(frame.duplicate(), MOST_WAITING) || hasLine()) {
            return false;
        }
        boolean begins = beginAttempt();
        if (!connecting || hasFailed) {
            otherWay.run();
        } else if (waiting.size() < MOST_WAITING) {
            waiting.add(new Waiting(frame, otherWay));
        }
        return begins;
    }

    boolean hasLine() {
        OutgoingConnection present = line;
        return present != null && !present.isClosed();
    }

    /** Whether there is no connection and none is about to be; one that the node has ended is closed. */
    synchronized boolean isGone() {
        return !isHeard() && !connecting && System.nanoTime() - triedNanos > PAUSE_NANOS;
    }

    /** Forgets the failures of a node that has left, and returns whether no connection to it is open or being made. */
    synchronized boolean retire() {
        hasFailed = false;
        return !isHeard() && !connecting;
    }

    /** Whether the node has stopped listening. Asking starts a new attempt if the connection has ended. */
    synchronized boolean refuses() {
        if (!isHeard()) {
            reconnect();
        }
        return wasReached && wasRefused;
    }

    private boolean isHeard() {
        OutgoingConnection present = line;
        return present != null && present.isHeard();
    }

    /** Nothing comes back from there: the connection may lead nowhere, though the system does not know it yet. */
    synchronized void doubt() {
        OutgoingConnection present = line;
        if (present != null && present.ageNanos() > PAUSE_NANOS) {
            disconnect();
        }
        reconnect();
    }

    /** Closes the connection. The next one may be made at once. */
    synchronized void disconnect() {
        OutgoingConnection present = line;
        line = null;
        triedNanos = System.nanoTime() - PAUSE_NANOS;
        // Unread bytes would turn the close into a reset, which discards frames that are on their way.
        if (present != null && present.isHeard()) {
            present.close();
        }
    }

    private synchronized void reconnect() {
        if (isPermanent && beginAttempt()) {
            connect(() -> {});
        }
    }

    private boolean beginAttempt() {
        if (server == null || connecting || closed || hasLine() || System.nanoTime() - triedNanos < PAUSE_NANOS) {
            return false;
        }
        connecting = true;
        return true;
    }

    /** Carries out an attempt in the background, and then runs {@code done}, whatever came of it. */
    void connect(Runnable done) {
        try {
            executor.execute(() -> {
                attempt(address());
                done.run();
            });
        } catch (RejectedExecutionException e) {
            // The actor system ends.
        }
    }

    private synchronized InetSocketAddress address() {
        return Objects.requireNonNull(server);
    }

    private void attempt(InetSocketAddress to) {
        try {
            connected(to, OutgoingConnection.connect(to, opening, executor), false);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            HeapReserve.awaitRoom();
            // Frames go through Akka; if that does not reach the node either, it says so.
            connected(to, null, e instanceof ConnectException);
        }
    }

    private synchronized void connected(InetSocketAddress to, @Nullable OutgoingConnection made, boolean refused) {
        connecting = false;
        if (!closed && to.equals(server)) {
            line = made;
            wasReached |= made != null;
            wasRefused = refused;
            hasFailed = made == null;
            triedNanos = System.nanoTime() - (hasFailed || isPermanent ? 0 : PAUSE_NANOS);
        } else if (made != null) {
            made.close();
        }
        for (Waiting each : waiting) {
            if (!offer(each.frame(), MOST_WAITING)) {
                each.otherWay().run();
            }
        }
        waiting.clear();
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }
}

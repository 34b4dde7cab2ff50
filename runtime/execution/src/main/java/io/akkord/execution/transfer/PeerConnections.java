package io.akkord.execution.transfer;

import io.akkord.api.internal.concurrent.Delays;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one client. They are opened on demand. A bounded number of idle ones is kept for a short time, and no timer
 * runs while there are none. Safe for use by several threads.
 */
final class PeerConnections implements AutoCloseable {

    static final int MOST_IDLE = 16;
    private static final long FORGOTTEN_NANOS = 600_000_000_000L;

    interface Opener {
        PeerConnection open(Socket unconnected, InetSocketAddress peer) throws IOException;
    }

    /** Sends requests and reads their responses to the end. */
    interface Exchange<T> {
        T over(PeerConnection connection) throws IOException;
    }

    /** No connection could be opened. */
    static final class NotReached extends IOException {
        private static final long serialVersionUID = 1L;

        private NotReached(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    private final Opener opener;
    private final long mostIdleNanos;
    private final Executor sweeper;

    /** When each peer could last not be reached. Fetches that were waiting by then do not try it again. */
    private final Map<InetSocketAddress, Long> notReached = new ConcurrentHashMap<>();

    /** The most recently used connection is the first. */
    private final Deque<PeerConnection> idle = new ArrayDeque<>();

    private final Set<PeerConnection> used = new HashSet<>();
    private final Map<Socket, InetSocketAddress> opening = new ConcurrentHashMap<>();
    private boolean isSweepScheduled;
    private volatile boolean closed;

    /** @param sweeper closes idle connections */
    PeerConnections(Opener opener, Duration mostIdle, Executor sweeper) {
        this.opener = opener;
        this.mostIdleNanos = mostIdle.toNanos();
        this.sweeper = sweeper;
    }

    /** @param askedNanos when the fetch began to wait */
    <T> T use(InetSocketAddress peer, long askedNanos, Exchange<T> exchange) throws IOException {
        requireReachable(peer, askedNanos);
        PeerConnection kept = takeIdle(peer);
        if (kept != null) {
            try {
                return use(kept, exchange);
            } catch (PeerConnection.EndedEarly e) {
                // The peer had closed the idle connection, or restarted: a new one decides.
                requireReachable(peer, askedNanos);
            }
        }
        return use(open(peer), exchange);
    }

    private void requireReachable(InetSocketAddress peer, long askedNanos) throws NotReached {
        Long failedAt = notReached.get(peer);
        if (closed || (failedAt != null && failedAt - askedNanos > 0)) {
            throw new NotReached("a recent connection attempt failed", null);
        }
    }

    /** Fails the exchanges with a peer that is known to be lost, so that they do not wait for their timeouts. */
    synchronized void abort(InetSocketAddress peer) {
        markNotReached(peer);
        opening.forEach((socket, to) -> {
            if (to.equals(peer)) {
                TransferServer.closeQuietly(socket);
            }
        });
        Stream.concat(idle.stream(), used.stream())
                .filter(connection -> connection.peer().equals(peer))
                .forEach(PeerConnection::close);
        idle.removeIf(connection -> connection.peer().equals(peer));
    }

    private void markNotReached(InetSocketAddress peer) {
        long now = System.nanoTime();
        notReached.values().removeIf(at -> now - at > FORGOTTEN_NANOS);
        notReached.put(peer, now);
    }

    private <T> T use(PeerConnection connection, Exchange<T> exchange) throws IOException {
        boolean isReusable = false;
        try {
            T outcome = exchange.over(connection);
            isReusable = true;
            return outcome;
        } finally {
            giveBack(connection, isReusable).ifPresent(PeerConnection::close);
        }
    }

    /** Translates an exception of {@link #use} for the caller of a fetch. */
    TransferException failure(InetSocketAddress peer, Wire.Request request, IOException e) {
        if (e instanceof ProtocolException) {
            return TransferException.of(
                    TransferException.Reason.DAMAGED, peer, request, String.valueOf(e.getMessage()), e);
        }
        String what = e instanceof NotReached ? String.valueOf(e.getMessage()) : e.toString();
        Throwable cause = e instanceof NotReached ? e.getCause() : e;
        return closed
                ? TransferException.closed()
                : TransferException.of(TransferException.Reason.UNREACHABLE, peer, request, what, cause);
    }

    private synchronized @Nullable PeerConnection takeIdle(InetSocketAddress peer) {
        for (Iterator<PeerConnection> all = idle.iterator(); all.hasNext(); ) {
            PeerConnection connection = all.next();
            if (connection.peer().equals(peer) && connection.idleNanos() < mostIdleNanos) {
                all.remove();
                used.add(connection);
                return connection;
            }
        }
        return null;
    }

    private PeerConnection open(InetSocketAddress peer) throws NotReached {
        Socket socket = new Socket();
        opening.put(socket, peer);
        try {
            PeerConnection connection = opener.open(socket, peer);
            notReached.remove(peer);
            opened(connection);
            return connection;
        } catch (IOException e) {
            markNotReached(peer);
            throw new NotReached(e.toString(), e);
        } finally {
            opening.remove(socket);
        }
    }

    private synchronized void opened(PeerConnection connection) throws IOException {
        if (closed) {
            connection.close();
            throw new IOException("the client is closed");
        }
        used.add(connection);
    }

    /** Returns the connection that has to be closed, if any. */
    private synchronized Optional<PeerConnection> giveBack(PeerConnection connection, boolean isReusable) {
        used.remove(connection);
        if (closed || !isReusable) {
            return Optional.of(connection);
        }
        connection.becomeIdle();
        idle.addFirst(connection);
        scheduleSweep();
        return idle.size() > MOST_IDLE ? Optional.of(idle.removeLast()) : Optional.empty();
    }

    private void scheduleSweep() {
        if (!isSweepScheduled && !idle.isEmpty()) {
            isSweepScheduled = true;
            Delays.executor(mostIdleNanos - idle.getLast().idleNanos(), TimeUnit.NANOSECONDS, sweeper)
                    .execute(() -> takeExpired().forEach(PeerConnection::close));
        }
    }

    private synchronized List<PeerConnection> takeExpired() {
        List<PeerConnection> expired = new ArrayList<>();
        while (!idle.isEmpty() && idle.getLast().idleNanos() >= mostIdleNanos) {
            expired.add(idle.removeLast());
        }
        isSweepScheduled = false;
        scheduleSweep();
        return expired;
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(PeerConnection::close);
        idle.clear();
        used.forEach(PeerConnection::close);
    }
}

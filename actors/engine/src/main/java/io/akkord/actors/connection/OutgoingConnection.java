package io.akkord.actors.connection;

import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection on which frames are sent. Who has a frame writes it itself and never waits: what the system does not
 * take at once is written by another thread. Safe for use by several
 * threads.
 */
final class OutgoingConnection implements AutoCloseable {

    /**
     * How the lines of a node begin.
     *
     * @param greeting what the peer reads then
     */
    record Opening(Handshake handshake, byte[] greeting) {}

    private static final int CONNECT_MILLIS = 5_000;
    private static final int STUCK_MILLIS = 10_000;

    private final SocketChannel channel;
    private final Connection connection;
    private final Executor executor;
    private final long sinceNanos = System.nanoTime();
    /** Sealed frames that another thread writes, with the one that it is writing first. */
    private final Queue<ByteBuffer> backlog = new ArrayDeque<>();

    private volatile boolean closed;

    private OutgoingConnection(SocketChannel channel, Connection connection, Executor executor) {
        this.channel = channel;
        this.connection = connection;
        this.executor = executor;
    }

    /**
     * Finds the peer's address and connects, which may take five seconds, and as long for the handshake.
     *
     * @param executor writes what has to wait
     */
    static OutgoingConnection connect(InetSocketAddress peer, Opening opening, Executor executor) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(NodeAddresses.of(peer.getHostString(), peer.getPort()), CONNECT_MILLIS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            channel.socket().setSoTimeout(CONNECT_MILLIS);
            Connection connection =
                    opening.handshake().connectToWrite(channel.socket(), peer.getHostString(), peer.getPort());
            connection.out().write(opening.greeting());
            channel.configureBlocking(false);
            return new OutgoingConnection(channel, connection, executor);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Whether the peer still listens; a line that it has ended is closed. It says nothing, but TLS may after the handshake:
     * that is dropped.
     */
    boolean isHeard() {
        try {
            ByteBuffer dropped = ByteBuffer.allocate(1024);
            int read = closed ? 0 : channel.read(dropped);
            while (read > 0) {
                read = channel.read(dropped.clear());
            }
            if (read < 0) {
                close();
            }
        } catch (IOException e) {
            close();
        }
        return !closed;
    }

    long ageNanos() {
        return System.nanoTime() - sinceNanos;
    }

    /** Takes a frame if there is room for it now. It may still be lost. */
    boolean offer(ByteBuffer frame) {
        return offer(frame, 0);
    }

    /** As above, but the frame may wait behind so many others. */
    synchronized boolean offer(ByteBuffer frame, int mostAhead) {
        if (backlog.size() > mostAhead || closed) {
            return false;
        }
        try {
            ByteBuffer sealed = connection.seal(frame);
            boolean isFirst = backlog.isEmpty();
            if (isFirst) {
                channel.write(sealed);
            }
            if (sealed.hasRemaining()) {
                // The connection may use its buffer again for the next frame.
                backlog.add(ByteBuffer.allocate(sealed.remaining()).put(sealed).flip());
                if (isFirst) {
                    finishLater(backlog.element());
                }
            }
            return true;
        } catch (IOException e) {
            close();
            return false;
        }
    }

    private void finishLater(ByteBuffer rest) {
        try {
            executor.execute(() -> finish(rest));
        } catch (RejectedExecutionException e) {
            // The actor system ends.
            close();
        }
    }

    private void finish(ByteBuffer first) {
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_WRITE);
            for (ByteBuffer rest = first; rest != null; rest = rest.hasRemaining() ? rest : next()) {
                if (selector.select(STUCK_MILLIS) == 0) {
                    throw new IOException("the peer has not read any data for " + STUCK_MILLIS + " ms");
                }
                selector.selectedKeys().clear();
                channel.write(rest);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            close();
        }
    }

    private synchronized @Nullable ByteBuffer next() {
        backlog.remove();
        return backlog.peek();
    }

    /** Frames that it has taken may be lost; links send them again. */
    @Override
    public void close() {
        closed = true;
        try {
            channel.close();
        } catch (IOException e) {
            // It is of no use any more either way.
        }
    }
}

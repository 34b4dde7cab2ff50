package io.akkord.cluster.http.server;

import io.akkord.api.internal.concurrent.Delays;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.ShutdownChannelGroupException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the bytes of each connection on to a server on loopback. The JDK's HTTPS server looks up the name of every peer before it
 * answers, and that cannot be turned off. Behind this relay its only peer is localhost, which needs no name server.
 *
 * <p>TLS still ends in that server, so its own port gives nobody more rights. One thread serves all connections.
 */
final class LoopbackRelay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackRelay.class);
    private static final int BUFFER_BYTES = 16 * 1024;

    private final AsynchronousChannelGroup group;
    private final AsynchronousServerSocketChannel listener;
    private final InetSocketAddress address;
    private final Duration writeLimit;
    private final Map<SocketAddress, InetSocketAddress> peers = new ConcurrentHashMap<>();

    /** @param writeLimit how long either side may leave bytes unread */
    LoopbackRelay(InetSocketAddress wanted, Duration writeLimit) throws IOException {
        this.writeLimit = writeLimit;
        this.group = AsynchronousChannelGroup.withFixedThreadPool(1, ExchangeThreads::daemon);
        try {
            this.listener = AsynchronousServerSocketChannel.open(group).bind(wanted);
            this.address = (InetSocketAddress) listener.getLocalAddress();
        } catch (IOException e) {
            group.shutdownNow();
            throw e;
        }
    }

    InetSocketAddress address() {
        return address;
    }

    /** Returns the real peer of a connection that the server sees as coming from the given address. */
    InetSocketAddress peerOf(InetSocketAddress seen) {
        return peers.getOrDefault(seen, seen);
    }

    /** Accepts connections until the relay is closed. After a failure, such as a lack of file descriptors, it pauses briefly. */
    void forwardTo(InetSocketAddress server) {
        if (!listener.isOpen()) {
            return;
        }
        listener.accept(
                this,
                new Then<AsynchronousSocketChannel>(
                        peer -> {
                            forwardTo(server);
                            connect(peer, server);
                        },
                        () -> Delays.executor(100, TimeUnit.MILLISECONDS, Runnable::run)
                                .execute(() -> forwardTo(server))));
    }

    private void connect(AsynchronousSocketChannel peer, InetSocketAddress server) {
        try {
            AsynchronousSocketChannel inner = AsynchronousSocketChannel.open(group);
            inner.connect(server, this, new Then<Void>(connected -> join(peer, inner), () -> closeAll(peer, inner)));
        } catch (IOException e) {
            closeAll(peer);
        }
    }

    /** The server decides when a connection is over, so its limits for slow and idle peers still apply. */
    private void join(AsynchronousSocketChannel peer, AsynchronousSocketChannel inner) throws IOException {
        peer.setOption(StandardSocketOptions.TCP_NODELAY, true);
        inner.setOption(StandardSocketOptions.TCP_NODELAY, true);
        SocketAddress seen = inner.getLocalAddress();
        InetSocketAddress real = (InetSocketAddress) peer.getRemoteAddress();
        peers.put(seen, real);
        copy(peer, inner, ByteBuffer.allocate(BUFFER_BYTES).flip(), () -> closeAll(inner::shutdownOutput));
        copy(inner, peer, ByteBuffer.allocate(BUFFER_BYTES).flip(), () -> {
            peers.remove(seen, real);
            closeAll(peer, inner);
        });
    }

    private void copy(AsynchronousSocketChannel from, AsynchronousSocketChannel to, ByteBuffer pending, Runnable end) {
        if (pending.hasRemaining()) {
            to.write(
                    pending,
                    writeLimit.toNanos(),
                    TimeUnit.NANOSECONDS,
                    this,
                    new Then<Integer>(count -> copy(from, to, pending, end), end));
            return;
        }
        Step<Integer> passOn = count -> {
            if (count < 0) {
                end.run();
            } else {
                copy(from, to, pending.flip(), end);
            }
        };
        from.read(pending.clear(), this, new Then<>(passOn, end));
    }

    private static void closeAll(Closeable... all) {
        for (Closeable each : all) {
            try {
                each.close();
            } catch (IOException e) {
                LOG.trace("a connection had ended already", e);
            }
        }
    }

    @Override
    public void close() {
        closeAll(listener, group::shutdownNow);
    }

    private interface Step<T> {
        void take(T result) throws IOException;
    }

    private record Then<T>(Step<T> next, Runnable onFailure) implements CompletionHandler<T, Object> {
        @Override
        public void completed(T result, Object attachment) {
            try {
                next.take(result);
            } catch (IOException | ShutdownChannelGroupException e) {
                onFailure.run();
            }
        }

        @Override
        public void failed(Throwable failure, Object attachment) {
            onFailure.run();
        }
    }
}

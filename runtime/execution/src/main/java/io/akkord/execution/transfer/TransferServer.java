package io.akkord.execution.transfer;

import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.execution.handshake.Handshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the results of this worker to others. Each connection begins with a handshake and has a daemon thread.
 * {@link ServerLoad} bounds the connections: a busy server makes its clients wait.
 */
public final class TransferServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TransferServer.class);
    private static final int BACKLOG = 4096;
    private static final long MOST_CLOSING_MILLIS = 5_000;
    private static final long PAUSE_AFTER_FAILURE_NANOS = 50_000_000L;

    private final ServerSocket listener;
    private final Handshake handshake;
    private final ResultSource source;
    private final ServerLoad load;
    private final Broadcasts broadcasts = new Broadcasts();
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            2,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            body -> daemon(body, "akkord-transfer-serve"));
    private final Thread acceptor = daemon(this::accept, "akkord-transfer-accept");
    private final Map<Integer, OtherProtocol> others = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private TransferServer(ServerSocket listener, Handshake handshake, ResultSource source, int mostConnections) {
        this.listener = listener;
        this.handshake = handshake;
        this.source = source;
        this.load = new ServerLoad(mostConnections);
    }

    /**
     * Listens.
     *
     * @param address where; port 0 for a free one
     * @param handshake begins each connection
     * @param mostConnections further ones wait; those of {@linkplain #speakToo another protocol} do not count
     * @throws IOException if the address cannot be used
     */
    public static TransferServer start(
            InetSocketAddress address, Handshake handshake, ResultSource source, int mostConnections)
            throws IOException {
        // Sockets of channels wait in one call of the system, also after a read with a timeout; others need three from
        // then on.
        ServerSocket listener = ServerSocketChannel.open().socket();
        listener.setReuseAddress(true);
        try {
            listener.bind(address, BACKLOG);
        } catch (IOException e) {
            listener.close();
            throw new IOException("cannot listen for transfers at " + address + ": " + e.getMessage(), e);
        }
        TransferServer server = new TransferServer(listener, handshake, source, mostConnections);
        server.acceptor.start();
        return server;
    }

    /** Speaks another protocol too, with those who begin with its magic; in place of an earlier one with that magic. */
    public void speakToo(OtherProtocol protocol) {
        others.put(protocol.magic(), protocol);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public InetAddress address() {
        return listener.getInetAddress();
    }

    /** The open connections, without those of another protocol. */
    public int connections() {
        return load.connections();
    }

    /** The bytes of all responses so far. */
    public long sentBytes() {
        return load.sentBytes();
    }

    private void accept() {
        while (!closed) {
            try {
                serve(listener.accept());
            } catch (OutOfMemoryError _) {
                HeapReserve.backOff();
            } catch (IOException | RuntimeException e) {
                if (!closed) {
                    log.warn("a transfer connection could not be accepted: {}", e.toString());
                    LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS);
                }
            }
        }
    }

    private void serve(Socket socket) throws IOException {
        ServerLoad.Seat seat = new ServerLoad.Seat(socket);
        boolean started = false;
        try {
            load.enter(seat);
            threads.execute(() -> run(seat));
            started = true;
        } finally {
            if (!started) {
                load.leave(seat);
            }
        }
    }

    private void run(ServerLoad.Seat seat) {
        try {
            new ServedConnection(seat, load, source, broadcasts).run(handshake, others);
        } finally {
            load.leave(seat);
        }
    }

    static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            log.debug("a socket did not close", e);
        }
    }

    static Thread daemon(Runnable body, String name) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Stops listening and ends all connections; the port is free when this returns. */
    @Override
    public void close() {
        closed = true;
        load.close();
        try {
            listener.close();
            // The system keeps the port for as long as a thread is in accept.
            acceptor.join(MOST_CLOSING_MILLIS);
        } catch (IOException e) {
            log.debug("the transfer listener did not close", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.shutdown();
    }
}

package io.akkord.samples.chaos.ground;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Forwards connections to another address. It can hold everything back: connections stay and new ones are taken, but not a
 * byte gets through until it goes on, and then all of them do. Safe for use by several threads.
 */
public final class Relay implements AutoCloseable {

    private static final int BUFFER = 1 << 16;

    private final InetSocketAddress target;
    private final ServerSocket listening;
    private final ExecutorService threads = Executors.newCachedThreadPool(Relay::daemon);
    /** Its ends of the connections to the target. */
    private final Set<Socket> servers = ConcurrentHashMap.newKeySet();

    private boolean held;
    private byte @Nullable [] heldEnding;

    private Relay(ServerSocket listening, InetSocketAddress target) {
        this.listening = listening;
        this.target = target;
        threads.execute(this::accept);
    }

    /**
     * Starts one on any free port.
     *
     * @param host address to listen on
     */
    static Relay start(String host, InetSocketAddress target) {
        try {
            return new Relay(new ServerSocket(0, 0, InetAddress.getByName(host)), target);
        } catch (IOException e) {
            throw new UncheckedIOException("no relay can listen on " + host + ": " + e.getMessage(), e);
        }
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "akkord-chaos-relay");
        thread.setDaemon(true);
        return thread;
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Holds everything back from now on. */
    public synchronized void hold() {
        held = true;
    }

    /** Holds everything back from the next write on that ends with these bytes; what it has before them still gets through. */
    public synchronized void holdBefore(byte[] ending) {
        heldEnding = ending.clone();
    }

    /** How many of these bytes may pass now, once any may. */
    private synchronized int passing(byte[] bytes, int length) throws IOException {
        awaitOpen();
        byte[] ending = heldEnding;
        held = ending != null
                && length >= ending.length
                && Arrays.equals(bytes, length - ending.length, length, ending, 0, ending.length);
        return ending != null && held ? length - ending.length : length;
    }

    /** Lets everything through again, also what was held back. */
    public synchronized void goOn() {
        held = false;
        heldEnding = null;
        notifyAll();
    }

    /** Lets through what comes from now on; what was held back never arrives, and its connections are broken off. */
    public void lose() {
        servers.forEach(Relay::breakOff);
        goOn();
    }

    private static void breakOff(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The ports from which connections reach the target. */
    public List<Integer> ports() {
        return servers.stream().map(Socket::getLocalPort).toList();
    }

    private synchronized void awaitOpen() throws IOException {
        try {
            while (held) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the relay was closed", e);
        }
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket client = listening.accept();
                threads.execute(() -> connect(client));
            } catch (IOException e) {
                // Closed, or the client is gone already.
            }
        }
    }

    @SuppressWarnings("try") // closing it ends both directions
    private void connect(Socket client) {
        try (client;
                Socket server = new Socket()) {
            awaitOpen();
            server.connect(target);
            servers.add(server);
            threads.execute(() -> copy(server, client));
            copy(client, server);
            servers.remove(server);
        } catch (IOException e) {
            // The one end learns of it by the end of its connection.
        }
    }

    /** The end of a connection is held back as everything else. */
    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER];
        try (from;
                to) {
            OutputStream out = to.getOutputStream();
            for (int read = read(from, buffer); read >= 0; read = read(from, buffer)) {
                int passing = passing(buffer, read);
                out.write(buffer, 0, passing);
                if (passing < read) {
                    awaitOpen();
                    out.write(buffer, passing, read - passing);
                }
            }
            awaitOpen();
        } catch (IOException e) {
            // As above.
        }
    }

    /** As its stream does; a connection that is broken off has ended. */
    private static int read(Socket from, byte[] buffer) {
        try {
            return from.getInputStream().read(buffer);
        } catch (IOException e) {
            return -1;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            listening.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.akkord.samples.drill;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands for a service that bears only so many callers, and counts them knowing nothing of Akkord. A call is a connection on loopback; the
 * kernel ends those of a process that is killed. Safe for use by several threads.
 */
public final class Turnstile implements AutoCloseable {

    private final ServerSocketChannel server = ServerSocketChannel.open();
    private final List<SocketChannel> inside = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();

    Turnstile() throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        new Thread(this::serve, "turnstile").start();
    }

    /** The body of a task: is counted, stays a while, and gives its number. */
    public static int call(int port, int millis, int number) throws IOException, InterruptedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            if (socket.getInputStream().read() < 0) {
                throw new IOException("the witness has not counted this call");
            }
            TimeUnit.MILLISECONDS.sleep(millis);
            return number;
        }
    }

    private void serve() {
        while (server.isOpen()) {
            try {
                admit(server.accept());
            } catch (IOException gone) {
                // The caller was killed, or the run is over.
            }
        }
        inside.removeIf(Turnstile::hasLeft);
    }

    private void admit(SocketChannel caller) throws IOException {
        caller.configureBlocking(false);
        inside.add(caller);
        inside.removeIf(Turnstile::hasLeft);
        most.accumulateAndGet(inside.size(), Math::max);
        calls.incrementAndGet();
        caller.write(ByteBuffer.allocate(1));
    }

    private static boolean hasLeft(SocketChannel caller) {
        try {
            if (caller.read(ByteBuffer.allocate(1)) < 0) {
                caller.close();
            }
            return !caller.isOpen();
        } catch (IOException reset) {
            return true;
        }
    }

    int port() {
        return server.socket().getLocalPort();
    }

    int calls() {
        return calls.get();
    }

    int mostAtOnce() {
        return most.get();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

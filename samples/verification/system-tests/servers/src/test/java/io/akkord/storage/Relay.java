package io.akkord.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Stands before a server on loopback, and breaks the connection in place of the answer to one request. */
final class Relay implements AutoCloseable {
    private final ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean hasCut = new AtomicBoolean();

    /** @param request a text in the first request whose answer is lost */
    Relay(int port, String request) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = door.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                AtomicBoolean doomed = new AtomicBoolean();
                pass(client, server, text -> {
                    if (text.contains(request) && hasCut.compareAndSet(false, true)) {
                        doomed.set(true);
                    }
                    return true;
                });
                pass(server, client, text -> !doomed.get());
            }
        });
    }

    int port() {
        return door.getLocalPort();
    }

    boolean hasCut() {
        return hasCut.get();
    }

    private void pass(Socket from, Socket to, Predicate<String> passes) {
        threads.submit(() -> {
            try (from;
                    to) {
                byte[] bytes = new byte[1 << 16];
                for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                    if (!passes.test(new String(bytes, 0, count, ISO_8859_1))) {
                        break;
                    }
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
            return null;
        });
    }

    @Override
    public void close() throws IOException {
        door.close();
        threads.shutdown();
    }
}

package io.akkord.cluster.postgres;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands before a server and can fall silent: connections stay, and nothing passes, as behind a machine that died. */
final class SilentRelay implements AutoCloseable {

    /** One connection with its two directions. */
    private final class Line {
        private final Socket client;
        private final Socket server;
        private volatile boolean silent;

        Line(Socket client) throws IOException {
            this.client = client;
            this.server = new Socket(InetAddress.getLoopbackAddress(), to);
            start(() -> pass(client, server));
            start(() -> pass(server, client));
        }

        private void pass(Socket from, Socket other) {
            byte[] buffer = new byte[1 << 16];
            try (from;
                    other) {
                InputStream in = from.getInputStream();
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    if (!silent) {
                        other.getOutputStream().write(buffer, 0, read);
                    }
                }
            } catch (IOException ended) {
                // One end has gone, and so goes the other.
            }
        }

        void close() throws IOException {
            client.close();
            server.close();
        }
    }

    private final ServerSocket entry = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final int to;

    SilentRelay(int to) throws IOException {
        this.to = to;
        start(this::accept);
    }

    int port() {
        return entry.getLocalPort();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                lines.add(new Line(entry.accept()));
            }
        } catch (IOException closed) {
            // That is the end.
        }
    }

    /** The connections that there are carry nothing any more; new ones do. */
    void silence() {
        lines.forEach(line -> line.silent = true);
    }

    @Override
    public void close() throws IOException {
        entry.close();
        for (Line line : lines) {
            line.close();
        }
    }
}

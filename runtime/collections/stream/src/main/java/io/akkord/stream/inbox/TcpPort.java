package io.akkord.stream.inbox;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.memory.HeapReserve;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** See {@link Inbox#listenTcp}. A connection whose lines are not all kept is reset, which its sender can tell from its end. */
final class TcpPort implements Closeable {

    private static final System.Logger LOG = System.getLogger(TcpPort.class.getName());
    private static final int BLOCK = 256 * 1024;

    private final Lines.Keeper keeper;
    private final ServerSocket server;
    private final Set<Socket> senders = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosing;

    TcpPort(Lines.Keeper keeper, int port) throws IOException {
        this.keeper = keeper;
        this.server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        new Thread(this::accept, "akkord-inbox").start();
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        try (server) {
            while (true) {
                try {
                    Socket sender = server.accept();
                    HeapReserve.retry(() -> {
                        senders.add(sender);
                        DaemonThreads.startVirtual("akkord-inbox-" + sender.getPort(), () -> serve(sender));
                    });
                } catch (OutOfMemoryError _) {
                    HeapReserve.backOff();
                }
            }
        } catch (IOException e) {
            LOG.log(
                    isClosing ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                    "The inbox has stopped listening on port " + port(),
                    e);
        }
    }

    private void serve(Socket sender) {
        try (sender) {
            sender.setSoLinger(true, 0);
            Lines lines = new Lines();
            byte[] block = new byte[BLOCK];
            InputStream in = sender.getInputStream();
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                keeper.append(lines.add(block, count));
            }
            keeper.append(lines.end());
            sender.setSoLinger(false, 0);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The inbox has lost its sender {0}: {1}",
                    sender.getRemoteSocketAddress(),
                    e.getMessage());
        } finally {
            senders.remove(sender);
        }
    }

    @Override
    public void close() throws IOException {
        isClosing = true;
        server.close();
        for (Socket sender : senders) {
            sender.close();
        }
    }
}

package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Connection;
import io.akkord.execution.handshake.Handshake;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A coordinator that answers one request for rows with "yes", and then neither reads nor writes, as if it were frozen. */
final class SilentServer implements OtherProtocol, AutoCloseable {

    /** Completes when the second request has begun to arrive. */
    final CompletableFuture<Boolean> askedAgain = new CompletableFuture<>();

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final TransferServer server;

    SilentServer(Handshake handshake) throws IOException {
        server = TransferServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                handshake,
                (graph, task) -> Optional.empty(),
                4);
        server.speakToo(this);
    }

    InetSocketAddress address() {
        return InetSocketAddress.createUnresolved("127.0.0.1", server.port());
    }

    @Override
    public int magic() {
        return RowServer.MAGIC;
    }

    @Override
    public void serve(Connection connection, DataInputStream in) throws IOException {
        in.readUnsignedByte();
        in.readUTF();
        connection.out().write(new byte[] {Wire.FOUND, 1});
        connection.out().flush();
        try {
            askedAgain.complete(in.readInt() == RowServer.MAGIC);
        } finally {
            closed.join();
        }
    }

    @Override
    public void close() {
        closed.complete(true);
        server.close();
    }
}

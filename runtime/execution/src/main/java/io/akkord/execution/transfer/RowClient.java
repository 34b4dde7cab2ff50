package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.rows.FileRows;
import io.akkord.execution.rows.RowFolders;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reaches the {@link FileRows} through the {@link RowServer} of any coordinator. Idle connections close by themselves. */
public final class RowClient implements FileRows {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(15);
    private static final Duration MOST_IDLE = Duration.ofSeconds(20);

    /** Finds the transfer ports of the coordinators that serve rows. */
    public interface Servers {

        /** Returns none if the cluster has no rows. */
        List<InetSocketAddress> find() throws IOException;

        /** Says that none of them has answered. */
        void doubt();
    }

    private interface Answer<T> {
        T from(DataInputStream in) throws IOException;
    }

    private final Servers servers;
    private final PeerConnections connections;
    private volatile @Nullable InetSocketAddress lastServer;
    private volatile boolean isUsed;

    public RowClient(Handshake handshake, Servers servers) {
        this(handshake, servers, SILENCE);
    }

    RowClient(Handshake handshake, Servers servers, Duration silence) {
        this.servers = servers;
        this.connections = new PeerConnections(
                (socket, peer) -> PeerConnection.open(socket, peer, handshake, CONNECT, silence),
                MOST_IDLE,
                sweep -> TransferServer.daemon(sweep, "akkord-rows").start());
    }

    /** Moves the open requests away from a coordinator that has left the cluster. It does not wait. */
    public void abandon(InetSocketAddress server) {
        if (server.equals(lastServer)) {
            lastServer = null;
        }
        connections.abort(server);
    }

    @Override
    public boolean isUsed() throws IOException {
        if (!isUsed
                && !servers.find().isEmpty()
                && ask(RowServer.IS_USED, "", out -> {}, DataInputStream::readBoolean)) {
            isUsed = true;
        }
        return isUsed;
    }

    @Override
    public Optional<Row> read(String file, int offset, int length) throws IOException {
        return ask(
                RowServer.READ,
                file,
                out -> {
                    out.writeInt(offset);
                    out.writeInt(length);
                },
                in -> in.readBoolean()
                        ? Optional.of(new Row(in.readInt(), in.readLong(), RowServer.readBytes(in)))
                        : Optional.empty());
    }

    @Override
    public Written write(String file, byte[] content, boolean replace, String fence) throws IOException {
        return ask(
                RowServer.WRITE,
                file,
                out -> {
                    RowServer.writeBytes(out, content);
                    out.writeBoolean(replace);
                    out.writeUTF(fence);
                },
                in -> Written.values()[in.readUnsignedByte()]);
    }

    @Override
    public void delete(String file) throws IOException {
        ask(RowServer.DELETE, file, out -> {}, DataInputStream::readBoolean);
    }

    @Override
    public RowFolders folders() {
        throw new IllegalStateException("only a coordinator lists or deletes the folders of graphs");
    }

    private <T> T ask(int kind, String file, PeerConnection.Question arguments, Answer<T> answer) throws IOException {
        return withAnyServer(connection -> {
            int status = connection.ask(out -> {
                out.writeInt(RowServer.MAGIC);
                out.writeByte(kind);
                out.writeUTF(file);
                arguments.writeTo(out);
            });
            if (status != Wire.FOUND) {
                throw new IOException(connection.in().readUTF());
            }
            return answer.from(connection.in());
        });
    }

    /** Stays with a coordinator for as long as it answers. */
    private <T> T withAnyServer(PeerConnections.Exchange<T> exchange) throws IOException {
        IOException failure = new IOException("no coordinator gives access to it");
        InetSocketAddress last = lastServer;
        if (last != null) {
            try {
                return with(last, exchange);
            } catch (IOException e) {
                failure = e;
            }
        }
        for (InetSocketAddress server : servers.find()) {
            try {
                if (!server.equals(last)) {
                    return with(server, exchange);
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        lastServer = null;
        servers.doubt();
        throw failure;
    }

    private <T> T with(InetSocketAddress server, PeerConnections.Exchange<T> exchange) throws IOException {
        try {
            T result = connections.use(server, System.nanoTime(), exchange);
            lastServer = server;
            return result;
        } catch (IOException e) {
            throw new IOException(
                    "the request to a coordinator's transfer port, " + server.getHostString() + ":" + server.getPort()
                            + ", has failed: " + e.getMessage(),
                    e);
        }
    }
}

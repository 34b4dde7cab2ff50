package io.akkord.execution.transfer;

import io.akkord.api.internal.UnicodeText;
import io.akkord.execution.handshake.Connection;
import io.akkord.execution.rows.FileRows;
import io.akkord.execution.rows.StoreDatabase;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Serves the {@link FileRows} on a coordinator's transfer port, so that other nodes need no access to the database.
 *
 * <p>A request consists of the magic, a kind, the name of a file and the other arguments of its method. A response is {@link
 * Wire#FOUND} with the method's result, or {@link Wire#FAILED} with a text. An array has its length in front of it.
 */
public record RowServer(StoreDatabase database) implements OtherProtocol {

    static final int MAGIC = 0x414B5257;
    static final int IS_USED = 1;
    static final int READ = 2;
    static final int WRITE = 3;
    static final int DELETE = 4;

    private static final int MOST_HEADER_BYTES = 1024;
    private static final int MOST_TEXT_CHARS = 1_000;

    /** Bounds the memory of the large writes of any number of workers. A permit stands for one MiB. */
    private static final Semaphore MEMORY = new Semaphore(128);

    /** A request that was read completely. It returns what writes its result. */
    private interface Call {
        PeerConnection.Question run() throws IOException;
    }

    @Override
    public int magic() {
        return MAGIC;
    }

    @Override
    public void serve(Connection connection, DataInputStream in) throws IOException {
        if (!connection.peerCertificate().map(database::isNode).orElse(true)) {
            throw new ProtocolException("only nodes may use the rows of the checkpoint store");
        }
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(connection.out()));
        do {
            answer(in, out);
        } while (in.readInt() == MAGIC);
    }

    private void answer(DataInputStream in, DataOutputStream out) throws IOException {
        int kind = in.readUnsignedByte();
        String file = in.readUTF();
        int length = kind == WRITE ? readLength(in) : 0;
        MEMORY.acquireUninterruptibly(length >> 20);
        try {
            respond(call(kind, file, readBytes(in, length), in), out);
        } finally {
            MEMORY.release(length >> 20);
        }
    }

    private static void respond(Call call, DataOutputStream out) throws IOException {
        PeerConnection.Question result;
        int status = Wire.FOUND;
        try {
            result = call.run();
        } catch (IOException e) {
            status = Wire.FAILED;
            result = to -> to.writeUTF(UnicodeText.abbreviate(String.valueOf(e.getMessage()), MOST_TEXT_CHARS, "…"));
        }
        out.writeByte(status);
        result.writeTo(out);
        out.flush();
    }

    private Call call(int kind, String file, byte[] content, DataInputStream in) throws IOException {
        return switch (kind) {
            case IS_USED ->
                () -> {
                    boolean isUsed = database.rows().isPresent();
                    return out -> out.writeBoolean(isUsed);
                };
            case READ -> reading(file, in.readInt(), in.readInt());
            case WRITE -> writing(file, in.readBoolean(), in.readUTF(), content);
            case DELETE ->
                () -> {
                    rows().delete(file);
                    return out -> out.writeBoolean(true);
                };
            default -> throw new ProtocolException("a request for rows has the unknown kind " + kind);
        };
    }

    private Call reading(String file, int offset, int length) {
        return () -> {
            Optional<FileRows.Row> row = rows().read(file, offset, length);
            return out -> {
                out.writeBoolean(row.isPresent());
                if (row.isPresent()) {
                    out.writeInt(row.get().size());
                    out.writeLong(row.get().version());
                    writeBytes(out, row.get().bytes());
                }
            };
        };
    }

    private Call writing(String file, boolean replace, String fence, byte[] content) {
        return () -> {
            FileRows.Written written = rows().write(file, content, replace, fence);
            return out -> out.writeByte(written.ordinal());
        };
    }

    private FileRows rows() throws IOException {
        return database.rows().orElseThrow(() -> new IOException("this coordinator keeps no results in a database"));
    }

    static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static byte[] readBytes(DataInputStream in) throws IOException {
        return readBytes(in, readLength(in));
    }

    private static int readLength(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > FileRows.MOST_BYTES + MOST_HEADER_BYTES) {
            throw new ProtocolException("a row cannot have " + length + " bytes");
        }
        return length;
    }

    private static byte[] readBytes(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}

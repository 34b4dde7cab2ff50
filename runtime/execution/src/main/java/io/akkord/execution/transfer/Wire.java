package io.akkord.execution.transfer;

import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What stands on a connection, all numbers big-endian. A request is magic (4 bytes), kind (1), length of the graph's
 * id (2), the id in UTF-8, and the task (4). A response is status (1), length (8), so many bytes, and their CRC32C (4); those
 * of a failure are a text. Requests follow one another; there is one response to each.
 *
 * <p>Requests for parts continue as {@link PartsWire} says, and those that may be relayed as {@link Broadcasts} says.
 * A server may answer the kinds from {@link #BATCH} on with the single byte {@link #BUSY} and close the connection.
 */
final class Wire {

    static final int MAGIC = 0x414B5452;

    static final int WHOLE = 2;
    static final int PARTS = 3;
    static final int BATCH = 4;
    static final int RELAYABLE = 5;

    /** Like {@link #WHOLE}, for the copy that a relay has. */
    static final int COPY = 6;

    static final int FOUND = 0;
    static final int MISSING = 1;
    static final int FAILED = 2;
    static final int BUSY = 3;
    static final int FROM_HOLDER = 4;
    static final int FROM_RELAY = 5;

    private static final int MOST_GRAPH_BYTES = 512;
    private static final int MOST_TEXT_BYTES = 4096;

    /** The server has asked the client to try again later. */
    static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Busy() {
            super("the server is busy", null, false, false);
        }
    }

    /** The beginning of every request. */
    record Head(int kind, String graph) {}

    /** @param parts none for the whole result */
    record Request(String graph, int task, int... parts) {}

    /** What a server answers. */
    record Response(int status, EncodedValue body) {}

    /**
     * What a client was answered.
     *
     * @param value of a result that was found
     * @param text of a failure
     */
    record Answer<T>(int status, @Nullable T value, String text, ValueCodec.Digest digest) {

        T orThrow(InetSocketAddress peer, Request request) {
            return switch (status) {
                case FOUND -> Objects.requireNonNull(value);
                case MISSING ->
                    throw TransferException.of(TransferException.Reason.MISSING, peer, request, "not there", null);
                default -> throw TransferException.of(TransferException.Reason.FAILED, peer, request, text, null);
            };
        }
    }

    private Wire() {}

    static void write(DataOutputStream out, Head head) throws IOException {
        byte[] graph = head.graph().getBytes(StandardCharsets.UTF_8);
        if (graph.length > MOST_GRAPH_BYTES) {
            throw new ProtocolException("the graph id has " + graph.length + " bytes");
        }
        out.writeInt(MAGIC);
        out.writeByte(head.kind());
        out.writeShort(graph.length);
        out.write(graph);
    }

    static void write(DataOutputStream out, Request request) throws IOException {
        write(out, new Head(request.parts().length == 0 ? WHOLE : PARTS, request.graph()));
        out.writeInt(request.task());
        if (request.parts().length > 0) {
            PartsWire.writeIndexes(out, request.parts());
        }
        out.flush();
    }

    /** The head of the next request, whose first four bytes were read already. */
    static Head readHead(int magic, DataInputStream in) throws IOException {
        if (magic != MAGIC) {
            throw new ProtocolException("a peer that does not speak this protocol");
        }
        int kind = in.readUnsignedByte();
        if (kind < WHOLE || kind > COPY) {
            throw new ProtocolException("a request of the unknown kind " + kind);
        }
        int length = in.readUnsignedShort();
        if (length > MOST_GRAPH_BYTES) {
            throw new ProtocolException("a graph id of " + length + " bytes");
        }
        return new Head(kind, new String(in.readNBytes(length), StandardCharsets.UTF_8));
    }

    /** The results that a request asks for, which follow its head. */
    static List<Request> readRequests(Head head, DataInputStream in) throws IOException {
        return switch (head.kind()) {
            case BATCH -> PartsWire.readBatch(head.graph(), in);
            case PARTS -> List.of(new Request(head.graph(), in.readInt(), PartsWire.readIndexes(in)));
            default -> List.of(new Request(head.graph(), in.readInt()));
        };
    }

    /** Reads several numbers with one call of the stream. */
    static ByteBuffer read(InputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new EOFException("the connection ended early");
        }
        return ByteBuffer.wrap(bytes);
    }

    /** Writes without flushing, and returns the digest of the body. */
    static ValueCodec.Digest write(DataOutputStream out, Response response) throws IOException {
        EncodedValue body = response.body();
        out.writeByte(response.status());
        out.writeLong(body.size());
        ValueCodec.Digest written = body.content().writeTo(out);
        if (written.size() != body.size()) {
            throw new ProtocolException("a result that was said to have " + body.size() + " bytes had " + written.size()
                    + ": it was modified; operations must not modify a value after returning it");
        }
        out.writeInt(written.crc32c());
        return written;
    }

    /** A failure as a response. */
    static Response failure(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new Response(FAILED, EncodedValue.of(Arrays.copyOf(bytes, Math.min(bytes.length, MOST_TEXT_BYTES))));
    }

    /** The response whose status was read already. What the intake throws comes out if the bytes are what was sent. */
    static <T> Answer<T> readResponse(int status, DataInputStream in, Intake<T> intake) throws IOException {
        if (status != FOUND && status != MISSING && status != FAILED) {
            throw new ProtocolException("a response of status " + status);
        }
        long length = in.readLong();
        long most = status == FOUND ? EncodedValue.MOST_BYTES : MOST_TEXT_BYTES;
        if (length < 0 || length > most) {
            throw new ProtocolException("a response of " + length + " bytes");
        }
        ResponseBody body = new ResponseBody(in, length);
        if (status != FOUND) {
            String text = new String(checked(body, in, length, Intake::bytes), StandardCharsets.UTF_8);
            return new Answer<>(status, null, text, new ValueCodec.Digest(body.checksum(), length));
        }
        T value = checked(body, in, length, intake);
        return new Answer<>(status, value, "", new ValueCodec.Digest(body.checksum(), length));
    }

    private static <T> T checked(ResponseBody body, DataInputStream in, long length, Intake<T> intake)
            throws IOException {
        T taken;
        try {
            taken = intake.take(body, length);
        } catch (RuntimeException e) {
            check(body, in, length);
            throw e;
        }
        check(body, in, length);
        return taken;
    }

    private static void check(ResponseBody body, DataInputStream in, long length) throws IOException {
        if (body.checksum() != read(in, Integer.BYTES).getInt()) {
            throw new ProtocolException("the checksum of " + length + " bytes is not the one announced");
        }
    }
}

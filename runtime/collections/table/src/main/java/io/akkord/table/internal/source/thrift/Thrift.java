package io.akkord.table.internal.source.thrift;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import shaded.parquet.org.apache.thrift.TBase;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/** Reads and writes the structures of parquet-format, whose own methods take neither every structure nor a limit on lists. */
public final class Thrift {

    private Thrift() {}

    /**
     * Fills a structure from the position of a buffer, which is moved to its end.
     *
     * @throws IllegalArgumentException if the bytes are not such a structure
     */
    @SuppressWarnings("ByteBufferBackingArray")
    public static <T extends TBase<?, ?>> T read(T empty, ByteBuffer bytes) {
        int length = bytes.remaining();
        ByteArrayInputStream in =
                new ByteArrayInputStream(bytes.array(), bytes.arrayOffset() + bytes.position(), length);
        try {
            // No text or list is longer than the bytes, whatever they claim.
            empty.read(new TCompactProtocol(new TIOStreamTransport(in), length, length));
        } catch (TException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        bytes.position(bytes.limit() - in.available());
        return empty;
    }

    /** @throws IllegalArgumentException if a required field is missing */
    public static byte[] toBytes(TBase<?, ?> structure) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            structure.write(new TCompactProtocol(new TIOStreamTransport(out)));
        } catch (TException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return out.toByteArray();
    }
}

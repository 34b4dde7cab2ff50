package io.akkord.formats.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** The values of one block. Lengths and counts are checked against the size of the block before anything is allocated. */
public final class AvroInput {

    /** Nulls and empty records take no bytes, so a damaged count of them could fill the heap. */
    private static final int MOST_EMPTY_VALUES = 1 << 20;

    private final BinaryDecoder in;
    private final int size;
    private long values;

    AvroInput(byte[] block) {
        this.in = DecoderFactory.get().binaryDecoder(block, null);
        this.size = block.length;
    }

    /** For counts, and for the numbers that need no check. */
    public BinaryDecoder decoder() {
        return in;
    }

    /** Reads a value of the type {@code int} or {@code long}. Avro's own decoder drops the bits that an {@code int} has too many. */
    public long whole(Schema schema) throws IOException {
        long value = in.readLong();
        if (value != (int) value && schema.getType() == Schema.Type.INT) {
            throw new IOException("an int has the value " + value + ", which is out of its range");
        }
        return value;
    }

    /** Reads an index, and returns the symbol of an enum or the branch of a union that it chooses. */
    public <T> T oneOf(List<T> choices) throws IOException {
        long index = in.readLong();
        if (index < 0 || index >= choices.size()) {
            throw new IOException(
                    "an enum or a union has " + choices.size() + " choices, but a value has the index " + index);
        }
        return choices.get((int) index);
    }

    void beginRecord() {
        values = 0;
    }

    /** Must be called for each element of an array and each field of a nested record. */
    public void countValue() throws IOException {
        requireRoomFor(++values);
    }

    void requireRoomFor(long count) throws EOFException {
        if (count > 4L * size + MOST_EMPTY_VALUES) {
            throw new EOFException();
        }
    }

    void requireEnd() throws IOException {
        if (!in.isEnd()) {
            throw new IOException("the block has more bytes than its records");
        }
    }

    /** Reads a value of the type {@code bytes} or {@code fixed}. */
    public byte[] binary(Schema schema) throws IOException {
        return bytes(schema.getType() == Schema.Type.FIXED ? schema.getFixedSize() : in.readLong());
    }

    public String text() throws IOException {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(bytes(in.readLong())))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException("a string is not UTF-8", e);
        }
    }

    private byte[] bytes(long length) throws IOException {
        if (length < 0 || length > size) {
            throw new EOFException();
        }
        byte[] bytes = new byte[(int) length];
        in.readFixed(bytes);
        return bytes;
    }
}

package io.akkord.persistence.chain;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What Akka persists for one event: the stored bytes, exactly. Checksums and hashes are over these bytes, so nothing on
 * the way to or from the store may touch them. The array is not copied: treat it as immutable.
 */
public final class JournalRecord {

    /** The offset of the name of the event's type in the stored bytes. */
    public static final int TYPE_AT = Envelope.TYPE_AT;

    private final byte[] bytes;

    public JournalRecord(byte[] bytes) {
        this.bytes = bytes;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** The name of its event's type, unverified; empty if the bytes are too few to have one. */
    public String type() {
        int length = bytes.length < TYPE_AT ? 0 : bytes[TYPE_AT - 1] & 0xFF;
        return length == 0 || bytes.length < TYPE_AT + length
                ? ""
                : new String(bytes, TYPE_AT, length, StandardCharsets.US_ASCII);
    }

    /** Its place in the history, if it is intact. */
    public ChainPosition place() {
        return new ChainPosition(ByteBuffer.wrap(bytes).getLong(Envelope.NUMBER_AT), Xx64.hash(bytes));
    }

    /** The place of the record that it follows; for the first one, that before all records. */
    public ChainPosition before() {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new ChainPosition(in.getLong(Envelope.NUMBER_AT) - 1, in.getLong(Envelope.PREVIOUS_AT));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JournalRecord record && Arrays.equals(bytes, record.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "JournalRecord(" + bytes.length + " bytes)";
    }
}

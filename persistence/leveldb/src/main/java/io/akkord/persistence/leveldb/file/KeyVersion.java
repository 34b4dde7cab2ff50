package io.akkord.persistence.leveldb.file;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A value that a key was given, or the deletion of the key. Versions are ordered by their keys, and those of one key from
 * the newest to the oldest. Nobody changes the arrays.
 *
 * @param tag the sequence number of the write, followed by a byte that is 1 for a value and 0 for a deletion
 */
public record KeyVersion(byte[] key, long tag, byte[] value) implements Comparable<KeyVersion> {

    static final int DELETION = 0;
    static final int VALUE = 1;
    static final byte[] NOTHING = {};

    /** Precedes all versions that are stored. */
    public static final KeyVersion FIRST = asOf(NOTHING, Long.MAX_VALUE >> 8);

    /** The place at which the versions of a key begin that are not newer than a sequence number. */
    public static KeyVersion asOf(byte[] key, long sequence) {
        return new KeyVersion(key, sequence << 8 | VALUE, NOTHING);
    }

    /** @param stored a key with its tag, as tables and manifests have it */
    static KeyVersion of(byte[] stored, byte[] value) {
        int length = stored.length - Long.BYTES;
        if (length < 0) {
            throw new IllegalArgumentException("a key of " + stored.length + " bytes has no tag");
        }
        long tag = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getLong(length);
        return new KeyVersion(Arrays.copyOf(stored, length), tag, value);
    }

    byte[] storedKey() {
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(key)
                .putLong(tag)
                .array();
    }

    KeyVersion withValue(byte[] other) {
        return new KeyVersion(key, tag, other);
    }

    public long sequence() {
        return tag >>> 8;
    }

    public boolean isDeletion() {
        return (tag & 0xFF) == DELETION;
    }

    public int compareKeyTo(byte[] other) {
        return Arrays.compareUnsigned(key, other);
    }

    @Override
    public int compareTo(KeyVersion other) {
        int byKey = compareKeyTo(other.key);
        return byKey != 0 ? byKey : Long.compare(other.tag, tag);
    }
}

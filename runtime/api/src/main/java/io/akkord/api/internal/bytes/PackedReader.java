package io.akkord.api.internal.bytes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/**
 * Reads what {@link PackedWriter} wrote. Every length is checked against the bytes that are left, so damaged or hostile
 * input ends in {@link IllegalArgumentException} and never in a large allocation.
 */
public final class PackedReader {

    private static final int HARMLESS_INDEX = 1 << 20;

    private final byte[] bytes;
    private final int end;
    private int at;

    public PackedReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public PackedReader(byte[] bytes, int from) {
        this(bytes, from, bytes.length);
    }

    /** Reads a part of the bytes. */
    public PackedReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.at = Objects.checkFromToIndex(from, to, bytes.length);
        this.end = to;
    }

    private IllegalArgumentException truncated() {
        return new IllegalArgumentException("packed data ends early, at " + end + "; read at " + at);
    }

    public int oneByte() {
        if (at >= end) {
            throw truncated();
        }
        return bytes[at++];
    }

    public long unsigned() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = oneByte();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a packed number has more than ten bytes, at " + at);
    }

    public int unsignedInt() {
        long value = unsigned();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("a packed number is out of range: " + value + ", at " + at);
        }
        return (int) value;
    }

    public long signed() {
        long value = unsigned();
        return (value >>> 1) ^ -(value & 1);
    }

    public long fixedLong() {
        if (end - at < 8) {
            throw truncated();
        }
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = value << 8 | (bytes[at++] & 0xFF);
        }
        return value;
    }

    public int fixedInt() {
        int value = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            value = value << 8 | (oneByte() & 0xFF);
        }
        return value;
    }

    public long sortableLong() {
        return fixedLong() ^ Long.MIN_VALUE;
    }

    private int length() {
        int length = unsignedInt();
        if (length > end - at) {
            throw truncated();
        }
        return length;
    }

    public int[] ints() {
        int[] values = new int[length()];
        long before = 0;
        for (int i = 0; i < values.length; i++) {
            before += signed();
            values[i] = (int) before;
        }
        return values;
    }

    /** Reads the numbers of items that this data also describes, so that a set of them needs little more memory than it. */
    public int[] indexes() {
        int[] values = ints();
        for (int value : values) {
            if (value < 0 || value >= Math.max(end, HARMLESS_INDEX)) {
                throw new IllegalArgumentException("a packed index is out of range: " + value + ", at " + at);
            }
        }
        return values;
    }

    public long[] longs() {
        long[] values = new long[length()];
        long before = 0;
        for (int i = 0; i < values.length; i++) {
            before += signed();
            values[i] = before;
        }
        return values;
    }

    public byte[] bytes() {
        return raw(length());
    }

    public byte[] sized() {
        return raw(signed());
    }

    public String sizedText() {
        return new String(sized(), StandardCharsets.UTF_8);
    }

    public byte[] rest() {
        return raw((long) end - at);
    }

    private byte[] raw(long length) {
        if (length < 0 || length > end - at) {
            throw truncated();
        }
        int from = at;
        at += (int) length;
        return Arrays.copyOfRange(bytes, from, at);
    }

    /** Goes past what {@link #bytes} would give. */
    public void skipBytes() {
        int length = length();
        at += length;
    }

    public String text() {
        int length = length();
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    public int position() {
        return at;
    }

    public boolean atEnd() {
        return at == end;
    }
}

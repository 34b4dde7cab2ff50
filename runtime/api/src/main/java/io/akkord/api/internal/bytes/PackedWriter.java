package io.akkord.api.internal.bytes;

import io.akkord.api.internal.UnicodeText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Appends numbers, arrays and strings to a growing byte array. Integers are variable-length (LEB128, zigzag for signed
 * ones); arrays of integers are written as differences, which makes ascending and constant columns one byte an entry.
 * Not safe for use by several threads.
 */
public final class PackedWriter {

    private byte[] bytes;
    private int size;

    public PackedWriter() {
        this(32);
    }

    public PackedWriter(int expectedSize) {
        bytes = new byte[expectedSize];
    }

    private void reserve(int more) {
        int needed = Math.addExact(size, more);
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(bytes.length * 2L, Integer.MAX_VALUE - 8)));
        }
    }

    /** One byte. */
    public PackedWriter oneByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
        return this;
    }

    /** An unsigned number; small ones are short. */
    public PackedWriter unsigned(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** A signed number; those near zero are short. */
    public PackedWriter signed(long value) {
        return unsigned((value << 1) ^ (value >> 63));
    }

    /** A number in eight bytes. */
    public PackedWriter fixedLong(long value) {
        reserve(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** A number in four bytes, big-endian. */
    public PackedWriter fixedInt(int value) {
        return littleEndian(Integer.reverseBytes(value), Integer.BYTES);
    }

    /** A number in eight bytes that sort as the numbers do. */
    public PackedWriter sortableLong(long value) {
        return fixedLong(value ^ Long.MIN_VALUE);
    }

    /** The lowest bytes of a number, the lowest first. */
    public PackedWriter littleEndian(long value, int width) {
        reserve(width);
        for (int i = 0; i < width; i++) {
            bytes[size++] = (byte) (value >>> (8 * i));
        }
        return this;
    }

    /** Length and differences. */
    public PackedWriter ints(int[] values) {
        unsigned(values.length);
        int before = 0;
        for (int value : values) {
            signed((long) value - before);
            before = value;
        }
        return this;
    }

    /** Length and differences. */
    public PackedWriter longs(long[] values) {
        unsigned(values.length);
        long before = 0;
        for (long value : values) {
            signed(value - before);
            before = value;
        }
        return this;
    }

    /** Length and bytes. */
    public PackedWriter bytes(byte[] values) {
        return unsigned(values.length).raw(values);
    }

    /** As {@link #bytes}, with a signed length, as the state of streams has it. */
    public PackedWriter sized(byte[] values) {
        return signed(values.length).raw(values);
    }

    /** As {@link #sized}, of UTF-8. */
    public PackedWriter sizedText(String value) {
        return sized(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Bytes without their length. */
    public PackedWriter raw(byte[] values) {
        return raw(values, 0, values.length);
    }

    public PackedWriter raw(byte[] values, int from, int length) {
        reserve(length);
        System.arraycopy(values, from, bytes, size, length);
        size += length;
        return this;
    }

    /**
     * Length and UTF-8.
     *
     * @throws IllegalArgumentException if the text has a lone surrogate, which would not be read back
     */
    public PackedWriter text(String value) {
        return bytes(UnicodeText.toUtf8("the text", value));
    }

    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }
}

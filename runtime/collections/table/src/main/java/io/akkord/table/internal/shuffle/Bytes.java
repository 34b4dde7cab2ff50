package io.akkord.table.internal.shuffle;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A growing array of bytes. It has eight spare bytes at its end, so that any short value can be copied as one word. */
final class Bytes {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private byte[] array;
    private int size;

    Bytes() {
        this(0);
    }

    Bytes(int expected) {
        this.array = new byte[expected + 64];
    }

    static long wordAt(byte[] bytes, int position) {
        return (long) WORDS.get(bytes, position);
    }

    /** Keeps the lowest 0 to 8 bytes of a word. */
    static long lowest(long word, int length) {
        return word & ~(-1L << (4 * length) << (4 * length));
    }

    void addVarint(int value) {
        int rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            addWord(rest | 0x80, 1);
        }
        addWord(rest, 1);
    }

    /** Adds the lowest 0 to 8 bytes of a word, in little-endian order. */
    void addWord(long word, int length) {
        reserve(length);
        WORDS.set(array, size, word);
        size += length;
    }

    void add(byte[] bytes, int from, int length) {
        reserve(length);
        System.arraycopy(bytes, from, array, size, length);
        size += length;
    }

    private void reserve(int length) {
        if (length > array.length - size - Long.BYTES) {
            array = Arrays.copyOf(array, Math.max(Math.addExact(size + Long.BYTES, length), size + size / 2));
        }
    }

    byte[] array() {
        return array;
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
    }

    ByteBuffer view() {
        return ByteBuffer.wrap(array, 0, size);
    }
}

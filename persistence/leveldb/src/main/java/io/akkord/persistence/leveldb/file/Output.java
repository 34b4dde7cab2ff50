package io.akkord.persistence.leveldb.file;

import java.util.Arrays;

/** Collects bytes in LevelDB's encodings. Numbers of a fixed width are little-endian. */
final class Output {

    private byte[] bytes;
    private int size;

    Output(int expectedSize) {
        bytes = new byte[expectedSize];
    }

    int size() {
        return size;
    }

    Output fixed(long number, int width) {
        reserve(width);
        for (int i = 0; i < width; i++) {
            bytes[size++] = (byte) (number >>> (8 * i));
        }
        return this;
    }

    /** The counterpart of {@link Varints#next}. */
    Output varint(long number) {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            fixed(rest | 0x80, 1);
        }
        return fixed(rest, 1);
    }

    Output withLength(byte[] more) {
        return varint(more.length).raw(more);
    }

    Output raw(byte[] more) {
        return raw(more, 0, more.length);
    }

    Output raw(byte[] more, int from, int length) {
        reserve(length);
        System.arraycopy(more, from, bytes, size, length);
        size += length;
        return this;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * bytes.length));
        }
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }
}

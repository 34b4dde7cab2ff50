package io.akkord.core.collection;

import java.util.Arrays;

/** A growing array of longs. Not safe for use by several threads. */
public final class LongList {

    private static final long[] NONE = {};

    private long[] values = NONE;
    private int size;

    public void add(long value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, Math.max(2, size * 2));
        }
        values[size++] = value;
    }

    public long get(int index) {
        return values[index];
    }

    public int size() {
        return size;
    }

    public long[] toArray() {
        return Arrays.copyOf(values, size);
    }
}

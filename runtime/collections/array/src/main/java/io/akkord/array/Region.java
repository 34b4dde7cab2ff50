package io.akkord.array;

import java.util.Arrays;

/**
 * Describes the part of an array that one chunk covers.
 *
 * @param from the index of the chunk's first element along each axis
 * @param shape the shape of the chunk
 * @param whole the shape of the entire array
 */
public record Region(long[] from, int[] shape, long[] whole) {

    /** Converts an index within the chunk to an index within the entire array, along one axis. */
    public long index(int axis, int place) {
        return from[axis] + place;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Region that
                && Arrays.equals(from, that.from)
                && Arrays.equals(shape, that.shape)
                && Arrays.equals(whole, that.whole);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(shape);
    }
}

package io.akkord.array.internal.tile;

import io.akkord.array.DType;

/**
 * A run of values, from the first places of {@code doubles} or {@code longs} on; booleans are 0 and 1, complex numbers two
 * doubles.
 */
public final class Tile {

    private static final double[] NO_DOUBLES = {};
    private static final long[] NO_LONGS = {};

    final double[] doubles;
    final long[] longs;
    /** Places that a value takes. */
    private final int width;

    Tile(DType type) {
        this.width = type == DType.COMPLEX ? 2 : 1;
        this.doubles = type.isWhole() ? NO_DOUBLES : new double[width * TileMachine.LENGTH];
        this.longs = type.isWhole() ? new long[TileMachine.LENGTH] : NO_LONGS;
    }

    /** Values with fractions, if the type has them. */
    public double[] doubles() {
        return doubles;
    }

    /** Whole values and booleans. */
    public long[] longs() {
        return longs;
    }

    /** Where a value lies. */
    public int place(int number) {
        return width * number;
    }
}

package io.akkord.array;

/** Selects how an array is extended beyond its edges, using the mode names of {@code numpy.pad}. */
public enum Boundary {
    /** Pads with a constant value. */
    CONSTANT,
    /** Repeats the edge element. */
    EDGE,
    /** Mirrors the array without repeating the edge element. */
    REFLECT,
    /** Mirrors the array including the edge element. */
    SYMMETRIC,
    /** Continues with the elements from the opposite edge. */
    WRAP;

    /** Where the element of a place beyond the ends stands. */
    long source(long place, long length) {
        return switch (this) {
            case CONSTANT -> throw new IllegalStateException("constant padding has no source index");
            case EDGE -> Math.max(0, Math.min(length - 1, place));
            case WRAP -> Math.floorMod(place, length);
            case REFLECT -> length == 1 ? 0 : folded(Math.floorMod(place, 2 * (length - 1)), 2 * (length - 1), length);
            case SYMMETRIC -> folded(Math.floorMod(place, 2 * length), 2 * length - 1, length);
        };
    }

    private static long folded(long place, long period, long length) {
        return place < length ? place : period - place;
    }
}

package io.akkord.array;

import org.jspecify.annotations.Nullable;

/**
 * Selects elements along an axis, like Python's {@code from:to:step}. Negative indices count from the end, out-of-range
 * indices are clamped, and a negative step selects in reverse.
 *
 * @param from the first index, or null to start at the first element in the step's direction
 * @param to the exclusive end index, or null to continue to the last element in the step's direction
 * @param step the nonzero distance between selected indices
 */
public record Slice(@Nullable Long from, @Nullable Long to, int step) {

    /**
     * Creates a slice.
     *
     * @throws IllegalArgumentException if the step is 0
     */
    public Slice {
        if (step == 0) {
            throw new IllegalArgumentException("slice step cannot be zero");
        }
    }

    /**
     * Describes a slice that has been resolved against an axis of known length.
     *
     * @param from the first selected index
     * @param count the number of selected elements
     * @param step the distance between selected indices
     */
    public record Range(long from, long count, int step) {}

    /** Returns a slice that selects an entire axis. */
    public static Slice all() {
        return new Slice(null, null, 1);
    }

    /** Returns the slice {@code from:to}, which excludes the index {@code to}. */
    public static Slice of(long from, long to) {
        return new Slice(from, to, 1);
    }

    /** Returns the slice {@code from:to:step}, which excludes the index {@code to}. */
    public static Slice of(long from, long to, int step) {
        return new Slice(from, to, step);
    }

    /** Returns a slice from the given index to the end of the axis. */
    public static Slice from(long from) {
        return new Slice(from, null, 1);
    }

    /** Returns a slice of all elements before the given index. */
    public static Slice to(long to) {
        return new Slice(null, to, 1);
    }

    /** Returns the slice {@code ::step}. A negative step starts at the last element. */
    public static Slice step(int step) {
        return new Slice(null, null, step);
    }

    /**
     * Parses Python slice syntax, such as {@code 1:-1}, {@code ::-2} or {@code :}.
     *
     * @throws IllegalArgumentException if the string is not a valid slice
     */
    public static Slice parse(String text) {
        String[] parts = text.strip().split(":", -1);
        try {
            if (parts.length == 2 || parts.length == 3) {
                int step = parts.length == 3 && !parts[2].isBlank() ? Integer.parseInt(parts[2].strip()) : 1;
                return new Slice(place(parts[0]), place(parts[1]), step);
            }
        } catch (NumberFormatException e) {
            throw refused(text);
        }
        throw refused(text);
    }

    private static IllegalArgumentException refused(String text) {
        return new IllegalArgumentException(
                "\"" + text + "\" is not a slice; write it as \"from:to\" or \"from:to:step\"");
    }

    private static @Nullable Long place(String text) {
        return text.isBlank() ? null : Long.valueOf(text.strip());
    }

    /** Resolves this slice against an axis of the given length. */
    public Range over(long length) {
        long first = step > 0 ? bound(from, length, 0, length, 0) : bound(from, length, -1, length - 1, length - 1);
        long end = step > 0 ? bound(to, length, 0, length, length) : bound(to, length, -1, length - 1, -1);
        long distance = step > 0 ? end - first : first - end;
        long width = Math.abs((long) step);
        return new Range(first, distance <= 0 ? 0 : (distance + width - 1) / width, step);
    }

    private static long bound(@Nullable Long place, long length, long least, long most, long missing) {
        if (place == null) {
            return missing;
        }
        return Math.max(least, Math.min(most, place < 0 ? place + length : place));
    }
}

package io.akkord.persistence.schema;

import java.time.DateTimeException;
import java.time.ZoneId;

/** Checks that columns of one event belong together; both directions use it, so a journal never holds what it refuses. */
final class Columns {

    private Columns() {}

    /** Fails unless all lengths are the same. */
    static void sameLength(String type, int... lengths) {
        for (int length : lengths) {
            if (length != lengths[0]) {
                throw new IllegalArgumentException(
                        "columns of " + type + " have lengths " + java.util.Arrays.toString(lengths));
            }
        }
    }

    /** Fails unless the parts fill the whole. */
    static void filled(String type, int[] parts, int whole) {
        long sum = 0;
        for (int part : parts) {
            if (part < 0) {
                throw new IllegalArgumentException("a length in " + type + " is negative: " + part);
            }
            sum += part;
        }
        if (sum != whole) {
            throw new IllegalArgumentException(
                    "lengths in " + type + " add up to " + sum + ", but there are " + whole + " bytes");
        }
    }

    /** The constant of that name; names are what the journal holds. */
    static <T extends Enum<T>> T constant(Class<T> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a known " + type.getSimpleName()
                            + "; a newer Akkord wrote it: use a release that is at least as new",
                    e);
        }
    }

    /** The zone of that name, which the JDK that wrote the event has known. */
    static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "the JDK of this node has no time zone \"" + name
                            + "\"; use a JDK that is at least as new as the writer's",
                    e);
        }
    }
}

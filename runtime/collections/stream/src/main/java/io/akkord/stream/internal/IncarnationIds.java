package io.akkord.stream.internal;

import io.akkord.api.internal.Surroundings;

/** Generates the ID that a stream keeps from a start or rewind until the next one. */
public final class IncarnationIds {
    private IncarnationIds() {}

    /** The IDs sort by time, and so do the files of a sink. */
    public static String next() {
        return Long.toString(Surroundings.timestamp(), Character.MAX_RADIX)
                + Surroundings.uniqueId().toString().substring(0, 4);
    }
}

package io.akkord.stream.internal;

import java.util.UUID;

/** Generates the ID that a stream keeps from a start or rewind until the next one. */
public final class IncarnationIds {
    private IncarnationIds() {}

    /** The IDs sort by time, and so do the files of a sink. */
    public static String next() {
        return Long.toString(System.currentTimeMillis(), Character.MAX_RADIX)
                + UUID.randomUUID().toString().substring(0, 4);
    }
}

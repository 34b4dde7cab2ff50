package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Counts the runs that a schedule has dropped. */
final class DroppedRuns {
    private long[] counts = new long[DropCause.values().length];
    private long lastDueMillis;

    void add(DropCause cause, long count, long lastMillis) {
        counts[cause.ordinal()] += count;
        lastDueMillis = lastMillis;
    }

    long total() {
        long sum = 0;
        for (long count : counts) {
            sum += count;
        }
        return sum;
    }

    /** Returns a part of the schedule's status, which is empty if no run was dropped. */
    String status() {
        String causes = Arrays.stream(DropCause.values())
                .filter(cause -> counts[cause.ordinal()] > 0)
                .map(cause -> counts[cause.ordinal()] + " " + cause.text())
                .collect(Collectors.joining(", "));
        return causes.isEmpty()
                ? ""
                : "; dropped runs: " + causes + " (the last one was due at " + Instant.ofEpochMilli(lastDueMillis)
                        + ")";
    }

    void writeTo(PackedWriter out) {
        out.longs(counts).signed(lastDueMillis);
    }

    void readFrom(PackedReader in) {
        counts = Arrays.copyOf(in.longs(), counts.length);
        lastDueMillis = in.signed();
    }
}

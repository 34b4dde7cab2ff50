package io.akkord.actors.statistics;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** Durations, counted by fixed bounds. Its owner guards it. */
public final class Histogram {
    private static final long[] BOUNDS_MICROS = {
        100,
        1_000,
        3_000,
        10_000,
        30_000,
        100_000,
        300_000,
        1_000_000,
        3_000_000,
        10_000_000,
        30_000_000,
        100_000_000,
        300_000_000,
        1_000_000_000
    };

    private final long[] counts = new long[BOUNDS_MICROS.length + 1];
    private long sumMicros;

    void add(long micros) {
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && micros > BOUNDS_MICROS[bucket]) {
            bucket++;
        }
        counts[bucket]++;
        sumMicros += micros;
    }

    Histogram copy() {
        Histogram copy = new Histogram();
        System.arraycopy(counts, 0, copy.counts, 0, counts.length);
        copy.sumMicros = sumMicros;
        return copy;
    }

    /** The longest duration of each bucket; the last is infinite. */
    public static double[] boundsSeconds() {
        return DoubleStream.concat(
                        Arrays.stream(BOUNDS_MICROS).mapToDouble(micros -> micros / 1e6),
                        DoubleStream.of(Double.POSITIVE_INFINITY))
                .toArray();
    }

    /** Of each bucket alone. */
    public long[] counts() {
        return counts.clone();
    }

    public double sumSeconds() {
        return sumMicros / 1e6;
    }
}

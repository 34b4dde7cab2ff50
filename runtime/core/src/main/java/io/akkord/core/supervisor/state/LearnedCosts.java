package io.akkord.core.supervisor.state;

import java.util.Arrays;

/**
 * Run times and result sizes of operations, learnt from their completions as exponentially weighted means with weight
 * 1/8. Part of the graph's state: completions are facts, so replay learns the same.
 */
public final class LearnedCosts {

    private static final int UNKNOWN = -1;

    int[] runMicros = {};
    int[] bytes = {};
    int overallMicros = UNKNOWN;
    /** Run times of all completions in this life; no part of the truth. */
    private long workMicros;

    /** Like {@link #workMicros}, these are not part of a snapshot. */
    private int[] samples = {};

    private int[] peakMicros = {};

    void grow(int operations) {
        int from = runMicros.length;
        runMicros = Arrays.copyOf(runMicros, operations);
        bytes = Arrays.copyOf(bytes, operations);
        Arrays.fill(runMicros, from, operations, UNKNOWN);
        Arrays.fill(bytes, from, operations, UNKNOWN);
    }

    /** Mean run time of each operation, -1 where it is not known; a copy. */
    public int[] runMicros() {
        return runMicros.clone();
    }

    void learn(int operation, int micros, long size) {
        runMicros[operation] = blend(runMicros[operation], micros);
        bytes[operation] = blend(bytes[operation], (int) Math.min(size, Integer.MAX_VALUE));
        overallMicros = blend(overallMicros, micros);
        workMicros += micros;
        if (operation >= samples.length) {
            samples = Arrays.copyOf(samples, runMicros.length);
            peakMicros = Arrays.copyOf(peakMicros, runMicros.length);
        }
        samples[operation]++;
        peakMicros[operation] = Math.max(micros, peakMicros[operation] - peakMicros[operation] / 16);
    }

    private static int blend(int before, int sample) {
        return before == UNKNOWN ? sample : (int) (((long) before * 7 + sample + 4) / 8);
    }

    public int runMicros(int operation, int otherwise) {
        return runMicros[operation] == UNKNOWN ? otherwise : runMicros[operation];
    }

    public int bytes(int operation, int otherwise) {
        return bytes[operation] == UNKNOWN ? otherwise : bytes[operation];
    }

    /** Work that was done since the state was made, or read from a snapshot. */
    public long workMicros() {
        return workMicros;
    }

    /** Mean over all completions, or -1 before the first. */
    public int overallMicros() {
        return overallMicros;
    }

    /** Counts the completions of an operation since the state was made. */
    public int samples(int operation) {
        return operation < samples.length ? samples[operation] : 0;
    }

    /** Returns the longest of their run times, which fades with each shorter one. */
    public int peakMicros(int operation) {
        return operation < peakMicros.length ? peakMicros[operation] : 0;
    }
}

package io.akkord.core.allocation;

import java.util.HashMap;
import java.util.Map;

/**
 * The graphs of one pool and priority. Under fair sharing, the small graphs of each weight form one party and run in the order of their
 * submission, since taking turns would make all of them finish last.
 */
final class PriorityLevel {
    /** A level gains one point for each such time in which it gets no slot. */
    private static final double AGEING_NANOS = 60e9;

    /** The small graphs together count as at most this many, which leaves a share to the others. */
    static final int MOST_SMALL_GRAPHS = 16;

    final long priority;
    final Stride.Clock clock = new Stride.Clock();
    int members;
    long servedNanos;
    private final Map<Integer, Stride> small = new HashMap<>();

    PriorityLevel(long priority) {
        this.priority = priority;
    }

    Stride smallGraphs(int weight) {
        return small.computeIfAbsent(weight, any -> new Stride(clock, weight));
    }

    double agedPriority(long nowNanos) {
        return priority + (nowNanos - servedNanos) / AGEING_NANOS;
    }
}

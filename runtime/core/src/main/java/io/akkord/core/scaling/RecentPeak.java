package io.akkord.core.scaling;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The greatest value within a sliding window of time. Only values that no later one reaches are kept, so each costs O(1). */
final class RecentPeak {
    private record Sample(long nanos, int value) {}

    private final long windowNanos;
    private final Deque<Sample> falling = new ArrayDeque<>();

    RecentPeak(Duration window) {
        this.windowNanos = window.toNanos();
    }

    /** Adds a value, and gives the peak. */
    int add(long nowNanos, int value) {
        while (!falling.isEmpty() && falling.getLast().value() <= value) {
            falling.removeLast();
        }
        falling.addLast(new Sample(nowNanos, value));
        while (nowNanos - falling.getFirst().nanos() > windowNanos) {
            falling.removeFirst();
        }
        return falling.getFirst().value();
    }
}

package io.akkord.learn.tree.internal.forest;

import io.akkord.api.StableHash;

/** Random numbers that are the same on every JDK. */
final class Draws {

    private final long seed;
    private long drawn;

    Draws(long seed) {
        this.seed = seed;
    }

    double fraction() {
        return (StableHash.draw(seed, drawn++) >>> 11) * 0x1p-53;
    }

    int below(int bound) {
        return (int) Math.multiplyHigh(StableHash.draw(seed, drawn++) >>> 1, 2L * bound);
    }

    /** Takes one step of a shuffle: moves one of the values from a place on to that place, and returns it. */
    int pick(int[] values, int place, int end) {
        int other = place + below(end - place);
        int picked = values[other];
        values[other] = values[place];
        values[place] = picked;
        return picked;
    }
}

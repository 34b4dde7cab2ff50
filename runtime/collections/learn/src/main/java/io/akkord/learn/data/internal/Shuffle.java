package io.akkord.learn.data.internal;

import io.akkord.api.StableHash;
import java.util.Objects;

/**
 * A random order of the numbers below a count that takes no memory: a Feistel network, walked until it stays below the count.
 */
public final class Shuffle {

    private static final int ROUNDS = 6;

    private final long count;
    private final long seed;
    private final int halfBits;

    public Shuffle(long count, long seed) {
        this.count = count;
        this.seed = StableHash.mix(seed);
        this.halfBits = Math.max(2, (Long.SIZE - Long.numberOfLeadingZeros(count) + 1) / 2);
    }

    /** Where a number below the count comes to stand; no two stand in one place. */
    public long place(long number) {
        long place = Objects.checkIndex(number, count);
        do {
            place = scramble(place);
        } while (place >= count);
        return place;
    }

    private long scramble(long number) {
        long mask = (1L << halfBits) - 1;
        long left = number >>> halfBits;
        long right = number & mask;
        for (int round = 0; round < ROUNDS; round++) {
            long next = left ^ (StableHash.draw(seed + round, right) & mask);
            left = right;
            right = next;
        }
        return left << halfBits | right;
    }
}

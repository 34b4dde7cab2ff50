package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;

/** Computes how a dataset is divided into shards, each of which one task holds. */
public final class DatasetShards {

    /** 190,000 rows of 20 numbers. */
    public static final long USUAL_BYTES = 32 << 20;

    private static final long LEAST_BYTES = 1 << 10;
    private static final long MOST_BYTES = 1 << 30;

    private DatasetShards() {}

    public static void check(long bytes) {
        Require.within("the size of a shard in bytes", bytes, LEAST_BYTES, MOST_BYTES);
    }

    /** Returns what the numbers take if all zeros are stored. */
    public static long denseBytes(Dataset data) {
        return data.count() * (data.layout().width() + 2) * Double.BYTES;
    }

    /** Refuses more shards than the model has parts. */
    public static void requireParts(int piles, long bytes, int parts, String partsName) {
        if (piles > parts) {
            throw new LearnException("the data fills " + piles + " shards of " + bytes + " bytes, and " + parts + " "
                    + partsName + " would see only " + parts + " of them; give at least " + piles + " " + partsName
                    + ", larger shards, or a sample");
        }
    }

    /** How many containers of this size hold so much. */
    public static long needed(long amount, long size) {
        return (amount + size - 1) / size;
    }

    /** The length of one of so many nearly equal pieces of a whole. */
    public static int piece(int whole, int pieces, int index) {
        return whole / pieces + (index < whole % pieces ? 1 : 0);
    }
}

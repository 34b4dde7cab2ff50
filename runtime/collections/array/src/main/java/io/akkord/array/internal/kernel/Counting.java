package io.akkord.array.internal.kernel;

import io.akkord.array.Block;

/** Operations that count elements. */
public final class Counting {

    private Counting() {}

    /** Elements between neighbouring edges; the last interval has its upper edge too. */
    public static Block histogram(double[] edges, Block block) {
        long[] counts = new long[edges.length - 1];
        double last = edges[edges.length - 1];
        for (int i = 0; i < block.size(); i++) {
            double value = block.element(i);
            if (value >= edges[0] && value <= last) {
                counts[Math.min(lastNotAbove(edges, value), counts.length - 1)]++;
            }
        }
        return Block.of(counts);
    }

    /** By comparison as numbers, in which -0.0 equals 0.0; of equal edges the last one. */
    private static int lastNotAbove(double[] edges, double value) {
        int found = 0;
        for (int above = edges.length; above - found > 1; ) {
            int middle = (found + above) >>> 1;
            if (edges[middle] <= value) {
                found = middle;
            } else {
                above = middle;
            }
        }
        return found;
    }

    /** How often each whole number from 0 to below the length stands in the block. */
    public static Block bins(int length, Block block) {
        long[] counts = new long[length];
        for (int i = 0; i < block.size(); i++) {
            long value = block.wholeElement(i);
            if (value < 0 || value >= length) {
                throw new IllegalArgumentException(
                        "bincount of " + value + ", but there are bins from 0 to " + (length - 1));
            }
            counts[(int) value]++;
        }
        return Block.of(counts);
    }
}

package io.akkord.learn.tree.internal.forest;

import java.util.Arrays;

/** Sorts keys stably by their upper 32 bits, without sign. It looks only at the bits in which the keys differ. */
final class RadixSort {

    private static final int FEW = 24;
    private static final int MOST_BITS = 11;

    private final int[] starts = new int[1 << MOST_BITS];
    private long[] spare = new long[0];

    static long key(int upper, int lower) {
        return (long) upper << Integer.SIZE | lower;
    }

    static int upper(long key) {
        return (int) (key >>> Integer.SIZE);
    }

    void sort(long[] keys, int count) {
        if (count <= FEW) {
            insert(keys, count);
            return;
        }
        long differing = 0;
        for (int i = 1; i < count; i++) {
            differing |= keys[i] ^ keys[0];
        }
        if (upper(differing) == 0) {
            return;
        }
        if (spare.length < count) {
            spare = new long[keys.length];
        }
        int low = Integer.SIZE + Integer.numberOfTrailingZeros(upper(differing));
        int high = Long.SIZE - Long.numberOfLeadingZeros(differing);
        int passes = (high - low - 1) / Math.min(MOST_BITS, Integer.SIZE + 1 - Integer.numberOfLeadingZeros(count)) + 1;
        int bits = (high - low - 1) / passes + 1;
        boolean isInSpare = false;
        for (int shift = low; shift < high; shift += bits) {
            distribute(isInSpare ? spare : keys, isInSpare ? keys : spare, count, shift, (1 << bits) - 1);
            isInSpare = !isInSpare;
        }
        if (isInSpare) {
            System.arraycopy(spare, 0, keys, 0, count);
        }
    }

    private void distribute(long[] from, long[] to, int count, int shift, int mask) {
        Arrays.fill(starts, 0, mask + 1, 0);
        for (int i = 0; i < count; i++) {
            starts[(int) (from[i] >>> shift) & mask]++;
        }
        for (int digit = 0, before = 0; digit <= mask; digit++) {
            int size = starts[digit];
            starts[digit] = before;
            before += size;
        }
        for (int i = 0; i < count; i++) {
            to[starts[(int) (from[i] >>> shift) & mask]++] = from[i];
        }
    }

    private static void insert(long[] keys, int count) {
        for (int i = 1; i < count; i++) {
            long key = keys[i];
            int place = i;
            for (; place > 0 && keys[place - 1] >>> Integer.SIZE > key >>> Integer.SIZE; place--) {
                keys[place] = keys[place - 1];
            }
            keys[place] = key;
        }
    }
}

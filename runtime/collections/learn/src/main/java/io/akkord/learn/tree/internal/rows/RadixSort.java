package io.akkord.learn.tree.internal.rows;

import java.util.Arrays;

/** Sorts keys stably by their upper 32 bits, without sign. It looks only at the bits in which the keys differ. */
public final class RadixSort {

    private static final int FEW = 24;
    private static final int MOST_BITS = 11;

    private final int[] starts = new int[1 << MOST_BITS];
    private long[] spare = new long[0];

    public static long key(int upper, int lower) {
        return (long) upper << Integer.SIZE | lower;
    }

    public static int upper(long key) {
        return (int) (key >>> Integer.SIZE);
    }

    /** Returns keys whose lower halves are the indices of the values in ascending order, with NaN last. */
    public long[] order(double[] values) {
        long[] keys = new long[values.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = key(upper(ordered(values[i])), i);
        }
        sort(keys, keys.length);
        // Few values that differ have the same upper half, so the lower halves are sorted run by run.
        for (int from = 0, to = 0; from < keys.length; from = to) {
            boolean differs = false;
            for (to++; to < keys.length && upper(keys[to]) == upper(keys[from]); to++) {
                differs |= values[(int) keys[to]] != values[(int) keys[from]];
            }
            if (differs) {
                orderRun(values, keys, from, to);
            }
        }
        return keys;
    }

    private void orderRun(double[] values, long[] keys, int from, int to) {
        long[] run = Arrays.copyOfRange(keys, from, to);
        for (int i = 0; i < run.length; i++) {
            run[i] = key((int) ordered(values[(int) run[i]]), (int) run[i]);
        }
        sort(run, run.length);
        System.arraycopy(run, 0, keys, from, run.length);
    }

    /** Returns bits whose order without sign is that of the numbers. */
    private static long ordered(double value) {
        long bits = Double.doubleToLongBits(value);
        return bits ^ ((bits >> (Long.SIZE - 1)) | Long.MIN_VALUE);
    }

    public void sort(long[] keys, int count) {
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

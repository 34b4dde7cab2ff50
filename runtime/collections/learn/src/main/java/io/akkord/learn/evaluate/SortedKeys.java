package io.akkord.learn.evaluate;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Keys of 0 or more in ascending order, with the places that they had. Equal keys keep their order. */
record SortedKeys(long[] keys, int[] rows) {
    private static final int MAX_DIGIT_BITS = 11;

    /** A radix sort from the lowest digit, because the JDK cannot sort one array by another without boxing. */
    static SortedKeys of(long[] keys) {
        int bits = Math.clamp(Integer.SIZE - Integer.numberOfLeadingZeros(keys.length) - 2, 4, MAX_DIGIT_BITS);
        SortedKeys from =
                new SortedKeys(keys.clone(), IntStream.range(0, keys.length).toArray());
        SortedKeys to = new SortedKeys(new long[keys.length], new int[keys.length]);
        int[] places = new int[1 << bits];
        for (int shift = 0; shift < Long.SIZE - 1; shift += bits) {
            from.dealInto(to, shift, places);
            SortedKeys spare = from;
            from = to;
            to = spare;
        }
        return from;
    }

    private void dealInto(SortedKeys other, int shift, int[] places) {
        int mask = places.length - 1;
        Arrays.fill(places, 0);
        for (long key : keys) {
            places[(int) (key >>> shift) & mask]++;
        }
        for (int digit = 0, start = 0; digit <= mask; digit++) {
            int count = places[digit];
            places[digit] = start;
            start += count;
        }
        for (int i = 0; i < keys.length; i++) {
            int place = places[(int) (keys[i] >>> shift) & mask]++;
            other.keys[place] = keys[i];
            other.rows[place] = rows[i];
        }
    }
}

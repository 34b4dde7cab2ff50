package io.akkord.learn.evaluate;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * Accumulates the weights of positive and negative rows by predicted probability.
 *
 * <p>Each distinct probability has its own bin until the bin limit is reached. Beyond the limit, all probabilities lose
 * as few low-order bits as necessary. The bins therefore do not depend on partitioning, and are finest near 0 and 1.
 *
 * @param mostBins the maximum number of bins
 * @param dropped the number of discarded bits, which is 0 for an exact histogram
 * @param keys the bin keys in order of ascending probability
 * @param positive the weight of the positive rows in each bin
 * @param negative the weight of the negative rows in each bin
 */
public record Histogram(int mostBins, int dropped, long[] keys, double[] positive, double[] negative) {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final long HALF = Double.doubleToLongBits(0.5);

    static Histogram of(int mostBins, double[] probabilities, double[] positive, double[] negative) {
        return exact(DoubleStream.of(probabilities).mapToLong(Histogram::key).toArray(), positive, negative)
                .limited(mostBins);
    }

    /** Returns the sum of many exact histograms. */
    static Histogram joined(List<Histogram> parts) {
        return exact(
                parts.stream().flatMapToLong(part -> LongStream.of(part.keys)).toArray(),
                parts.stream()
                        .flatMapToDouble(part -> DoubleStream.of(part.positive))
                        .toArray(),
                parts.stream()
                        .flatMapToDouble(part -> DoubleStream.of(part.negative))
                        .toArray());
    }

    /** @param keys may be in any order, and repeat */
    private static Histogram exact(long[] keys, double[] positive, double[] negative) {
        SortedKeys sorted = SortedKeys.of(keys);
        Bins bins = new Bins(keys.length);
        for (int i = 0; i < keys.length; i++) {
            int row = sorted.rows()[i];
            bins.add(sorted.keys()[i], positive[row], negative[row]);
        }
        return bins.toHistogram(UNLIMITED, 0);
    }

    static long key(double probability) {
        return probability <= 0.5
                ? Double.doubleToLongBits(Math.max(0, probability))
                : 2 * HALF - Double.doubleToLongBits(Math.max(0, 1 - probability));
    }

    /** Returns the bin of an exact key that has been counted here. */
    int binOf(long key) {
        return Arrays.binarySearch(keys, key >>> dropped);
    }

    /** Returns the least probability that falls into a bin. */
    double lowerBound(int bin) {
        long key = keys[bin] << dropped;
        double bound = key <= HALF ? Double.longBitsToDouble(key) : 1 - Double.longBitsToDouble(2 * HALF - key);
        return key(bound) < key ? Math.nextUp(bound) : bound;
    }

    Histogram plus(Histogram other) {
        int bits = Math.max(dropped, other.dropped);
        Bins sum = new Bins(keys.length + other.keys.length);
        int own = 0;
        int others = 0;
        while (own < keys.length || others < other.keys.length) {
            if (others == other.keys.length || (own < keys.length && keyAt(own, bits) <= other.keyAt(others, bits))) {
                addTo(sum, own++, bits);
            } else {
                other.addTo(sum, others++, bits);
            }
        }
        return sum.toHistogram(UNLIMITED, bits).limited(Math.min(mostBins, other.mostBins));
    }

    /** Two neighbors fall into one bin once they have lost the highest bit in which they differ. */
    private Histogram limited(int most) {
        if (keys.length <= most) {
            return new Histogram(most, dropped, keys, positive, negative);
        }
        int[] neighbors = new int[Long.SIZE];
        for (int bin = 1; bin < keys.length; bin++) {
            neighbors[Long.SIZE - 1 - Long.numberOfLeadingZeros(keys[bin] ^ keys[bin - 1])]++;
        }
        int count = keys.length;
        int bits = dropped;
        while (count > most) {
            count -= neighbors[bits++ - dropped];
        }
        Bins fewer = new Bins(count);
        for (int bin = 0; bin < keys.length; bin++) {
            addTo(fewer, bin, bits);
        }
        return fewer.toHistogram(most, bits);
    }

    private long keyAt(int bin, int bits) {
        return keys[bin] >>> (bits - dropped);
    }

    private void addTo(Bins bins, int bin, int bits) {
        bins.add(keyAt(bin, bits), positive[bin], negative[bin]);
    }

    /** Collects ascending keys, and joins equal ones. */
    private static final class Bins {
        private final long[] keys;
        private final double[] positive;
        private final double[] negative;
        private int count;

        Bins(int most) {
            keys = new long[most];
            positive = new double[most];
            negative = new double[most];
        }

        void add(long key, double positives, double negatives) {
            if (count == 0 || keys[count - 1] != key) {
                keys[count++] = key;
            }
            positive[count - 1] += positives;
            negative[count - 1] += negatives;
        }

        Histogram toHistogram(int mostBins, int dropped) {
            return new Histogram(
                    mostBins,
                    dropped,
                    Arrays.copyOf(keys, count),
                    Arrays.copyOf(positive, count),
                    Arrays.copyOf(negative, count));
        }
    }
}

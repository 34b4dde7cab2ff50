package io.akkord.learn.evaluate;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Accumulates the weights of positive and negative rows by predicted probability in bounded memory.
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
    private static final long HALF = Double.doubleToLongBits(0.5);

    static Histogram of(int mostBins, double[] probabilities, double[] positive, double[] negative) {
        long[] keys = DoubleStream.of(probabilities).mapToLong(Histogram::key).toArray();
        return binned(mostBins, List.of(new Histogram(mostBins, 0, keys, positive, negative)));
    }

    private static long key(double probability) {
        return probability <= 0.5
                ? Double.doubleToLongBits(Math.max(0, probability))
                : 2 * HALF - Double.doubleToLongBits(Math.max(0, 1 - probability));
    }

    /** Returns the least probability that falls into a bin. */
    double lowerBound(int bin) {
        long key = keys[bin] << dropped;
        double bound = key <= HALF ? Double.longBitsToDouble(key) : 1 - Double.longBitsToDouble(2 * HALF - key);
        return key(bound) < key ? Math.nextUp(bound) : bound;
    }

    Histogram plus(Histogram other) {
        return binned(mostBins, List.of(this, other));
    }

    /** @param parts their keys may be in any order, and repeat */
    private static Histogram binned(int mostBins, List<Histogram> parts) {
        int dropped = parts.stream().mapToInt(Histogram::dropped).max().orElseThrow();
        long[] keys = parts.stream()
                .flatMapToLong(part -> LongStream.of(part.keys).map(key -> key << part.dropped))
                .sorted()
                .toArray();
        while (distinct(keys, dropped).count() > mostBins) {
            dropped++;
        }
        long[] bins = distinct(keys, dropped).toArray();
        Histogram sum = new Histogram(mostBins, dropped, bins, new double[bins.length], new double[bins.length]);
        parts.forEach(sum::add);
        return sum;
    }

    private static LongStream distinct(long[] sorted, int dropped) {
        return IntStream.range(0, sorted.length)
                .filter(i -> i == 0 || sorted[i] >>> dropped != sorted[i - 1] >>> dropped)
                .mapToLong(i -> sorted[i] >>> dropped);
    }

    private void add(Histogram part) {
        for (int i = 0; i < part.keys.length; i++) {
            int bin = Arrays.binarySearch(keys, part.keys[i] >>> (dropped - part.dropped));
            positive[bin] += part.positive[i];
            negative[bin] += part.negative[i];
        }
    }
}

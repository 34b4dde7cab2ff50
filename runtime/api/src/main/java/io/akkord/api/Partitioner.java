package io.akkord.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each row of a shuffle to one of a fixed number of partitions. A partitioner is a pure function, so a
 * recomputed task divides its rows in the same way. The built-in partitioners are thread-safe records that can be
 * passed to tasks as arguments.
 *
 * <pre>{@code
 * Parts<List<String>> parts = Parts.split(List.of("tea", "cake"), word -> word, Partitioner.hash(4));
 * }</pre>
 *
 * @param <K> the type of the keys
 */
public interface Partitioner<K> {

    /** Returns the number of partitions, which is at least 1. Some partitions may receive no rows. */
    int partitions();

    /**
     * Returns the partition of a row, from 0 to {@code partitions() - 1}.
     *
     * @param row the unique number of the row, which only {@link #random} uses
     * @param key the key of the row, which {@link #random} ignores
     * @throws IllegalArgumentException if the type of the key is not supported
     */
    int partition(long row, @Nullable K key);

    /**
     * Returns a partitioner that uses the {@link StableHash} of the key. Rows with equal keys go to the same partition
     * in every JVM. Keys are distributed evenly, but frequent keys cause skew.
     */
    static <K> Partitioner<K> hash(int partitions) {
        return new Hash<>(partitions);
    }

    /**
     * Returns a partitioner that assigns ascending key ranges to the partitions, so sorting each partition sorts the
     * complete data. Rows with equal keys go to the same partition, and null keys go to the last partition.
     *
     * @param sample a sample of the keys, which is used to choose ranges of similar size
     */
    static <K extends Comparable<? super K>> Partitioner<K> range(KeySample<K> sample, int partitions) {
        return new Range<>(partitions, RangeBounds.of(sample.keys(), partitions));
    }

    /**
     * Returns a partitioner that distributes rows pseudorandomly by row number and seed. The partitions have similar
     * sizes regardless of the keys.
     */
    static <K> Partitioner<K> random(int partitions, long seed) {
        return new Random<>(partitions, seed);
    }

    /**
     * Implements {@link Partitioner#hash}.
     *
     * @param partitions the number of partitions
     */
    record Hash<K>(int partitions) implements Partitioner<K> {

        /** Creates a partitioner with at least one partition. */
        public Hash {
            requirePartitions(partitions);
        }

        @Override
        public int partition(long row, @Nullable K key) {
            return StableHash.spread(StableHash.of(key), partitions);
        }
    }

    /**
     * Implements {@link Partitioner#range}.
     *
     * @param partitions the number of partitions
     * @param bounds the inclusive lower bounds of the partitions, starting with the second partition
     */
    record Range<K extends Comparable<? super K>>(int partitions, List<K> bounds) implements Partitioner<K> {

        /**
         * Creates a partitioner with explicit bounds.
         *
         * @throws IllegalArgumentException unless the bounds are strictly ascending and fewer than the partitions
         */
        public Range {
            requirePartitions(partitions);
            bounds = List.copyOf(bounds);
            if (bounds.size() >= partitions) {
                throw new IllegalArgumentException("there are " + bounds.size() + " bounds for " + partitions
                        + " partitions; there must be fewer bounds than partitions");
            }
            for (int i = 1; i < bounds.size(); i++) {
                if (bounds.get(i - 1).compareTo(bounds.get(i)) >= 0) {
                    throw new IllegalArgumentException("the bounds do not ascend: " + bounds.get(i - 1) + " is before "
                            + bounds.get(i) + "; list each bound once, in ascending order");
                }
            }
        }

        @Override
        public int partition(long row, @Nullable K key) {
            if (key == null) {
                return partitions - 1;
            }
            int from = 0;
            int to = bounds.size();
            while (from < to) {
                int middle = (from + to) >>> 1;
                if (bounds.get(middle).compareTo(key) <= 0) {
                    from = middle + 1;
                } else {
                    to = middle;
                }
            }
            return from;
        }
    }

    /**
     * Implements {@link Partitioner#random}.
     *
     * @param partitions the number of partitions
     * @param seed the seed of the pseudorandom assignment
     */
    record Random<K>(int partitions, long seed) implements Partitioner<K> {

        /** Creates a partitioner with at least one partition. */
        public Random {
            requirePartitions(partitions);
        }

        @Override
        public int partition(long row, @Nullable K key) {
            return StableHash.spread(StableHash.draw(seed, row), partitions);
        }
    }

    private static void requirePartitions(int partitions) {
        if (partitions < 1) {
            throw new IllegalArgumentException("the number of partitions is " + partitions + "; it must be at least 1");
        }
    }
}

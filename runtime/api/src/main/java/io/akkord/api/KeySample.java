package io.akkord.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds an immutable, uniform sample of row keys for {@linkplain Partitioner#range range partitioning}. Each row is
 * assigned a pseudorandom number, and the sample keeps the rows with the smallest numbers (bottom-k sampling, Cohen and
 * Kaplan, PODC 2007). Merging the samples of all partitions, in any order, produces the sample of the complete data.
 *
 * @param size the maximum number of keys to keep
 * @param seed the seed of the pseudorandom numbers
 * @param draws the pseudorandom numbers of the sampled rows, in ascending unsigned order
 * @param keys the keys of the sampled rows, in the order of {@code draws}
 */
public record KeySample<K>(int size, long seed, List<Long> draws, List<K> keys) {

    private record Drawn<K>(long draw, K key) {}

    /**
     * Creates a sample from copies of the lists.
     *
     * @throws IllegalArgumentException if the size is not positive or the lists differ in length
     */
    public KeySample {
        if (size < 1) {
            throw new IllegalArgumentException("the size of the sample is " + size + "; it must be at least 1");
        }
        if (draws.size() != keys.size()) {
            throw new IllegalArgumentException("there are " + draws.size() + " draws for " + keys.size() + " keys");
        }
        draws = List.copyOf(draws);
        keys = List.copyOf(keys);
    }

    /**
     * Samples one partition of the data, ignoring rows whose key is null.
     *
     * @param keys the keys of consecutive rows
     * @param firstRow the number of the first row; samples that will be merged must not share row numbers
     * @param size the maximum number of keys to keep; 100 keys per range produce ranges whose sizes differ by about 10%
     */
    public static <K> KeySample<K> of(List<? extends @Nullable K> keys, long firstRow, int size, long seed) {
        List<Drawn<K>> drawn = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            K key = keys.get(i);
            if (key != null) {
                drawn.add(new Drawn<>(StableHash.draw(seed, firstRow + i), key));
            }
        }
        return smallest(size, seed, drawn.stream());
    }

    /**
     * Returns a sample of the combined data of this sample and the other sample.
     *
     * @throws IllegalArgumentException if the samples differ in size or seed
     */
    public KeySample<K> mergedWith(KeySample<K> other) {
        if (size != other.size || seed != other.seed) {
            throw new IllegalArgumentException(
                    "samples of size " + size + " and seed " + seed + " and of size " + other.size + " and seed "
                            + other.seed + " cannot be merged; use the same size and seed for both");
        }
        return smallest(size, seed, Stream.concat(drawn(), other.drawn()));
    }

    private Stream<Drawn<K>> drawn() {
        return LongStream.range(0, keys.size()).mapToObj(i -> new Drawn<>(draws.get((int) i), keys.get((int) i)));
    }

    private static <K> KeySample<K> smallest(int size, long seed, Stream<Drawn<K>> drawn) {
        Comparator<Drawn<K>> byDraw = (one, other) -> Long.compareUnsigned(one.draw(), other.draw());
        List<Drawn<K>> kept = drawn.sorted(byDraw).limit(size).toList();
        return new KeySample<>(
                size,
                seed,
                kept.stream().map(Drawn::draw).toList(),
                kept.stream().map(Drawn::key).toList());
    }
}

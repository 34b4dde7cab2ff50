package io.akkord.table.internal.stage;

import java.util.List;
import java.util.stream.IntStream;

/**
 * What one task reads of an exchange: some buckets of a range of writers.
 *
 * @param endWriter the number after that of the last writer
 * @param buckets ranges of the numbers of buckets
 */
public record Slice(int firstWriter, int endWriter, List<Range> buckets) {

    /** The numbers from {@code first} up to, but not including, {@code end}. */
    public record Range(int first, int end) {}

    public static Slice of(int firstWriter, int endWriter, IntStream buckets) {
        return new Slice(
                firstWriter,
                endWriter,
                buckets.mapToObj(bucket -> new Range(bucket, bucket + 1)).toList());
    }

    public IntStream bucketNumbers() {
        return buckets.stream().flatMapToInt(range -> IntStream.range(range.first(), range.end()));
    }

    public int writers() {
        return endWriter - firstWriter;
    }

    public int bucketCount() {
        return buckets.stream().mapToInt(range -> range.end() - range.first()).sum();
    }

    int pieces() {
        return writers() * bucketCount();
    }
}

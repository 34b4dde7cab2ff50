package io.akkord.table.internal.source.parquet;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.Statistics;
import org.jspecify.annotations.Nullable;

/**
 * Estimates from the footer how many bytes the values of a column chunk take without a dictionary, run lengths or
 * deltas.
 */
final class DecodedSize {

    /** By the number of the physical type, from BOOLEAN to DOUBLE. The further types are arrays of bytes. */
    private static final int[] WIDTHS = {1, 4, 8, 12, 4, 8};

    /** Keeps sums from overflowing, whatever a footer claims. */
    private static final double MOST_BYTES = 1L << 40;

    private DecodedSize() {}

    static long of(ColumnMetaData chunk, Optional<Statistics> statistics, long encodedBytes, boolean hasDictionary) {
        int type = chunk.type.getValue();
        double values = (double)
                (chunk.num_values - statistics.map(known -> known.null_count).orElse(0L));
        long stated = chunk.isSetSize_statistics() ? chunk.size_statistics.unencoded_byte_array_data_bytes : 0;
        double bytes = (double) stated;
        if (type < WIDTHS.length) {
            bytes = values * WIDTHS[type];
        } else if (stated == 0 && hasDictionary && statistics.isPresent()) {
            bytes = values * entryBytes(statistics.get(), values, encodedBytes);
        }
        return Math.max(encodedBytes, (long) Math.min(bytes, MOST_BYTES));
    }

    /** The bounds are two entries of the dictionary, but may be truncated. What the indexes leave of the chunk is all entries. */
    private static double entryBytes(Statistics statistics, double values, long encodedBytes) {
        double ofBounds = (length(statistics.min_value) + length(statistics.max_value)) / 2.0;
        long entries = statistics.distinct_count;
        // Two further bits for each value and null allow for levels and the headers of runs.
        double indexBits = (values + (double) statistics.null_count) * 2
                + values * (Long.SIZE - Long.numberOfLeadingZeros(entries));
        return entries <= 0
                ? ofBounds
                : Math.max(ofBounds, ((double) encodedBytes - indexBits / Byte.SIZE) / (double) entries);
    }

    private static int length(@Nullable ByteBuffer bound) {
        return bound == null ? 0 : bound.remaining();
    }
}

package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.thrift.Struct;
import java.util.Optional;

/**
 * Estimates from the footer how many bytes the values of a column chunk take without a dictionary, run lengths or
 * deltas. The numbers of fields and types are those of the format's {@code parquet.thrift}.
 */
final class DecodedSize {
    private static final int TYPE = 1;
    private static final int NUM_VALUES = 5;
    private static final int SIZE_STATISTICS = 16;
    private static final int UNENCODED_BYTES = 1;
    private static final int NULL_COUNT = 3;
    private static final int DISTINCT_COUNT = 4;
    private static final int MAX_VALUE = 5;
    private static final int MIN_VALUE = 6;

    /** By the number of the physical type, from BOOLEAN to DOUBLE. The further types are arrays of bytes. */
    private static final int[] WIDTHS = {1, 4, 8, 12, 4, 8};

    /** Keeps sums from overflowing, whatever a footer claims. */
    private static final double MOST_BYTES = 1L << 40;

    private DecodedSize() {}

    static long of(Struct chunk, Optional<Struct> statistics, long encodedBytes, boolean hasDictionary) {
        int type = chunk.i32(TYPE);
        double values = (double) (chunk.i64(NUM_VALUES)
                - statistics.map(known -> known.i64(NULL_COUNT)).orElse(0L));
        long stated = chunk.has(SIZE_STATISTICS) ? chunk.struct(SIZE_STATISTICS).i64(UNENCODED_BYTES) : 0;
        double bytes = (double) stated;
        if (type >= 0 && type < WIDTHS.length) {
            bytes = values * WIDTHS[type];
        } else if (stated == 0 && hasDictionary && statistics.isPresent()) {
            bytes = values * entryBytes(statistics.get(), values, encodedBytes);
        }
        return Math.max(encodedBytes, (long) Math.min(bytes, MOST_BYTES));
    }

    /** The bounds are two entries of the dictionary, but may be truncated. What the indexes leave of the chunk is all entries. */
    private static double entryBytes(Struct statistics, double values, long encodedBytes) {
        double ofBounds = (length(statistics, MIN_VALUE) + length(statistics, MAX_VALUE)) / 2.0;
        long entries = statistics.i64(DISTINCT_COUNT);
        // Two further bits for each value and null allow for levels and the headers of runs.
        double indexBits = (values + (double) statistics.i64(NULL_COUNT)) * 2
                + values * (Long.SIZE - Long.numberOfLeadingZeros(entries));
        return entries <= 0
                ? ofBounds
                : Math.max(ofBounds, ((double) encodedBytes - indexBits / Byte.SIZE) / (double) entries);
    }

    private static int length(Struct statistics, int field) {
        return statistics.has(field) ? statistics.binary(field).remaining() : 0;
    }
}

package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.thrift.Struct;
import io.akkord.table.internal.source.thrift.StructBuilder;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The values of one leaf column in one row group.
 *
 * @param metadata as the footer has it
 * @param plainBytes without compression, but still encoded
 * @param distinct how many different values its dictionary seems to have; 0 without one
 * @param min of whole numbers, which dates and most decimals are; the least long if it is unknown
 */
record ColumnChunk(Struct metadata, Range data, long plainBytes, long decodedBytes, long distinct, long min, long max) {
    private static final int FILE_OFFSET = 2;
    private static final int META_DATA = 3;

    private static final int TYPE = 1;
    private static final int CODEC = 4;
    private static final int NUM_VALUES = 5;
    private static final int TOTAL_UNCOMPRESSED_SIZE = 6;
    private static final int TOTAL_COMPRESSED_SIZE = 7;
    private static final int DATA_PAGE_OFFSET = 9;
    private static final int DICTIONARY_PAGE_OFFSET = 11;
    private static final int STATISTICS = 12;
    private static final int BLOOM_FILTER_OFFSET = 14;
    private static final int BLOOM_FILTER_LENGTH = 15;

    private static final int NULL_COUNT = 3;
    private static final int DISTINCT_COUNT = 4;
    private static final int MAX_VALUE = 5;
    private static final int MIN_VALUE = 6;

    private static final int INT32 = 1;
    private static final int INT64 = 2;
    private static final int UNCOMPRESSED = 0;
    private static final int BROTLI = 4;

    /** What a compressed entry of a dictionary takes, roughly. */
    private static final int ENTRY_BYTES = 6;

    record Range(long from, long to) {
        boolean isBefore(long offset) {
            return from >= 0 && from <= to && to <= offset;
        }
    }

    static ColumnChunk of(Struct chunk) {
        Struct meta = chunk.struct(META_DATA);
        long pages = meta.i64(DATA_PAGE_OFFSET);
        long dictionary = meta.i64(DICTIONARY_PAGE_OFFSET);
        long start = dictionary > 0 ? Math.min(dictionary, pages) : pages;
        Optional<Struct> statistics = meta.has(STATISTICS) ? Optional.of(meta.struct(STATISTICS)) : Optional.empty();
        Optional<Struct> bounds = meta.i32(TYPE) == INT32 || meta.i32(TYPE) == INT64 ? statistics : Optional.empty();
        return new ColumnChunk(
                meta,
                new Range(start, start + meta.i64(TOTAL_COMPRESSED_SIZE)),
                meta.i64(TOTAL_UNCOMPRESSED_SIZE),
                DecodedSize.of(meta, statistics, meta.i64(TOTAL_UNCOMPRESSED_SIZE), start < pages),
                statistics
                        .map(known -> known.i64(DISTINCT_COUNT))
                        .filter(count -> count > 0)
                        .orElse((pages - start) / ENTRY_BYTES),
                bounds.flatMap(known -> whole(known, MIN_VALUE)).orElse(Long.MIN_VALUE),
                bounds.flatMap(known -> whole(known, MAX_VALUE)).orElse(Long.MAX_VALUE));
    }

    /** Whether its statistics say that it holds only nulls and empty lists. */
    boolean hasNoValues() {
        return statistics()
                .filter(known -> known.has(NULL_COUNT) && !known.has(MIN_VALUE))
                .filter(known -> known.i64(NULL_COUNT) == metadata.i64(NUM_VALUES))
                .isPresent();
    }

    boolean isBrotli() {
        return metadata.i32(CODEC) == BROTLI;
    }

    Optional<Struct> statistics() {
        return metadata.has(STATISTICS) ? Optional.of(metadata.struct(STATISTICS)) : Optional.empty();
    }

    /**
     * Describes it for the footer of a {@link LocalParquet} copy, which has no Brotli, no Bloom filter and no page index.
     *
     * @param pages where it lies in the copy
     */
    StructBuilder inCopy(Range pages, boolean keepsStatistics) {
        StructBuilder copy = StructBuilder.copyOf(
                        metadata,
                        CODEC,
                        TOTAL_COMPRESSED_SIZE,
                        DATA_PAGE_OFFSET,
                        DICTIONARY_PAGE_OFFSET,
                        STATISTICS,
                        BLOOM_FILTER_OFFSET,
                        BLOOM_FILTER_LENGTH)
                .i32(CODEC, isBrotli() ? UNCOMPRESSED : metadata.i32(CODEC))
                .i64(TOTAL_COMPRESSED_SIZE, pages.to - pages.from)
                .i64(DATA_PAGE_OFFSET, pages.from);
        statistics()
                .filter(any -> keepsStatistics)
                .ifPresent(known -> copy.struct(STATISTICS, StructBuilder.copyOf(known)));
        return new StructBuilder().i64(FILE_OFFSET, 0).struct(META_DATA, copy);
    }

    private static Optional<Long> whole(Struct statistics, int field) {
        ByteBuffer value = statistics.has(field) ? statistics.binary(field) : ByteBuffer.allocate(0);
        return switch (value.remaining()) {
            case Integer.BYTES -> Optional.of((long) value.getInt());
            case Long.BYTES -> Optional.of(value.getLong());
            default -> Optional.empty();
        };
    }
}

package io.akkord.table.internal.source.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * The values of one leaf column in one row group.
 *
 * @param metadata as the footer has it
 * @param plainBytes without compression, but still encoded
 * @param distinct how many different values its dictionary seems to have; 0 without one
 * @param min of whole numbers, which dates and most decimals are; the least long if it is unknown
 */
record ColumnChunk(
        ColumnMetaData metadata, Range data, long plainBytes, long decodedBytes, long distinct, long min, long max) {

    /** What a compressed entry of a dictionary takes, roughly. */
    private static final int ENTRY_BYTES = 6;

    record Range(long from, long to) {
        boolean isBefore(long offset) {
            return from >= 0 && from <= to && to <= offset;
        }
    }

    static ColumnChunk of(@Nullable ColumnMetaData meta) {
        if (meta == null) {
            throw new IllegalArgumentException("a chunk has no metadata");
        }
        long pages = meta.data_page_offset;
        long dictionary = meta.dictionary_page_offset;
        long start = dictionary > 0 ? Math.min(dictionary, pages) : pages;
        Optional<Statistics> statistics = Optional.ofNullable(meta.statistics);
        Optional<Statistics> bounds =
                meta.type == Type.INT32 || meta.type == Type.INT64 ? statistics : Optional.empty();
        return new ColumnChunk(
                meta,
                new Range(start, start + meta.total_compressed_size),
                meta.total_uncompressed_size,
                DecodedSize.of(meta, statistics, meta.total_uncompressed_size, start < pages),
                statistics
                        .map(known -> known.distinct_count)
                        .filter(count -> count > 0)
                        .orElse((pages - start) / ENTRY_BYTES),
                bounds.flatMap(known -> whole(known.min_value)).orElse(Long.MIN_VALUE),
                bounds.flatMap(known -> whole(known.max_value)).orElse(Long.MAX_VALUE));
    }

    /** Whether its statistics say that it holds only nulls and empty lists. */
    boolean hasNoValues() {
        return statistics()
                .filter(known -> known.isSetNull_count() && !known.isSetMin_value())
                .filter(known -> known.null_count == metadata.num_values)
                .isPresent();
    }

    boolean isBrotli() {
        return metadata.codec == CompressionCodec.BROTLI;
    }

    Optional<Statistics> statistics() {
        return Optional.ofNullable(metadata.statistics);
    }

    /**
     * Describes it for the footer of a {@link LocalParquet} copy, which has no Brotli, no Bloom filter and no page index.
     *
     * @param pages where it lies in the copy
     */
    org.apache.parquet.format.ColumnChunk inCopy(Range pages, boolean keepsStatistics) {
        ColumnMetaData copy = metadata.deepCopy()
                .setCodec(isBrotli() ? CompressionCodec.UNCOMPRESSED : metadata.codec)
                .setTotal_compressed_size(pages.to - pages.from)
                .setData_page_offset(pages.from);
        copy.unsetDictionary_page_offset();
        copy.unsetBloom_filter_offset();
        copy.unsetBloom_filter_length();
        if (!keepsStatistics) {
            copy.unsetStatistics();
        }
        return new org.apache.parquet.format.ColumnChunk(0).setMeta_data(copy);
    }

    private static Optional<Long> whole(@Nullable ByteBuffer bound) {
        ByteBuffer value =
                bound == null ? ByteBuffer.allocate(0) : bound.slice().order(ByteOrder.LITTLE_ENDIAN);
        return switch (value.remaining()) {
            case Integer.BYTES -> Optional.of((long) value.getInt());
            case Long.BYTES -> Optional.of(value.getLong());
            default -> Optional.empty();
        };
    }
}

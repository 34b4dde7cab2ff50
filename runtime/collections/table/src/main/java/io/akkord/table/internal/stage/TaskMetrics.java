package io.akkord.table.internal.stage;

import java.util.List;

/**
 * What one task of a stage has done.
 *
 * @param rows how many it has written to each bucket
 * @param bytes the size of those rows as they are encoded, before compression
 */
public record TaskMetrics(long rowsRead, List<Long> rows, long bytes, long nanos) {

    public long rowsWritten() {
        return rows.stream().mapToLong(Long::longValue).sum();
    }
}

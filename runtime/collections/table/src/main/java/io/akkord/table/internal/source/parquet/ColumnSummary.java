package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.source.TableFacts;

/** What the footers say about one column of a table. */
final class ColumnSummary {

    private static final int TEXT_BYTES = 16;

    private long min = Long.MAX_VALUE;
    private long max = Long.MIN_VALUE;
    private double spans;
    private long largestDictionary;
    private long inDictionaries;
    private long rowsInDictionaries;
    private long bytes;

    void add(ColumnChunk chunk, long rows) {
        min = Math.min(min, chunk.min());
        max = Math.max(max, chunk.max());
        spans += (double) chunk.max() - (double) chunk.min();
        bytes += chunk.decodedBytes();
        // A dictionary whose entries hardly repeat says nothing about other row groups.
        if (chunk.distinct() > 0 && chunk.distinct() <= rows / 2) {
            largestDictionary = Math.max(largestDictionary, chunk.distinct());
            inDictionaries += chunk.distinct();
            rowsInDictionaries += rows;
        }
    }

    /** Row groups whose ranges do not overlap have different values; others are taken to have the same. */
    TableFacts.Statistics statistics(String type, long rows) {
        double span = (double) max - (double) min + 1;
        long counted = spans <= span ? inDictionaries : largestDictionary;
        long distinct = Math.min(2 * rowsInDictionaries > rows ? counted : rows, span < 1 ? rows : (long) span);
        return new TableFacts.Statistics(Math.max(1, Math.min(rows, distinct)), width(type, rows));
    }

    private int width(String type, long rows) {
        int stored = (int) Math.min(1 << 30, bytes / Math.max(1, rows));
        return switch (type) {
            case "BOOLEAN", "TINYINT", "SMALLINT", "INTEGER", "FLOAT", "DATE" -> Integer.BYTES;
            case "VARCHAR", "BLOB" -> TEXT_BYTES + stored;
            default -> Math.max(Long.BYTES, stored);
        };
    }
}

package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.table.query.Query;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.SqlType;
import io.akkord.table.write.BlockSink;
import java.util.List;

/**
 * Converts tables to distributed arrays. This class is separate from {@link Table} because it requires the optional
 * dependency {@code akkord-array}.
 */
public final class TableArrays {
    private TableArrays() {}

    /**
     * Returns a matrix of all rows and columns of a table, with one chunk per partition.
     *
     * <p>The query runs immediately to count the rows, and again when the array is computed, so
     * {@linkplain Table#cache cache} an expensive table first. Computing the array fails if a value is NULL or does not
     * fit the element type.
     *
     * @throws TableException if a column is incompatible with the element type, or the element type is complex
     */
    public static Chunked matrix(Table table, DType type) {
        return table.asJob(attempt -> counted(attempt, type));
    }

    private static Chunked counted(Table table, DType type) {
        Query query = table.tasks().query();
        for (Column column : query.columns()) {
            boolean fits = type == DType.BOOLEAN
                    ? column.type().equals("BOOLEAN")
                    : SqlType.parse(column.type()).isNumber();
            if (!fits || type == DType.COMPLEX) {
                throw new TableException(
                        "the column " + column + " cannot be part of an array of " + type + "; drop or cast it");
            }
        }
        List<Integer> rows = List.copyOf(table.runner.compute(Task.gather(query.partitions(new BlockSink.Count()))));
        Chunks chunks = Chunks.of(
                rows.stream().mapToInt(Integer::intValue).toArray(),
                new int[] {query.columns().size()});
        return Create.fromTasks(chunks, type, query.partitions(new BlockSink(type, rows)));
    }
}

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

/** Makes arrays of tables. Apart from {@link Table}, as only who uses it needs the dependency {@code akkord-array}. */
public final class TableArrays {
    private TableArrays() {}

    /**
     * The matrix of all rows and columns, with a chunk for each partition. The rows are counted now, and computed again with the array:
     * {@link Table#cache} a table that is costly. NULL, and a number that the type does not hold, fail that computation.
     */
    public static Chunked matrix(Table table, DType type) {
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

package io.akkord.table.internal.write;

import io.akkord.array.Block;
import io.akkord.array.DType;
import io.akkord.table.internal.convert.ArrayRows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Array;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Makes a chunk of a matrix of each partition.
 *
 * @param rows of each partition, as {@link Count} gave them
 */
public record BlockSink(DType type, List<Integer> rows) implements Sink<Block> {
    private static final int MOST_ELEMENTS = 1 << 27;

    /** Gives the number of rows. */
    public record Count() implements Sink<Integer> {
        @Override
        public Integer take(Workspace workspace, String select, List<Column> columns, int partition)
                throws SQLException {
            long rows = Long.parseLong(workspace.text("SELECT count(*) FROM (" + select + ")"));
            if (rows * ArrayRows.width(columns) > MOST_ELEMENTS) {
                throw new TableException("a partition has " + rows
                        + " rows, too many for a chunk; pass a smaller size to Tables.withPartitionBytes");
            }
            return (int) rows;
        }
    }

    @Override
    public Block take(Workspace workspace, String select, List<Column> columns, int partition) throws SQLException {
        int expected = rows.get(partition);
        int width = ArrayRows.width(columns);
        int[] lengths = columns.stream().mapToInt(ArrayRows::length).toArray();
        Object elements = type.allocate(expected * width);
        ToJava values = new ToJava();
        AtomicInteger next = new AtomicInteger();
        workspace.query(select, row -> {
            int index = next.getAndIncrement();
            int at = index * width;
            for (int i = 0; i < lengths.length && index < expected; i++) {
                Object cell = row.getObject(i + 1);
                Object[] vector = cell instanceof java.sql.Array list ? (Object[]) list.getArray() : null;
                for (int j = 0; j < lengths[i]; j++) {
                    Object value = vector == null ? cell : vector[j];
                    Array.set(
                            elements,
                            at++,
                            values.convert(
                                    value == null && type.isFloating() ? (Object) Double.NaN : value,
                                    elements.getClass().getComponentType(),
                                    columns.get(i).name()));
                }
            }
            return true;
        });
        if (next.get() != expected) {
            throw new TableException("a partition had " + expected + " rows, and now has " + next
                    + "; cache() the table before making an array of it");
        }
        return Block.of(elements, expected, width);
    }
}

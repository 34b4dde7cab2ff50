package io.akkord.table.internal.convert;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.value.FromEngine;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.value.NamedValues;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The columns that some rows, maps, records or single values have, and the number of these.
 *
 * @param row a struct of the columns, in the order of their first appearance
 */
public record InferredRows(SqlType row, long count) {
    private static final int FAN_IN = 16;

    /** Whether a record class leaves the type of a column to its values, as a row or a generic pair does. */
    public static boolean needsValues(Class<?> type) {
        return type.getTypeParameters().length > 0 || NamedValues.class.isAssignableFrom(type);
    }

    public static InferredRows of(List<?> rows) {
        return new InferredRows(ValueTypes.ofRows(rows), rows.size());
    }

    /** Returns a task that looks at all rows of some partitions. */
    public static <T> Task<InferredRows> ofPartitions(List<Task<List<T>>> partitions) {
        List<Task<InferredRows>> each = partitions.stream()
                .map(partition -> partition.<InferredRows>map(InferredRows::of))
                .toList();
        return each.isEmpty() ? Task.literal(of(List.of())) : Task.reduce(each, FAN_IN, InferredRows::plus);
    }

    public InferredRows plus(InferredRows other) {
        return new InferredRows(ValueTypes.mergedRows(row, other.row), count + other.count);
    }

    /** Returns the columns, if a table can have them. */
    public List<Column> checkedColumns() {
        List<Column> columns = IntStream.range(0, row.names().size())
                .mapToObj(i -> new Column(
                        row.names().get(i), ValueTypes.settled(row.child(i)).toString()))
                .toList();
        if (columns.isEmpty()) {
            throw new TableException("columns cannot be inferred without any value; use records and pass their class:"
                    + " of(records, Sale.class)");
        }
        Names.requireDistinct(Names.of(columns));
        return columns;
    }

    /** Returns the cells of each row, in the order of the columns. */
    public static List<?> cells(List<Column> columns, List<?> rows) {
        SqlType type = struct(columns);
        Conformed conformed = new Conformed();
        return rows.stream().map(row -> conformed.row(row, type)).toList();
    }

    /** The operation that makes a partition of a bag one of a table. */
    public static Partition stored(List<Column> columns, List<?> rows) throws SQLException, IOException {
        return GivenRows.stored(columns, cells(columns, rows));
    }

    public static SqlType struct(List<Column> columns) {
        return SqlType.nested(SqlType.Kind.STRUCT, Names.of(columns), FromEngine.types(columns));
    }
}

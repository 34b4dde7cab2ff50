package io.akkord.table.internal.convert;

import io.akkord.array.Block;
import io.akkord.array.DType;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Relates the columns of a table to the chunks of a matrix that hold whole rows. */
public final class ArrayRows {
    private ArrayRows() {}

    public static String columnType(DType type) {
        return switch (type) {
            case BOOLEAN -> "BOOLEAN";
            case INT -> "INTEGER";
            case LONG -> "BIGINT";
            case FLOAT -> "FLOAT";
            case DOUBLE -> "DOUBLE";
            case COMPLEX ->
                throw new TableException("no column holds complex numbers; convert the real and the imaginary parts");
        };
    }

    /** Returns the number of elements in a row. Lists must have a fixed length. */
    public static int width(List<Column> columns) {
        return columns.stream().mapToInt(ArrayRows::length).sum();
    }

    public static int length(Column column) {
        String type = column.type();
        return type.endsWith("]") ? Integer.parseInt(type, type.lastIndexOf('[') + 1, type.length() - 1, 10) : 1;
    }

    /** Stores the rows of a chunk, with NULL for NaN. */
    public static Partition stored(List<Column> columns, Block chunk) throws SQLException, IOException {
        return store(columns, chunk, true);
    }

    /** Like {@link #stored}, but NaN stays NaN. Converted graphs name it. */
    public static Partition storedWithNaN(List<Column> columns, Block chunk) throws SQLException, IOException {
        return store(columns, chunk, false);
    }

    private static Partition store(List<Column> columns, Block chunk, boolean isNaNMissing)
            throws SQLException, IOException {
        int width = columns.size();
        boolean isFloating = chunk.dtype().isFloating();
        try (Workspace workspace = Workspace.open();
                StagedRows rows = new StagedRows(
                        workspace,
                        columns,
                        Collections.nCopies(width, isFloating ? Encoding.DOUBLE : Encoding.LONG),
                        IntStream.range(0, width).boxed().collect(Collectors.toSet()))) {
            List<ColumnBuffer> buffers = IntStream.range(0, width)
                    .mapToObj(column -> rows.column(column).orElseThrow())
                    .toList();
            for (int first = 0; first < chunk.size(); first += width) {
                for (int column = 0; column < width; column++) {
                    if (isFloating && isNaNMissing && Double.isNaN(chunk.element(first + column))) {
                        buffers.get(column).addNull();
                    } else if (isFloating) {
                        buffers.get(column).addDouble(chunk.element(first + column));
                    } else {
                        buffers.get(column).addLong(chunk.wholeElement(first + column));
                    }
                }
                rows.endRow();
            }
            return Rows.of(workspace, rows.finish(), columns);
        }
    }
}

package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.table.internal.convert.ArrayRows;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.write.BlockSink;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between tables and distributed arrays. This class is separate from {@link Table} because it requires the optional
 * dependency {@code akkord-array}.
 */
public final class TableArrays {
    private static final int MOST_COLUMNS = 10_000;

    private TableArrays() {}

    /**
     * Returns a matrix of all rows and columns of a table, with one chunk per partition. A column of lists, such as
     * embeddings, gives one column of the matrix for each element.
     *
     * <p>The query runs immediately to count the rows, and again when the array is computed, so
     * {@linkplain Table#cache cache} an expensive table first. NULL becomes NaN if the element type is floating.
     * Computing the array fails if a value does not fit the element type.
     *
     * @throws TableException if a column is incompatible with the element type, the lists of a column differ in their
     *     length, or the element type is complex
     */
    public static Chunked matrix(Table table, DType type) {
        return table.asJob(attempt -> counted(attempt, type));
    }

    private static Chunked counted(Table table, DType type) {
        Query query = table.tasks().query();
        query.columns().forEach(column -> requireFit(column, type));
        if (query.columns().stream().anyMatch(TableArrays::hasOpenLength)) {
            query = withFixedLengths(table, query.columns()).tasks().query();
        }
        List<Integer> rows = List.copyOf(table.runner.compute(Task.gather(query.partitions(new BlockSink.Count()))));
        Chunks chunks = Chunks.of(
                rows.stream().mapToInt(Integer::intValue).toArray(), new int[] {ArrayRows.width(query.columns())});
        return Create.fromTasks(chunks, type, query.partitions(new BlockSink(type, rows)));
    }

    private static void requireFit(Column column, DType type) {
        SqlType whole = SqlType.parse(column.type());
        SqlType element = whole.kind() == SqlType.Kind.LIST ? whole.child(0) : whole;
        boolean fits = type == DType.BOOLEAN
                ? element.text().equals("BOOLEAN")
                : element.isNumber() || element.text().equals("\"NULL\"");
        if (!fits || type == DType.COMPLEX) {
            throw new TableException(
                    "the column " + column + " cannot be part of an array of " + type + "; drop or cast it");
        }
    }

    private static boolean hasOpenLength(Column column) {
        return column.type().endsWith("[]");
    }

    private static Table withFixedLengths(Table table, List<Column> columns) {
        List<Column> lists = columns.stream().filter(TableArrays::hasOpenLength).toList();
        Row lengths = table.in(table.runner.step("lengths"))
                .agg(lists.stream()
                        .map(list -> Exprs.call("len", Exprs.col(list.name())))
                        .flatMap(length -> Stream.of(Exprs.min(length), Exprs.max(length)))
                        .toArray(Expr[]::new))
                .rows()
                .getFirst();
        List<Expr> fixed = new ArrayList<>();
        for (Column column : columns) {
            int index = lists.indexOf(column);
            Expr values = Exprs.col(column.name());
            fixed.add(
                    index < 0
                            ? values
                            : values.cast(fixedType(column, lengths.get(2 * index), lengths.get(2 * index + 1)))
                                    .as(column.name()));
        }
        return table.in(table.runner.step("vectors")).select(fixed, "");
    }

    private static String fixedType(Column column, @Nullable Object shortest, @Nullable Object longest) {
        if (!(shortest instanceof Long length) || length == 0 || !length.equals(longest)) {
            throw new TableException("the column " + column + " has "
                    + (shortest == null ? "no list" : "lists of " + shortest + " to " + longest + " elements")
                    + ", but a matrix needs one length; filter the rows, or cast it to a type such as DOUBLE[3]");
        }
        return column.type().replaceFirst("\\[]$", "[" + length + "]");
    }

    /**
     * Returns a lazy table with the rows of a matrix, or with the elements of a vector as its only column. The array is
     * recomputed for each query. NaN becomes NULL, as {@link #matrix} makes NaN of NULL.
     *
     * <pre>{@code
     * Table squares = TableArrays.table(Tables.in(akkord), io.akkord.array.Create.arange(6).reshape(3, 2), "x", "y");
     * }</pre>
     *
     * @param columns a name for each column; without any, the names are "column0", "column1" and so on
     * @throws TableException if the array is complex, has no column or more than two axes, or the names do not match
     */
    public static Table table(Tables tables, Chunked array, String... columns) {
        long[] shape = array.shape();
        long width = shape.length == 2 ? shape[1] : 1;
        if (shape.length == 0 || shape.length > 2 || width == 0 || width > MOST_COLUMNS) {
            throw new TableException("an array of the shape " + Arrays.toString(shape)
                    + " cannot become a table; reshape it to a vector, or a matrix of 1 to " + MOST_COLUMNS
                    + " columns");
        }
        if (columns.length > 0 && columns.length != width) {
            throw new TableException("the array has " + width + " columns, but the names are " + List.of(columns)
                    + "; give one for each");
        }
        String type = ArrayRows.columnType(array.dtype());
        List<Column> all = IntStream.range(0, (int) width)
                .mapToObj(i -> new Column(columns.length == 0 ? "column" + i : columns[i], type))
                .toList();
        Names.requireDistinct(Names.of(all));
        return tables.from(
                new TableFacts("an array", all, shape[0], List.of(), true, List.of()),
                inWholeRows(array).tasks().stream()
                        .map(chunk -> Task.combine(ArrayRows::stored, Task.literal(all), chunk))
                        .toList());
    }

    private static Chunked inWholeRows(Chunked array) {
        if (array.rank() == 1 || array.chunks().count(1) == 1) {
            return array;
        }
        int width = (int) array.shape()[1];
        long fitting = Chunks.AUTO_BYTES / array.dtype().bytes() / width;
        int present = Arrays.stream(array.chunks().lengths(0)).max().orElse(1);
        return array.rechunk((int) Math.max(1, Math.min(fitting, present)), width);
    }
}

package io.akkord.table.internal.value;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rows as Java values, on their way to a program. */
public record Batch(List<List<@Nullable Object>> rows, Size size) {

    /** About how many bytes of a heap rows take, and may take. */
    public record Size(long bytes, long limit) {
        public Size {
            if (bytes > limit) {
                throw new TableException(String.format(
                        Locale.ROOT,
                        "the result takes more than %,d bytes of this program's memory; read it"
                                + " incrementally with stream(),"
                                + " write() it to files, take its head(n), or allow more with Tables.withResultBytes",
                        limit));
            }
        }

        public Size plus(Size other) {
            return new Size(bytes + other.bytes, limit);
        }
    }

    /** Gives the first so many rows of each partition. */
    public record Fetch(long rows, long bytes) implements Sink<Batch> {
        @Override
        public Batch take(Workspace workspace, String select, List<Column> columns, int partition) throws SQLException {
            List<SqlType> types = FromEngine.types(columns);
            // More rows than these are too many whatever they hold, so the engine need not make them.
            long most = Math.min(rows, bytes / (OBJECT_BYTES + (long) REFERENCE_BYTES * types.size()) + 1);
            Size[] taken = {new Size(0, bytes)};
            List<List<@Nullable Object>> all =
                    workspace.query(FromEngine.select(workspace, select, types, " LIMIT " + most), row -> {
                        List<@Nullable Object> values = FromEngine.row(row, types);
                        taken[0] = taken[0].plus(new Size(bytesOf(values), bytes));
                        return values;
                    });
            workspace.produced(all.size());
            return new Batch(all, taken[0]);
        }
    }

    private static final int OBJECT_BYTES = 48;
    private static final int REFERENCE_BYTES = 4;

    /** All in one. The sizes are added first, so that too large a result is never in one place. */
    public static Task<Batch> joined(List<Task<Batch>> batches) {
        if (batches.size() == 1) {
            return batches.getFirst();
        }
        List<Task<Size>> sizes =
                batches.stream().map(batch -> batch.map(Batch::size)).toList();
        return Task.combine(Batch::join, Task.reduce(sizes, 4, Size::plus), Task.gather(batches));
    }

    /** Some of the rows that were stored, whatever their size. */
    public static Batch slice(Partition stored, List<Column> columns, long first, long rows)
            throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            String select = "FROM (" + Rows.open(List.of((Rows) stored), workspace, columns) + ") LIMIT " + rows
                    + " OFFSET " + first;
            return new Fetch(rows, Long.MAX_VALUE).take(workspace, select, columns, 0);
        }
    }

    public static Batch join(Size size, List<Batch> batches) {
        return new Batch(batches.stream().flatMap(batch -> batch.rows.stream()).toList(), size);
    }

    private static long bytesOf(@Nullable Object value) {
        return switch (value) {
            case String text -> OBJECT_BYTES + (long) text.length();
            case byte[] bytes -> OBJECT_BYTES + (long) bytes.length;
            case Map<?, ?> map -> bytesOf(map.keySet()) + bytesOf(map.values());
            case Collection<?> elements -> {
                long sum = OBJECT_BYTES;
                for (Object element : elements) {
                    sum += REFERENCE_BYTES + bytesOf(element);
                }
                yield sum;
            }
            case null, default -> value == null ? 0 : OBJECT_BYTES / 2;
        };
    }
}

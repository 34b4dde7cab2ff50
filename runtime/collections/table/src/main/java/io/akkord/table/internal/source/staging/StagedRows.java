package io.akkord.table.internal.source.staging;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Takes the needed columns of any number of rows, in a few megabytes of memory. */
public final class StagedRows implements Closeable {
    private static final int GROUP_ROWS = 32_768;
    private static final int GROUP_BYTES = 8 << 20;

    private final List<Column> columns;
    private final List<Encoding> encodings;
    private final List<Integer> staged;
    private final ColumnBuffer[] buffers;
    private final Path file;
    private final PlainParquet parquet;
    private int inGroup;
    private long written;

    /** @param encodings of each column */
    public StagedRows(Workspace workspace, List<Column> columns, List<Encoding> encodings, Set<Integer> needed)
            throws IOException {
        this.columns = columns;
        this.encodings = encodings;
        this.staged = needed.stream().sorted().toList();
        this.buffers = staged.stream().map(column -> new ColumnBuffer()).toArray(ColumnBuffer[]::new);
        this.file = workspace.newFile(".parquet");
        this.parquet = new PlainParquet(file);
    }

    /** Takes at most one value a row; empty if the column is not needed. */
    public Optional<ColumnBuffer> column(int number) {
        int index = Collections.binarySearch(staged, number);
        return index < 0 ? Optional.empty() : Optional.of(buffers[index]);
    }

    /** Columns that got no value are null in this row. */
    public void endRow() throws IOException {
        inGroup++;
        long bytes = 0;
        for (ColumnBuffer buffer : buffers) {
            if (buffer.count() < inGroup) {
                buffer.addNull();
            }
            bytes += buffer.size();
        }
        if (inGroup == GROUP_ROWS || bytes > GROUP_BYTES) {
            flush();
        }
    }

    public long count() {
        return written + inGroup;
    }

    /** After the last row: a query that gives them all. */
    public String finish() throws IOException {
        if (inGroup > 0) {
            flush();
        }
        parquet.writeFooter(
                PlainParquet.flatSchema(staged.stream().map(encodings::get).toList()));
        return "SELECT " + Sql.list(columns.size(), i -> value(i) + " AS c" + i) + " FROM "
                + (staged.isEmpty()
                        ? "range(" + written + ")"
                        : "read_parquet(" + Sql.text(file) + ", hive_partitioning = false)");
    }

    private String value(int column) {
        int index = Collections.binarySearch(staged, column);
        String type = columns.get(column).type();
        return index < 0 ? Sql.cast("NULL", type) : encodings.get(column).decode("s" + index, type);
    }

    private void flush() throws IOException {
        parquet.writeRowGroup(
                IntStream.range(0, buffers.length).mapToObj(this::page).toList(), inGroup);
        Arrays.stream(buffers).forEach(ColumnBuffer::clear);
        written += inGroup;
        inGroup = 0;
    }

    private PlainParquet.Page page(int index) {
        ColumnBuffer buffer = buffers[index];
        return new PlainParquet.Page(
                "s" + index,
                encodings.get(staged.get(index)).physical,
                buffer.count(),
                List.of(buffer.definitionLevels(), buffer.values()));
    }

    @Override
    public void close() throws IOException {
        parquet.close();
    }
}

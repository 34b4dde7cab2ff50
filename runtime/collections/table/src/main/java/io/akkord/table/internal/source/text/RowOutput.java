package io.akkord.table.internal.source.text;

import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Where the rows of one piece go; it adds the values of the path to each. */
public final class RowOutput implements SkipListener {
    private record Constant(ColumnBuffer column, byte[] value) {}

    private final StagedRows staged;
    private final List<Column> columns;
    private final Constant[] constants;
    private final SkipListener listener;
    private final ColumnBuffer discarded = new ColumnBuffer();
    private final List<ColumnBuffer> checked = new ArrayList<>();
    private boolean maySkip;

    RowOutput(StagedRows staged, List<Column> all, Piece piece, SkipListener listener) {
        this.listener = listener;
        this.staged = staged;
        this.columns = all.subList(0, all.size() - piece.pathValues().size());
        this.constants = IntStream.range(0, piece.pathValues().size())
                .mapToObj(i -> piece.pathValues()
                        .get(i)
                        .flatMap(value -> staged.column(columns.size() + i)
                                .map(column -> new Constant(column, value.getBytes(StandardCharsets.UTF_8)))))
                .flatMap(Optional::stream)
                .toArray(Constant[]::new);
    }

    /** Of the columns that the files have themselves. */
    public List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    /** As {@link StagedRows#column}. */
    public Optional<ColumnBuffer> column(int number) {
        return staged.column(number);
    }

    /**
     * For a reader that skips bad rows. It must check every column, so that all queries skip the same rows. The values
     * of a column that is not needed are discarded.
     */
    public ColumnBuffer checkedColumn(int number) {
        maySkip = true;
        Optional<ColumnBuffer> needed = column(number);
        needed.ifPresent(ColumnBuffer::mark);
        needed.ifPresent(checked::add);
        return needed.orElse(discarded);
    }

    /** Takes back the values that the present row has added to checked columns. */
    @Override
    public void skipped(BadRow cause, String text) throws IOException {
        checked.forEach(ColumnBuffer::reset);
        discarded.clear();
        listener.skipped(cause, text);
    }

    @Override
    public void skippedField(String name) {
        listener.skippedField(name);
    }

    public void endRow() throws IOException {
        for (Constant constant : constants) {
            constant.column.addBytes(constant.value);
        }
        staged.endRow();
        if (maySkip) {
            checked.forEach(ColumnBuffer::mark);
            discarded.clear();
        }
    }
}

package io.akkord.table.internal.source.text;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Text files, or a range of one.
 *
 * @param encoding as in {@link TextSettings}
 * @param pieces in bytes; neighbours move their common end to the same start of a row
 */
public record TextPartition(RowFormat format, Optional<String> encoding, List<Piece> pieces) implements Partition {
    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        try (StagedRows staged = stage(workspace, columns, needed)) {
            for (Piece piece : pieces) {
                read(piece, new RowOutput(staged, columns, piece, SkipListener.NONE), workspace, columns);
            }
            return staged.finish();
        }
    }

    @Override
    public TextPartition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return new TextPartition(
                format,
                encoding,
                pieces.stream()
                        .filter(piece -> wanted.test(piece.constants(columns)))
                        .toList());
    }

    @Override
    public Optional<Partition> ignoringUnknownColumns() {
        return format.ignoringUnknownColumns().map(other -> new TextPartition(other, encoding, pieces));
    }

    /** Reads a piece without keeping its values, and returns the number of its rows. */
    long check(Piece piece, SkipListener listener, Workspace workspace, List<Column> columns) throws IOException {
        try (StagedRows nothing = stage(workspace, columns, Set.of())) {
            return read(piece, new RowOutput(nothing, columns, piece, listener), workspace, columns);
        }
    }

    private long read(Piece piece, RowOutput out, Workspace workspace, List<Column> columns) throws IOException {
        TextFile file = new TextFile(piece.file(), encoding);
        try {
            return format.read(file, aligned(file, piece.from()), aligned(file, piece.to()), out);
        } catch (BadRow bad) {
            Piece before = new Piece(piece.file(), 0, piece.from(), piece.pathValues());
            throw bad.in(file, piece.from() == 0 ? 0 : check(before, SkipListener.NONE, workspace, columns));
        }
    }

    private long aligned(TextFile file, long offset) throws IOException {
        return offset == 0 || offset == file.stored().size() ? offset : format.rowStart(file, offset);
    }

    private StagedRows stage(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        List<Encoding> encodings = Stream.concat(format.encodings().stream(), Stream.generate(() -> Encoding.TEXT))
                .limit(columns.size())
                .toList();
        return new StagedRows(workspace, columns, encodings, needed);
    }
}

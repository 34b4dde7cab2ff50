package io.akkord.table.internal.avro;

import io.akkord.formats.avro.AvroReader;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Avro files, or the blocks that begin in a range of one. Each file is decoded by its own schema.
 *
 * @param pieces in bytes
 */
public record AvroPartition(List<Piece> pieces) implements Partition {

    /** A block is in the heap as a whole, so it may take an eighth of it. */
    static AvroReader reader(Storage storage, StoredFile file, long from, long to) throws IOException {
        try {
            return new AvroReader(storage, file, from, to, (int)
                    Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 8));
        } catch (NoClassDefFoundError e) {
            throw new TableException("To read Avro files, workers need the dependency org.apache.avro:avro", e);
        }
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        List<String> selects = new ArrayList<>();
        for (Piece piece : pieces) {
            selects.add(select(piece, workspace, columns, needed));
        }
        return selects.isEmpty() ? Sql.empty(columns) : Sql.unionAll(selects);
    }

    private static String select(Piece piece, Workspace workspace, List<Column> columns, Set<Integer> needed)
            throws IOException {
        try (AvroReader reader = reader(Storage.guarded(), piece.file(), piece.from(), piece.to())) {
            AvroColumns own = new AvroColumns(piece.file(), reader.schema());
            List<Column> stored = own.columns();
            Map<String, Integer> positions = ColumnNames.positions(Names.of(stored));
            Set<Integer> fields = new HashSet<>();
            List<String> values = new ArrayList<>();
            for (int i = 0; i < columns.size() - piece.pathValues().size(); i++) {
                Integer field = needed.contains(i)
                        ? positions.get(ColumnNames.key(columns.get(i).name()))
                        : null;
                if (field != null) {
                    fields.add(field);
                }
                values.add(
                        field == null
                                ? Sql.cast("NULL", columns.get(i).type())
                                : exactly(
                                        "c" + field,
                                        stored.get(field),
                                        columns.get(i).type(),
                                        piece.file()));
            }
            values.addAll(piece.constants(columns));
            return "SELECT " + String.join(", ", values) + " FROM (" + stage(reader, own, fields, workspace) + ")";
        }
    }

    /** SQL that gives a value the table's type, and fails if that would change it. */
    private static String exactly(String staged, Column stored, String type, StoredFile file) {
        String value = Sql.cast(staged, stored.type());
        String cast = Sql.cast(value, type);
        String problem =
                "%s, column %s: a value would be rounded in the table's type %s; read this file as a table of its own"
                        .formatted(FileSet.shown(file), ColumnNames.quoted(stored.name()), type);
        return stored.type().equals(type)
                ? value
                : "CASE WHEN TRY_CAST(%s AS %s) IS DISTINCT FROM %s THEN error(%s) ELSE %s END"
                        .formatted(cast, stored.type(), value, Sql.text(problem), cast);
    }

    private static String stage(AvroReader reader, AvroColumns own, Set<Integer> fields, Workspace workspace)
            throws IOException {
        List<AvroType> types = own.types();
        try (StagedRows staged = new StagedRows(
                workspace,
                own.stagedColumns(),
                types.stream().map(AvroType::encoding).toList(),
                fields)) {
            ColumnBuffer unused = new ColumnBuffer();
            List<ColumnBuffer> buffers = IntStream.range(0, types.size())
                    .mapToObj(field -> staged.column(field).orElse(unused))
                    .toList();
            while (reader.next()) {
                reader.read(in -> {
                    for (int i = 0; i < types.size(); i++) {
                        types.get(i).toColumn().copy(in, buffers.get(i));
                    }
                });
                unused.clear();
                staged.endRow();
            }
            return staged.finish();
        }
    }

    @Override
    public Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return new AvroPartition(pieces.stream()
                .filter(piece -> wanted.test(piece.constants(columns)))
                .toList());
    }
}

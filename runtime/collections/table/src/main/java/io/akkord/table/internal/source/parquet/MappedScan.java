package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Bounds;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Opens a {@link MappedParquet} for one task. */
final class MappedScan {
    private record Opened(MappedParquet.Part part, StoredFile file, Footer footer) {}

    /** The text of a query before and after its files. Adjacent files with the same text are read by one scan. */
    private record Select(String head, String tail, List<Object> schema) {}

    private final MappedParquet partition;
    private final Workspace workspace;
    private final List<Column> columns;
    private final Set<Integer> needed;
    private final Storage storage = Storage.guarded();
    private final LocalParquet local;
    private final DeletedRows deleted;
    private final Map<List<Object>, List<StoredField>> schemas = new HashMap<>();
    private final Deque<Map.Entry<Select, List<Path>>> selects = new ArrayDeque<>();
    private final List<Int96Check> checks = new ArrayList<>();

    MappedScan(MappedParquet partition, Workspace workspace, List<Column> columns, Set<Integer> needed) {
        this.partition = partition;
        this.workspace = workspace;
        this.columns = columns;
        this.needed = needed;
        this.local = new LocalParquet(workspace);
        this.deleted = new DeletedRows(workspace, partition.deletes());
    }

    String query() throws SQLException, IOException {
        for (Opened opened : Concurrently.map(partition.parts(), this::open)) {
            add(opened);
        }
        local.fetch();
        for (Int96Check check : checks) {
            check.run(workspace, partition.decoding());
        }
        return selects.isEmpty()
                ? "SELECT "
                        + Sql.list(
                                columns.size(),
                                i -> Sql.cast("NULL", columns.get(i).type()) + " AS c" + i) + " WHERE false"
                : Sql.unionAll(selects.stream()
                        .map(select -> select.getKey().head
                                + partition.decoding().scan(select.getValue())
                                + select.getKey().tail)
                        .toList());
    }

    private Opened open(MappedParquet.Part part) throws IOException {
        StoredFile listed = part.piece().file();
        StoredFile file = listed.version().isEmpty()
                ? storage.find(listed.url())
                        .orElseThrow(() -> new TableException(FileSet.shown(listed)
                                + " belongs to this version of the table, but does not exist. It may have been removed by a vacuum or"
                                + " with expired snapshots; read a later version"))
                : listed;
        return new Opened(part, file, Footer.read(storage, file));
    }

    private void add(Opened opened) throws SQLException, IOException {
        Footer footer = opened.footer;
        List<Object> schema = footer.schemaKey();
        List<StoredField> stored = schemas.containsKey(schema)
                ? schemas.get(schema)
                : StoredField.describe(workspace, opened.file, footer, partition.decoding());
        schemas.put(schema, stored);
        long rows = footer.rows();
        List<List<Footer.RowGroup>> runs = footer.runs(group -> opened.part.contains(group, rows)
                && partition
                        .selection()
                        .mayInclude(
                                opened.part.deletes().isEmpty() ? group.firstRow() : 0,
                                column -> bounds(column, stored, group)));
        if (runs.isEmpty()) {
            return;
        }
        Conversion conversion = new Conversion(
                opened.part.piece().file(),
                stored,
                opened.part.constants().entrySet().stream()
                        .collect(Collectors.toMap(
                                constant -> partition.fields().get(constant.getKey()), Map.Entry::getValue)));
        conversion.requireIdentifiable(stored, partition.fields());
        String items = items(opened.part, conversion);
        List<String> conditions = deleted.conditions(opened.part, conversion);
        if (!conversion.asBytes().isEmpty()) {
            WideDecimals.register(workspace);
        }
        Optional<Path> inPlace =
                footer.hasBrotli() || !conversion.asBytes().isEmpty() ? Optional.empty() : local.use(opened.file);
        for (List<Footer.RowGroup> run : runs) {
            long first = run.get(0).firstRow();
            long end = run.get(run.size() - 1).endRow();
            String chosen = " AS f(" + Sql.list(stored.size(), i -> "f" + i) + ")"
                    + (inPlace.isPresent() && end - first < rows
                            ? " WHERE file_row_number BETWEEN " + first + " AND " + (end - 1)
                            : "");
            Select select = new Select(
                    "SELECT " + items + " FROM (SELECT *, file_row_number + " + (inPlace.isPresent() ? 0 : first)
                            + " AS " + Conversion.POSITION + " FROM ",
                    chosen + ")" + (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions)),
                    schema);
            if (selects.isEmpty() || !selects.getLast().getKey().equals(select)) {
                selects.add(Map.entry(select, new ArrayList<>()));
            }
            Path path = inPlace.isPresent()
                    ? inPlace.get()
                    : local.copy(new LocalParquet.Excerpt(
                            opened.file, footer, run, conversion.leaves(), conversion.asBytes()));
            selects.getLast().getValue().add(path);
            if (Int96Check.isNeeded(footer, partition.decoding())) {
                checks.add(new Int96Check(opened.file, stored, conversion.leaves(), path, chosen));
            }
        }
    }

    private String items(MappedParquet.Part part, Conversion conversion) {
        List<String> values = new ArrayList<>();
        for (TableField field : partition.fields()) {
            values.add(needed.contains(values.size()) ? conversion.of(field) : Sql.cast("NULL", field.type()));
        }
        values.addAll(part.piece().constants(columns));
        return Sql.list(values.size(), i -> values.get(i) + " AS c" + i);
    }

    private Bounds bounds(Column column, List<StoredField> stored, Footer.RowGroup group) {
        int position = StoredField.find(stored, partition.fields().get(columns.indexOf(column)));
        return position < 0
                ? Bounds.UNKNOWN
                : ChunkBounds.of(stored.get(position), group, column.type(), partition.decoding());
    }
}

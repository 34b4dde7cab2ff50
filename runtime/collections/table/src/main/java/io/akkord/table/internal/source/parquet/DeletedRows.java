package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.staging.StagedRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** Loads the deletes of a partition into temporary tables, each file once, and writes the conditions that apply them. */
final class DeletedRows {
    private static final List<TableField> POSITIONS =
            List.of(TableField.scalar("file_path", "VARCHAR"), TableField.scalar("pos", "BIGINT"));

    private final Workspace workspace;
    private final List<Deletes> all;
    private final Set<Integer> loaded = new HashSet<>();
    private final String table = Sql.name("deleted-" + UUID.randomUUID());

    DeletedRows(Workspace workspace, List<Deletes> all) {
        this.workspace = workspace;
        this.all = all;
    }

    /** Returns the conditions that the remaining rows of a file meet. {@code NOT IN} keeps the order of the rows, which an anti join may not. */
    List<String> conditions(MappedParquet.Part part, Conversion conversion) throws SQLException, IOException {
        List<String> conditions = new ArrayList<>();
        Map<String, List<Integer>> byTest = new LinkedHashMap<>();
        for (int number : part.deletes()) {
            Deletes deletes = all.get(number);
            String test;
            if (deletes instanceof Deletes.ByEquality equal) {
                load(
                        number,
                        equal.url(),
                        equal.fields(),
                        "NULL, NULL, "
                                + key(
                                        equal.fields(),
                                        field -> "c" + equal.fields().indexOf(field)));
                test = key(equal.fields(), conversion::of) + " NOT IN (SELECT key FROM " + table + " WHERE ";
            } else if (deletes instanceof Deletes.ByPosition positions) {
                load(
                        number,
                        positions.url(),
                        POSITIONS,
                        "c0, coalesce(c1, error('A delete file has no position')), NULL");
                test = Conversion.POSITION + " NOT IN (SELECT pos FROM " + table + " WHERE path = "
                        + Sql.text(part.recordedPath()) + " AND ";
            } else {
                conditions.add(Conversion.POSITION + " NOT IN (" + staged((Deletes.Vector) deletes) + ")");
                continue;
            }
            byTest.computeIfAbsent(test, any -> new ArrayList<>()).add(number);
        }
        byTest.forEach(
                (test, numbers) -> conditions.add(test + "number IN (" + Sql.list(numbers, String::valueOf) + "))"));
        return conditions;
    }

    /** A sort key is never null, so that rows with nulls can match. The empty text makes it a BLOB, also for short keys. */
    private static String key(List<TableField> fields, Function<TableField, String> value) {
        return "create_sort_key("
                + Sql.list(
                        fields.stream()
                                .flatMap(field -> scalars(value.apply(field), field))
                                .toList(),
                        each -> each + ", 'ASC NULLS LAST'")
                + ", '', 'ASC NULLS LAST')";
    }

    private static Stream<String> scalars(String value, TableField field) {
        return field.children().isEmpty()
                ? Stream.of(value)
                : field.children().stream()
                        .flatMap(child -> scalars("(" + value + ")." + Sql.name(child.name()), child));
    }

    private void load(int number, String url, List<TableField> fields, String items) throws SQLException, IOException {
        if (loaded.isEmpty()) {
            workspace.execute(
                    "CREATE TEMPORARY TABLE " + table + " (number INTEGER, path VARCHAR, pos BIGINT, key BLOB)");
        }
        if (loaded.add(number)) {
            String rows = MappedParquet.read(workspace, Storage.guarded().stat(url), fields);
            workspace.execute("INSERT INTO " + table + " SELECT " + number + ", " + items + " FROM (" + rows + ")");
        }
    }

    private String staged(Deletes.Vector vector) throws IOException {
        try (StagedRows rows =
                new StagedRows(workspace, List.of(new Column("pos", "BIGINT")), List.of(Encoding.LONG), Set.of(0))) {
            ColumnBuffer column = rows.column(0).orElseThrow();
            for (long position : vector.positions(Storage.guarded())) {
                column.addLong(position);
                rows.endRow();
            }
            return rows.finish();
        }
    }
}

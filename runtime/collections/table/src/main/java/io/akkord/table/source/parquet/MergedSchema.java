package io.akkord.table.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.file.FileSet;
import io.akkord.table.value.SqlType;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Merges the columns of Parquet files by name. Where their types have drifted, a column gets the type that DuckDB would give it. */
final class MergedSchema {
    private static final SqlType NO_TYPE = SqlType.scalar("\"NULL\"");

    /** @param positions for each column of the files, which one of the table it is */
    record FileSchema(int number, List<StoredField> fields, List<Integer> positions) {}

    private record Merged(String name, SqlType type, StoredFile file) {}

    private final Workspace workspace;
    private final ParquetSettings settings;
    private final boolean unionByName;
    private final Map<List<Object>, FileSchema> schemas = new HashMap<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final List<Merged> merged = new ArrayList<>();
    private final Map<String, String> guesses = new LinkedHashMap<>();
    private final Map<String, Integer> durationScales = new HashMap<>();
    private boolean hasDrifted;

    MergedSchema(Workspace workspace, ParquetSettings settings, boolean unionByName) {
        this.workspace = workspace;
        this.settings = settings;
        this.unionByName = unionByName;
    }

    FileSchema add(StoredFile file, Footer footer) throws IOException, SQLException {
        List<Object> key = footer.schemaKey();
        FileSchema schema = schemas.get(key);
        if (schema == null) {
            schema = match(file, StoredField.describe(workspace, file, footer, settings.decoding()));
            schemas.put(key, schema);
        }
        return schema;
    }

    List<TableField> fields() throws SQLException {
        for (String name : settings.types().keySet()) {
            if (!positions.containsKey(name)) {
                throw GivenOptions.wrong("types", name, "one of the columns " + ColumnNames.shown(names()));
            }
        }
        List<TableField> fields = new ArrayList<>();
        for (Merged column : merged) {
            String given = settings.types().get(ColumnNames.key(column.name));
            fields.add(
                    given == null
                            ? TableField.of(
                                    column.name,
                                    column.type.withScalars(
                                            type -> type.equals(NO_TYPE) ? SqlType.scalar("INTEGER") : type),
                                    TableField.Reading.EXACT)
                            // A parameter keeps the user's text from being run as SQL.
                            : TableField.of(
                                    column.name,
                                    SqlType.parse(workspace.text(
                                            "SELECT typeof(json_transform('null', to_json(?::VARCHAR)))", given)),
                                    TableField.Reading.CAST));
        }
        if (settings.hasRowNumbers()) {
            if (positions.containsKey(ParquetSettings.ROW_NUMBER)) {
                throw new TableException("The files have a column file_row_number already; leave out that option");
            }
            fields.add(
                    TableField.of(ParquetSettings.ROW_NUMBER, SqlType.scalar("BIGINT"), TableField.Reading.ROW_NUMBER));
        }
        return fields;
    }

    /** Whether the files so far differ in a type, or leave one open. */
    boolean hasDrifted() {
        return hasDrifted;
    }

    List<String> guesses() {
        return List.copyOf(guesses.values());
    }

    /** Whether a plain cast gives each column of each file its type, exactly. */
    boolean needsOnlyCasts() {
        return settings.equals(ParquetSettings.of(GivenOptions.none()))
                && schemas.values().stream().allMatch(schema -> IntStream.range(0, schema.fields.size())
                        .allMatch(i -> {
                            StoredField field = schema.fields.get(i);
                            return field.type().equals(field.meantType())
                                    && holds(merged.get(schema.positions.get(i)).type, field.type());
                        }));
    }

    private static boolean holds(SqlType wide, SqlType narrow) {
        return narrow.equals(NO_TYPE) || Value.survivesCast(narrow.toString(), wide.toString());
    }

    private List<String> names() {
        return merged.stream().map(Merged::name).toList();
    }

    private FileSchema match(StoredFile file, List<StoredField> fields) throws SQLException {
        if (!merged.isEmpty() && !unionByName) {
            ColumnNames.requireSame(
                    merged.get(0).file,
                    names(),
                    file,
                    fields.stream().map(StoredField::name).toList());
        }
        List<Integer> matched = new ArrayList<>();
        for (StoredField field : fields) {
            String key = ColumnNames.key(field.name());
            int position = positions.computeIfAbsent(key, any -> merged.size());
            Merged own = new Merged(field.name(), field.meantType(), file);
            hasDrifted |= own.type.toString().contains(NO_TYPE.text())
                    || (position < merged.size() && !merged.get(position).type.equals(own.type));
            field.durationScale().ifPresent(scale -> requireOneUnit(key, scale, file));
            if (position == merged.size()) {
                merged.add(own);
            } else if (!settings.types().containsKey(key)) {
                merged.set(position, merge(merged.get(position), own));
            }
            matched.add(position);
        }
        return new FileSchema(schemas.size(), fields, List.copyOf(matched));
    }

    /** A duration that is cast to a number gives the stored count. */
    private void requireOneUnit(String column, int scale, StoredFile file) {
        if (!settings.types().getOrDefault(column, "INTERVAL").equalsIgnoreCase("INTERVAL")
                && durationScales.computeIfAbsent(column, any -> scale) != scale) {
            throw new TableException(
                    "The durations of column %s have another unit in %s than in earlier files; read them as INTERVAL"
                            .formatted(ColumnNames.quoted(column), FileSet.shown(file)));
        }
    }

    private Merged merge(Merged known, Merged other) throws SQLException {
        String drift = "column %s is %s in %s, but %s in %s"
                .formatted(
                        ColumnNames.quoted(known.name),
                        known.type,
                        FileSet.shown(known.file),
                        other.type,
                        FileSet.shown(other.file));
        SqlType type = merge(known.type, other.type, drift);
        if (!holds(type, known.type) || !holds(type, other.type) || hasZone(known.type) != hasZone(other.type)) {
            guesses.put(known.name, drift + ", so it is read as " + type + "; else set types");
        }
        return type.equals(known.type) ? known : new Merged(known.name, type, other.file);
    }

    private static boolean hasZone(SqlType type) {
        return Value.isTime(type.text()) && type.text().contains("Z");
    }

    private SqlType merge(SqlType one, SqlType other, String drift) throws SQLException {
        if (one.equals(other) || one.equals(NO_TYPE) || other.equals(NO_TYPE)) {
            return one.equals(NO_TYPE) ? other : one;
        }
        if (one.kind() == other.kind() && one.kind() != SqlType.Kind.SCALAR) {
            return mergeChildren(one, other, drift);
        }
        if (!unionByName
                && !(one.isNumber() && other.isNumber())
                && !(Value.isTime(one.text()) && Value.isTime(other.text()))) {
            throw new TableException("The " + drift
                    + "; give its type with the option types, or set union_by_name = true to have one chosen");
        }
        return SqlType.parse(workspace
                .describe("SELECT " + Sql.cast("NULL", one.toString()) + " UNION ALL SELECT "
                        + Sql.cast("NULL", other.toString()))
                .get(0)
                .type());
    }

    private SqlType mergeChildren(SqlType one, SqlType other, String drift) throws SQLException {
        List<String> names = new ArrayList<>(one.names());
        List<SqlType> children = new ArrayList<>(one.children());
        Map<String, Integer> byName = ColumnNames.positions(names);
        for (int i = 0; i < other.children().size(); i++) {
            int position = names.isEmpty()
                    ? i
                    : byName.getOrDefault(ColumnNames.key(other.names().get(i)), -1);
            if (position < 0) {
                names.add(other.names().get(i));
                children.add(other.child(i));
            } else {
                children.set(position, merge(children.get(position), other.child(i), drift));
            }
        }
        return SqlType.nested(one.kind(), names, children);
    }
}

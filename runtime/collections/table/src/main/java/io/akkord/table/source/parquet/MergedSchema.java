package io.akkord.table.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Workspace;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.file.ColumnNames;
import io.akkord.table.source.file.DriftedTypes;
import io.akkord.table.source.file.DriftedTypes.Typed;
import io.akkord.table.source.file.FileSet;
import io.akkord.table.value.SqlType;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Merges the columns of Parquet files by name. Where their types have drifted, a column gets the type that DuckDB would give it. */
final class MergedSchema {
    /** @param positions for each column of the files, which one of the table it is */
    record FileSchema(int number, List<StoredField> fields, List<Integer> positions) {}

    private final Workspace workspace;
    private final ParquetSettings settings;
    private final boolean unionByName;
    private final Map<List<Object>, FileSchema> schemas = new HashMap<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final List<Typed> merged = new ArrayList<>();
    private final DriftedTypes types;
    private final Map<String, Integer> durationScales = new HashMap<>();
    private boolean hasDrifted;

    MergedSchema(Workspace workspace, ParquetSettings settings, boolean unionByName) {
        this.workspace = workspace;
        this.settings = settings;
        this.unionByName = unionByName;
        this.types = new DriftedTypes(workspace, unionByName, true);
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
        for (Typed column : merged) {
            String given = settings.types().get(ColumnNames.key(column.name()));
            fields.add(
                    given == null
                            ? TableField.of(
                                    column.name(),
                                    column.type()
                                            .withScalars(type -> type.equals(DriftedTypes.NO_TYPE)
                                                    ? SqlType.scalar("INTEGER")
                                                    : type),
                                    TableField.Reading.EXACT)
                            // A parameter keeps the user's text from being run as SQL.
                            : TableField.of(
                                    column.name(),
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
        return types.guesses();
    }

    /** Whether a plain cast gives each column of each file its type, exactly. */
    boolean needsOnlyCasts() {
        return settings.equals(ParquetSettings.of(GivenOptions.none()))
                && schemas.values().stream().allMatch(schema -> IntStream.range(0, schema.fields.size())
                        .allMatch(i -> {
                            StoredField field = schema.fields.get(i);
                            return field.type().equals(field.meantType())
                                    && DriftedTypes.holds(
                                            merged.get(schema.positions.get(i)).type(), field.type());
                        }));
    }

    private List<String> names() {
        return merged.stream().map(Typed::name).toList();
    }

    private FileSchema match(StoredFile file, List<StoredField> fields) throws SQLException {
        if (!merged.isEmpty() && !unionByName) {
            ColumnNames.requireSame(
                    merged.get(0).file(),
                    names(),
                    file,
                    fields.stream().map(StoredField::name).toList());
        }
        List<Integer> matched = new ArrayList<>();
        for (StoredField field : fields) {
            String key = ColumnNames.key(field.name());
            int position = positions.computeIfAbsent(key, any -> merged.size());
            Typed own = new Typed(field.name(), field.meantType(), file);
            hasDrifted |= own.type().toString().contains(DriftedTypes.NO_TYPE.text())
                    || (position < merged.size() && !merged.get(position).type().equals(own.type()));
            field.durationScale().ifPresent(scale -> requireOneUnit(key, scale, file));
            if (position == merged.size()) {
                merged.add(own);
            } else if (!settings.types().containsKey(key)) {
                merged.set(position, types.merge(merged.get(position), own));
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
}

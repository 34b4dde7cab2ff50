package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.source.file.DriftedTypes.Typed;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the columns of Parquet files by name. Where their types have drifted, a column gets the type that DuckDB would give it.
 * Only files in which a column has values count for its type. If the types are unrelated, that of the first file stays, and the
 * other files fail the queries that read the column from them.
 */
final class MergedSchema {
    /**
     * @param number is equal for files that declare the same columns
     * @param positions for each column of the files, which one of the table it is
     * @param refusals the errors for columns that cannot be read from these files, by their positions in the table
     */
    record FileSchema(int number, List<StoredField> fields, List<Integer> positions, Map<Integer, String> refusals) {}

    private record Declaration(int number, List<StoredField> fields) {}

    /** All that decides what a file contributes to the types. */
    private record Shape(int declaration, BitSet leavesWithoutValues, boolean hasRows) {
        SqlType typeOf(StoredField field) {
            return hasRows ? field.typeOfValues(leavesWithoutValues) : DriftedTypes.NO_TYPE;
        }
    }

    private final Workspace workspace;
    private final ParquetSettings settings;
    private final boolean unionByName;
    private final Map<List<Object>, Declaration> declarations = new HashMap<>();
    private final Map<Shape, FileSchema> schemas = new HashMap<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final List<Typed> merged = new ArrayList<>();

    /** For each column, the types that the files declare. They serve where no file has a value. */
    private final List<Set<SqlType>> declared = new ArrayList<>();

    private final DriftedTypes types;
    private final Map<String, Integer> durationScales = new HashMap<>();
    private final Map<Integer, String> firstRefusals = new TreeMap<>();
    private @Nullable StoredFile firstFile;
    private boolean hasDrifted;

    MergedSchema(Workspace workspace, ParquetSettings settings, boolean unionByName) {
        this.workspace = workspace;
        this.settings = settings;
        this.unionByName = unionByName;
        this.types = new DriftedTypes(workspace, unionByName, true);
    }

    FileSchema add(StoredFile file, Footer footer) throws IOException, SQLException {
        List<Object> key = footer.schemaKey();
        Declaration declaration = declarations.get(key);
        if (declaration == null) {
            declaration = new Declaration(
                    declarations.size(), StoredField.describe(workspace, file, footer, settings.decoding()));
            declarations.put(key, declaration);
        }
        Shape shape = new Shape(declaration.number, footer.leavesWithoutValues(), footer.rows() > 0);
        FileSchema schema = schemas.get(shape);
        if (schema == null) {
            schema = match(file, declaration.fields, shape);
            schemas.put(shape, schema);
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
                            ? TableField.of(column.name(), typeAt(fields.size()), TableField.Reading.EXACT)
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
        return Stream.concat(types.guesses().stream(), firstRefusals.values().stream())
                .toList();
    }

    /** Whether a plain cast gives each column of each file its type, exactly. */
    boolean needsOnlyCasts() {
        List<SqlType> wanted =
                IntStream.range(0, merged.size()).mapToObj(this::typeAt).toList();
        return settings.equals(ParquetSettings.of(GivenOptions.none()))
                && firstRefusals.isEmpty()
                && schemas.entrySet().stream().allMatch(file -> needsOnlyCasts(file.getKey(), file.getValue(), wanted));
    }

    private static boolean needsOnlyCasts(Shape shape, FileSchema schema, List<SqlType> wanted) {
        return IntStream.range(0, schema.fields.size()).allMatch(i -> {
            StoredField field = schema.fields.get(i);
            return field.type().equals(field.meantType())
                    && (shape.typeOf(field).equals(DriftedTypes.NO_TYPE)
                            || DriftedTypes.holds(wanted.get(schema.positions.get(i)), field.type()));
        });
    }

    /** Text comes last among the declared types, because readers of CSV choose it for a column of which they know nothing. */
    private SqlType typeAt(int position) {
        return declared.get(position).stream()
                .sorted(Comparator.comparing(SqlType.VARCHAR::equals))
                .reduce(merged.get(position).type(), DriftedTypes::filled)
                .withScalars(type -> type.equals(DriftedTypes.NO_TYPE) ? SqlType.scalar("INTEGER") : type);
    }

    private List<String> names() {
        return merged.stream().map(Typed::name).toList();
    }

    private FileSchema match(StoredFile file, List<StoredField> fields, Shape shape) throws SQLException {
        if (firstFile == null) {
            firstFile = file;
        } else if (!unionByName) {
            ColumnNames.requireSame(
                    firstFile,
                    names(),
                    file,
                    fields.stream().map(StoredField::name).toList());
        }
        List<Integer> matched = new ArrayList<>();
        Map<Integer, String> refusals = new HashMap<>();
        for (StoredField field : fields) {
            String key = ColumnNames.key(field.name());
            int position = positions.computeIfAbsent(key, any -> merged.size());
            if (position == merged.size()) {
                merged.add(new Typed(field.name(), DriftedTypes.NO_TYPE, file));
                declared.add(new LinkedHashSet<>());
            }
            declared.get(position).add(field.meantType());
            field.durationScale().ifPresent(scale -> requireOneUnit(key, scale, file));
            Typed own = new Typed(field.name(), shape.typeOf(field), file);
            SqlType known = merged.get(position).type();
            hasDrifted |= field.meantType().toString().contains(DriftedTypes.NO_TYPE.text())
                    || !DriftedTypes.filled(known, own.type()).equals(DriftedTypes.filled(own.type(), known));
            if (!settings.types().containsKey(key)) {
                merge(position, own).ifPresent(refusal -> refusals.put(position, refusal));
            }
            matched.add(position);
        }
        refusals.forEach(firstRefusals::putIfAbsent);
        return new FileSchema(shape.declaration, fields, List.copyOf(matched), Map.copyOf(refusals));
    }

    /** Returns the error for readers of a column whose type does not fit. */
    private Optional<String> merge(int position, Typed own) throws SQLException {
        Optional<String> refusal = types.refusal(merged.get(position), own);
        if (refusal.isEmpty()) {
            merged.set(position, types.merge(merged.get(position), own));
        }
        return refusal;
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

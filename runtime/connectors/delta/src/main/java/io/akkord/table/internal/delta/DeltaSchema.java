package io.akkord.table.internal.delta;

import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.internal.value.SqlType;
import io.delta.kernel.types.ArrayType;
import io.delta.kernel.types.DataType;
import io.delta.kernel.types.DecimalType;
import io.delta.kernel.types.MapType;
import io.delta.kernel.types.StringType;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the schema of a Delta table.
 *
 * @param mapping the table's mode of column mapping: none, name or id
 */
record DeltaSchema(String mapping) {
    static final String ID = "delta.columnMapping.id";
    static final String PHYSICAL_NAME = "delta.columnMapping.physicalName";

    /** For the types of the engine that Delta Lake lacks. A value that does not fit is an error. */
    private static final Map<String, String> STAND_INS = Map.ofEntries(
            Map.entry("UTINYINT", "short"),
            Map.entry("USMALLINT", "integer"),
            Map.entry("UINTEGER", "long"),
            Map.entry("UBIGINT", "decimal(20,0)"),
            Map.entry("HUGEINT", "decimal(38,0)"),
            Map.entry("UHUGEINT", "decimal(38,0)"),
            Map.entry("BIGNUM", "decimal(38,0)"),
            Map.entry("TIMESTAMP_S", "timestamp_ntz"),
            Map.entry("TIMESTAMP_MS", "timestamp_ntz"),
            Map.entry("TIMESTAMP_NS", "timestamp_ntz"),
            Map.entry("TIMESTAMPTZ_NS", "timestamp"));

    private static final Map<String, String> SCALARS = Map.ofEntries(
            Map.entry("boolean", "BOOLEAN"),
            Map.entry("byte", "TINYINT"),
            Map.entry("short", "SMALLINT"),
            Map.entry("integer", "INTEGER"),
            Map.entry("long", "BIGINT"),
            Map.entry("float", "FLOAT"),
            Map.entry("double", "DOUBLE"),
            Map.entry("binary", "BLOB"),
            Map.entry("date", "DATE"),
            Map.entry("timestamp", "TIMESTAMP WITH TIME ZONE"),
            Map.entry("timestamp_ntz", "TIMESTAMP"));

    List<TableField> fields(StructType struct) {
        return struct.fields().stream()
                .map(field -> of(field.getName(), field.getDataType())
                        .storedAs(
                                mapping.equalsIgnoreCase("id")
                                        ? Math.toIntExact(field.getMetadata().getLong(ID))
                                        : TableField.NO_ID,
                                List.of(physicalName(field))))
                .toList();
    }

    String physicalName(StructField field) {
        return isMapped() ? field.getMetadata().getString(PHYSICAL_NAME) : field.getName();
    }

    boolean isMapped() {
        return !mapping.equalsIgnoreCase("none");
    }

    String sqlType(DataType type) {
        return of("", type).type();
    }

    /** Returns the name of the type that holds the values of one of the engine's scalar types. */
    static Optional<String> scalarFor(String sqlType) {
        if (sqlType.startsWith("DECIMAL")) {
            return Optional.of(sqlType.toLowerCase(Locale.ROOT));
        }
        return RowCast.isText(sqlType)
                ? Optional.of("string")
                : SCALARS.entrySet().stream()
                        .filter(scalar -> scalar.getValue().equals(sqlType))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .or(() -> Optional.ofNullable(STAND_INS.get(sqlType)));
    }

    private TableField of(String name, DataType type) {
        if (type instanceof StructType struct) {
            return TableField.nested(name, SqlType.Kind.STRUCT, fields(struct));
        } else if (type instanceof ArrayType array) {
            return TableField.nested(name, SqlType.Kind.LIST, List.of(of(name, array.getElementType())));
        } else if (type instanceof MapType map) {
            return TableField.nested(
                    name, SqlType.Kind.MAP, List.of(of(name, map.getKeyType()), of(name, map.getValueType())));
        } else if (type instanceof DecimalType decimal) {
            return TableField.scalar(name, "DECIMAL(" + decimal.getPrecision() + "," + decimal.getScale() + ")");
        }
        String scalar = type instanceof StringType ? "VARCHAR" : SCALARS.get(type.toString());
        return scalar == null ? TableField.refused(name, "the type " + type) : TableField.scalar(name, scalar);
    }
}

package io.akkord.table.internal.iceberg;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.parquet.TableField;
import io.akkord.table.internal.value.SqlType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/** Translates the types and values of an Iceberg table. */
final class IcebergSchema {
    private final TableMetadata metadata;
    private final NameMapping names;

    IcebergSchema(TableMetadata metadata) {
        this.metadata = metadata;
        this.names = NameMappingParser.fromJson(metadata.property(TableProperties.DEFAULT_NAME_MAPPING, "[]"));
    }

    List<TableField> fields(List<Types.NestedField> fields) {
        return fields.stream().map(this::of).toList();
    }

    /** Returns the fields with these ids in their latest types. A delete file may compare fields that were dropped since. */
    List<TableField> fieldsWithIds(List<Integer> ids) {
        return metadata.schemas().stream()
                .filter(schema -> ids.stream().allMatch(id -> schema.findField(id) != null))
                .reduce((earlier, later) -> later)
                .map(schema -> fields(TypeUtil.select(schema, Set.copyOf(ids)).columns()))
                .orElseThrow(() -> new IllegalStateException(
                        "a delete file compares the fields " + ids + ", which no schema has"));
    }

    private TableField of(Types.NestedField field) {
        Object initial = field.initialDefault();
        return of(field.name(), field.type())
                .storedAs(
                        field.fieldId(),
                        Stream.ofNullable(names.find(field.fieldId()))
                                .flatMap(mapped -> mapped.names().stream())
                                .sorted()
                                .toList())
                .withFallback(sql(field.type(), initial));
    }

    private TableField of(String name, Type type) {
        if (type.isNestedType()) {
            return TableField.nested(
                    name,
                    SqlType.Kind.valueOf(type.typeId().name()),
                    fields(type.asNestedType().fields()));
        }
        String scalar = switch (type.typeId()) {
            case BOOLEAN, INTEGER, FLOAT, DOUBLE, DATE, TIME, UUID ->
                type.typeId().name();
            case UNKNOWN -> "INTEGER";
            case LONG -> "BIGINT";
            case STRING -> "VARCHAR";
            case FIXED, BINARY -> "BLOB";
            case TIMESTAMP ->
                ((Types.TimestampType) type).shouldAdjustToUTC() ? "TIMESTAMP WITH TIME ZONE" : "TIMESTAMP";
            case TIMESTAMP_NANO ->
                ((Types.TimestampNanoType) type).shouldAdjustToUTC() ? "TIMESTAMPTZ_NS" : "TIMESTAMP_NS";
            case DECIMAL ->
                "DECIMAL(" + ((Types.DecimalType) type).precision() + "," + ((Types.DecimalType) type).scale() + ")";
            default -> "";
        };
        return scalar.isEmpty() ? TableField.refused(name, "the type " + type) : TableField.scalar(name, scalar);
    }

    /** Returns SQL that a cast turns into a value that the library has read. */
    static String sql(Type type, @Nullable Object value) {
        if (value == null) {
            return "NULL";
        } else if (value instanceof ByteBuffer bytes) {
            return "unhex('" + HexFormat.of().formatHex(ByteBuffers.toByteArray(bytes)) + "')";
        }
        return switch (type.typeId()) {
            case DATE -> "DATE '1970-01-01' + " + ((Number) value).intValue();
            case TIME, TIMESTAMP -> "make_timestamp(" + ((Number) value).longValue() + ")";
            case TIMESTAMP_NANO -> "make_timestamp_ns(" + ((Number) value).longValue() + ")";
            case FLOAT, DOUBLE -> Sql.text(((Number) value).doubleValue());
            default -> Sql.text(value);
        };
    }
}

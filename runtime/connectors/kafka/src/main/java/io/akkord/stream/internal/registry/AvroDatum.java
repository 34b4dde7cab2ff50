package io.akkord.stream.internal.registry;

import io.akkord.api.internal.UnicodeText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversion;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericEnumSymbol;
import org.apache.avro.generic.GenericFixed;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/** Converts Java values to Avro's generic ones. It refuses a value that the schema would round or leave out. */
final class AvroDatum {

    private static final GenericData LOGICAL = new GenericData();

    static {
        Stream.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMillisConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion(),
                        new TimeConversions.LocalTimestampNanosConversion())
                .forEach(LOGICAL::addLogicalTypeConversion);
    }

    private AvroDatum() {}

    static @Nullable Object of(@Nullable Object given, Schema schema) {
        Object value = given instanceof Optional<?> optional ? optional.orElse(null) : given;
        if (value == null) {
            if (!schema.isNullable()) {
                throw new IllegalArgumentException(
                        "it has no value, but its Avro type " + schema.getName() + " needs one");
            }
            return null;
        }
        LogicalType logical = schema.getLogicalType();
        Conversion<?> conversion = logical == null ? null : LOGICAL.getConversionByClass(value.getClass(), logical);
        Object datum = conversion == null ? plain(value, schema) : converted(value, schema, conversion);
        if (datum == null) {
            throw new IllegalArgumentException("this " + value.getClass().getSimpleName()
                    + " does not fit the Avro type " + (logical == null ? schema.getName() : logical.getName())
                    + " exactly; convert or round it first");
        }
        return datum;
    }

    private static @Nullable Object converted(Object value, Schema schema, Conversion<?> conversion) {
        try {
            Object raw = Conversions.convertToRawType(value, schema, schema.getLogicalType(), conversion);
            // The conversion of decimals itself refuses to round.
            return value instanceof BigDecimal
                            || value.equals(
                                    Conversions.convertToLogicalType(raw, schema, schema.getLogicalType(), conversion))
                    ? raw
                    : null;
        } catch (AvroRuntimeException | ArithmeticException e) {
            return null;
        }
    }

    /** Returns null if the value does not fit. */
    private static @Nullable Object plain(Object value, Schema schema) {
        boolean isWhole =
                value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
        long whole = isWhole ? ((Number) value).longValue() : 0;
        boolean isText = value instanceof CharSequence
                || value instanceof Enum
                || value instanceof GenericEnumSymbol
                || value instanceof UUID;
        String text = value instanceof Enum<?> constant ? constant.name() : isText ? value.toString() : "";
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> value instanceof Boolean ? value : null;
            case INT -> isWhole && whole == (int) whole ? (int) whole : null;
            case LONG -> isWhole ? whole : null;
            case FLOAT -> value instanceof Float ? value : null;
            case DOUBLE -> value instanceof Double || value instanceof Float ? ((Number) value).doubleValue() : null;
            case STRING -> isText ? new Utf8(UnicodeText.toUtf8("the string", text)) : null;
            case ENUM -> schema.hasEnumSymbol(text) ? new GenericData.EnumSymbol(schema, text) : null;
            case BYTES -> bytes(value).map(ByteBuffer::wrap).orElse(null);
            case FIXED ->
                bytes(value)
                        .filter(bytes -> bytes.length == schema.getFixedSize())
                        .map(bytes -> new GenericData.Fixed(schema, bytes))
                        .orElse(null);
            case ARRAY -> value instanceof Collection<?> all ? elements(all, schema.getElementType()) : null;
            case MAP -> value instanceof Map<?, ?> all ? entries(all, schema.getValueType()) : null;
            case RECORD ->
                AvroFields.of(value, schema)
                        .map(fields -> record(fields, schema))
                        .orElse(null);
            case UNION -> branch(value, schema);
        };
    }

    private static Optional<byte[]> bytes(Object value) {
        if (value instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return Optional.of(bytes);
        }
        return Optional.ofNullable(
                value instanceof GenericFixed fixed ? fixed.bytes() : value instanceof byte[] bytes ? bytes : null);
    }

    private static Object elements(Collection<?> all, Schema schema) {
        List<@Nullable Object> elements = new ArrayList<>();
        all.forEach(each -> elements.add(of(each, schema)));
        return elements;
    }

    private static Object entries(Map<?, ?> all, Schema schema) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        all.forEach((key, each) -> entries.put(key.toString(), of(each, schema)));
        return entries;
    }

    private static Object record(Map<String, Object> fields, Schema schema) {
        GenericData.Record record = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
            try {
                record.put(
                        field.pos(),
                        field.hasDefaultValue() && !fields.containsKey(field.name())
                                ? GenericData.get().getDefaultValue(field)
                                : of(fields.remove(field.name()), field.schema()));
            } catch (IllegalArgumentException e) {
                throw like(List.of(e), "field " + field.name() + ": " + e.getMessage());
            }
        }
        if (!fields.isEmpty()) {
            throw new IllegalArgumentException(
                    "the Avro record " + schema.getName() + " has no fields " + fields.keySet());
        }
        return record;
    }

    /** Takes the branch that is named like the value's class, or else the first that fits. */
    private static @Nullable Object branch(Object value, Schema union) {
        String name = value instanceof IndexedRecord record
                ? record.getSchema().getName()
                : value.getClass().getSimpleName();
        for (Schema branch : union.getTypes()) {
            if (branch.getName().equalsIgnoreCase(name)) {
                return of(value, branch);
            }
        }
        List<IllegalArgumentException> problems = new ArrayList<>();
        for (Schema branch : union.getTypes()) {
            try {
                if (!branch.isNullable()) {
                    return of(value, branch);
                }
            } catch (IllegalArgumentException e) {
                problems.add(e);
            }
        }
        throw like(
                problems,
                problems.stream().map(each -> String.valueOf(each.getMessage())).collect(Collectors.joining(", and ")));
    }

    /** The program is only to blame if it is to blame for each cause. */
    private static IllegalArgumentException like(List<IllegalArgumentException> causes, String message) {
        return !causes.isEmpty() && causes.stream().allMatch(AvroFields.MismatchException.class::isInstance)
                ? new AvroFields.MismatchException(message)
                : new IllegalArgumentException(message, causes.isEmpty() ? null : causes.get(0));
    }
}

package io.akkord.table.internal.convert;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.ToJava;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings values of any class into the form in which {@link io.akkord.table.internal.value.ToEngine} writes a type, and refuses those that
 * the engine's cast would change. A struct becomes the list of its fields. For one thread.
 */
public final class Conformed {
    private final ToJava numbers = new ToJava();
    private final Map<String, Boolean> areNumbers = new HashMap<>();
    private final Map<Class<?>, String> families = new HashMap<>();

    public @Nullable Object value(@Nullable Object given, SqlType type) {
        Object value = Fields.unwrapped(given);
        if (value == null) {
            return null;
        }
        return switch (type.kind()) {
            case SCALAR -> scalar(value, type);
            case LIST -> list(Fields.elements(value).orElseThrow(() -> misfit(value, type)), type.child(0));
            case STRUCT -> struct(Fields.of(value).orElseThrow(() -> misfit(value, type)), type);
            case MAP ->
                map(
                        value instanceof Map<?, ?> map ? map : Fields.of(value).orElseThrow(() -> misfit(value, type)),
                        type);
            case TUPLE -> throw new TableException("a Java value cannot become a " + type + "; name its fields");
        };
    }

    List<@Nullable Object> row(@Nullable Object row, SqlType type) {
        return struct(Fields.ofRow(row), type);
    }

    private List<@Nullable Object> list(Collection<?> elements, SqlType type) {
        boolean isUnordered =
                elements instanceof Set && !(elements instanceof SortedSet || elements instanceof LinkedHashSet);
        List<@Nullable Object> values = new ArrayList<>();
        ordered(elements, isUnordered).forEach(element -> values.add(value(element, type)));
        return values;
    }

    private Map<@Nullable Object, @Nullable Object> map(Map<?, ?> entries, SqlType type) {
        Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
        ordered(entries.entrySet(), !(entries instanceof SortedMap || entries instanceof LinkedHashMap))
                .forEach(entry ->
                        values.put(value(entry.getKey(), type.child(0)), value(entry.getValue(), type.child(1))));
        if (values.size() < entries.size()) {
            throw misfit(entries, type);
        }
        return values;
    }

    private static <T> Stream<T> ordered(Collection<T> elements, boolean isUnordered) {
        return isUnordered ? elements.stream().sorted(Comparator.comparing(String::valueOf)) : elements.stream();
    }

    /** A missing field is NULL. */
    private List<@Nullable Object> struct(Map<String, @Nullable Object> fields, SqlType type) {
        List<@Nullable Object> values = new ArrayList<>();
        int found = 0;
        for (int i = 0; i < type.names().size(); i++) {
            String name = type.names().get(i);
            found += fields.containsKey(name) ? 1 : 0;
            try {
                values.add(value(fields.get(name), type.child(i)));
            } catch (TableException e) {
                throw new TableException(Sql.name(name) + ": " + e.getMessage(), e);
            }
        }
        if (found < fields.size()) {
            throw new TableException("a value has the fields " + fields.keySet() + ", but only " + type.names()
                    + " are expected; remove the others, or declare them");
        }
        return values;
    }

    private @Nullable Object scalar(Object value, SqlType type) {
        if (value instanceof Number && areNumbers.computeIfAbsent(type.text(), any -> type.isNumber())) {
            return numbers.convert(value, classOf(type.text()));
        }
        boolean isScalar = !(value instanceof Map)
                && Fields.elements(value).isEmpty()
                && Fields.of(value).isEmpty();
        if (!isScalar || !familyOf(value).equals(family(type))) {
            throw misfit(value, type);
        }
        return value;
    }

    private String familyOf(Object value) {
        return families.computeIfAbsent(
                value instanceof Enum ? String.class : value.getClass(),
                type -> family(TypeInference.of(type, List.of())));
    }

    /** The types that are written from the same Java classes. A finer time than the type holds is refused later. */
    private static String family(SqlType type) {
        return switch (type.text()) {
            case "TIMESTAMP_NS" -> "TIMESTAMP";
            case "TIMESTAMPTZ_NS" -> "TIMESTAMP WITH TIME ZONE";
            case "TIME_NS" -> "TIME";
            case "JSON" -> "VARCHAR";
            default -> type.text().startsWith("ENUM") ? "VARCHAR" : type.text();
        };
    }

    private static Class<?> classOf(String type) {
        return switch (type) {
            case "FLOAT" -> Float.class;
            case "DOUBLE" -> Double.class;
            case "INTEGER" -> Integer.class;
            case "BIGINT" -> Long.class;
            default -> type.startsWith("DECIMAL") ? BigDecimal.class : BigInteger.class;
        };
    }

    private static TableException misfit(Object value, SqlType type) {
        return new TableException("the " + value.getClass().getSimpleName() + " "
                + UnicodeText.truncate(value.toString(), 80) + " is not a valid " + type + "; use values of that type");
    }
}

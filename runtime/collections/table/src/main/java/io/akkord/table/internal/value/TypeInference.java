package io.akkord.table.internal.value;

import static java.util.Map.entry;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.SqlType.Kind;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.Interval;
import io.akkord.table.schema.TableException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which type of the engine holds the values of a Java type. What the declaration leaves open, such as a scale, the values tell. */
public final class TypeInference {
    private static final int MOST_DIGITS = 38;
    /** For decimals that are not known yet; two of them can still be multiplied. */
    private static final int USUAL_SCALE = 9;

    private static final int DEEPEST = 32;
    private static final String INSTANT = "TIMESTAMP WITH TIME ZONE";

    private static final Map<Class<?>, String> SCALARS = Map.ofEntries(
            entry(Boolean.class, "BOOLEAN"),
            entry(Byte.class, "TINYINT"),
            entry(Short.class, "SMALLINT"),
            entry(Integer.class, "INTEGER"),
            entry(Long.class, "BIGINT"),
            entry(BigInteger.class, "HUGEINT"),
            entry(Float.class, "FLOAT"),
            entry(Double.class, "DOUBLE"),
            entry(Character.class, "VARCHAR"),
            entry(String.class, "VARCHAR"),
            entry(byte[].class, "BLOB"),
            entry(UUID.class, "UUID"),
            entry(LocalDate.class, "DATE"),
            entry(LocalTime.class, "TIME"),
            entry(OffsetTime.class, "TIME WITH TIME ZONE"),
            entry(LocalDateTime.class, "TIMESTAMP"),
            entry(Instant.class, INSTANT),
            entry(OffsetDateTime.class, INSTANT),
            entry(ZonedDateTime.class, INSTANT),
            entry(Duration.class, "INTERVAL"),
            entry(Period.class, "INTERVAL"),
            entry(Interval.class, "INTERVAL"));
    private static final Map<String, String> WITH_NANOS =
            Map.of("TIME", "TIME_NS", "TIMESTAMP", "TIMESTAMP_NS", INSTANT, "TIMESTAMPTZ_NS");

    private TypeInference() {}

    /** @param values those that are known */
    public static SqlType of(Type declared, Collection<?> values) {
        return of(declared, values.stream(), "a value", 0);
    }

    /** A column for each component. */
    public static List<Column> columns(Class<?> recordType, Collection<?> records) {
        SqlType row = struct(recordType, records, 0);
        return IntStream.range(0, row.names().size())
                .mapToObj(i -> new Column(row.names().get(i), row.child(i).toString()))
                .toList();
    }

    private static SqlType of(Type declared, Stream<?> given, String place, int depth) {
        if (depth > DEEPEST) {
            throw new TableException(place + " contains itself, or is nested more than " + DEEPEST
                    + " deep; no column can hold such a value");
        }
        List<?> values = given.filter(Objects::nonNull).toList();
        Class<?> type = JavaTypes.raw(declared) == Object.class
                ? common(values, place)
                : JavaTypes.boxed(JavaTypes.raw(declared));
        Type first = JavaTypes.argument(type.isArray() ? type : declared, 0);
        String scalar = Enum.class.isAssignableFrom(type) ? "VARCHAR" : SCALARS.get(type);
        if (scalar != null) {
            boolean hasNanos = WITH_NANOS.containsKey(scalar) && values.stream().anyMatch(TimeTexts::hasNanos);
            return SqlType.scalar(hasNanos ? WITH_NANOS.getOrDefault(scalar, scalar) : scalar);
        } else if (type == BigDecimal.class) {
            return decimal(values);
        } else if (type.isRecord()) {
            return struct(type, values, depth);
        } else if (type == Optional.class) {
            return of(first, values.stream().flatMap(value -> ((Optional<?>) value).stream()), place, depth + 1);
        } else if (type.isArray() || Collection.class.isAssignableFrom(type)) {
            Stream<?> elements = values.stream().flatMap(value -> JavaTypes.elements(value).stream());
            return SqlType.nested(Kind.LIST, List.of(), List.of(of(first, elements, place, depth + 1)));
        } else if (Map.class.isAssignableFrom(type)) {
            Stream<?> keys = values.stream().flatMap(map -> ((Map<?, ?>) map).keySet().stream());
            Stream<?> mapped = values.stream().flatMap(map -> ((Map<?, ?>) map).values().stream());
            return SqlType.nested(
                    Kind.MAP,
                    List.of(),
                    List.of(
                            of(first, keys, place, depth + 1),
                            of(JavaTypes.argument(declared, 1), mapped, place, depth + 1)));
        }
        throw new TableException(place + " has the type " + type.getTypeName()
                + ", which no column can hold; use numbers, strings, enums,"
                + " UUID, byte[], java.time, or records, lists, maps and Optionals of those");
    }

    private static SqlType struct(Class<?> type, Collection<?> records, int depth) {
        List<String> names = new ArrayList<>();
        List<SqlType> fields = new ArrayList<>();
        for (RecordComponent component : JavaTypes.components(type)) {
            Stream<?> values = records.stream().map(record -> JavaTypes.valueOf(component, record));
            names.add(component.getName());
            fields.add(of(component.getGenericType(), values, JavaTypes.nameOf(component), depth + 1));
        }
        return SqlType.nested(Kind.STRUCT, names, fields);
    }

    private static SqlType decimal(List<?> values) {
        List<BigDecimal> all = values.stream().map(BigDecimal.class::cast).toList();
        int scale =
                all.stream().mapToInt(value -> Math.max(0, value.scale())).max().orElse(USUAL_SCALE);
        // No wider than needed: beside a type without room for more places, the engine rounds finer values.
        int whole = all.stream()
                .mapToInt(value -> Math.max(1, value.precision() - value.scale()))
                .max()
                .orElse(MOST_DIGITS);
        return SqlType.scalar(
                "DECIMAL(" + Math.min(whole + scale, MOST_DIGITS) + "," + Math.min(scale, MOST_DIGITS) + ")");
    }

    private static Class<?> common(List<?> values, String place) {
        List<Class<?>> types =
                values.stream().<Class<?>>map(TypeInference::typeOf).distinct().toList();
        if (types.size() > 1) {
            throw new TableException(
                    place + " mixes " + Sql.list(types, Class::getSimpleName) + "; use values of one type");
        }
        return types.isEmpty() ? Object.class : types.getFirst();
    }

    private static Class<?> typeOf(Object value) {
        return Stream.<Class<?>>of(Collection.class, Map.class, Enum.class)
                .filter(type -> type.isInstance(value))
                .findFirst()
                .orElse(value.getClass());
    }
}

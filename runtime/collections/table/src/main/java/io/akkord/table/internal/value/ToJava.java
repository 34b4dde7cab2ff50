package io.akkord.table.internal.value;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Interval;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a value of a row as the type that a program has declared, unless that would change it. For one thread. */
public final class ToJava {
    private final Map<List<?>, RecordMaker> makers = new HashMap<>();

    /** @param column for the message */
    public @Nullable Object convert(@Nullable Object value, Type type, String column) {
        try {
            return convert(value, type);
        } catch (TableException e) {
            throw new TableException("column " + Sql.name(column) + ": " + e.getMessage(), e);
        }
    }

    /** What makes a record of each row, or a value of its only column. Columns that do not fit are refused at once. */
    public Function<List<@Nullable Object>, @Nullable Object> rowsAs(Class<?> type, List<String> names) {
        if (NamedValues.class.isAssignableFrom(type)) {
            return row -> NamedValues.of(type, names, row);
        }
        if (type.isRecord() && type != Interval.class) {
            return new RecordMaker(type, names, this)::make;
        }
        if (names.size() != 1) {
            throw new TableException(type.getSimpleName() + " is not a record, and the table has " + names.size()
                    + " columns; use a record, or select one column");
        }
        return row -> convert(row.getFirst(), type, names.getFirst());
    }

    /** @throws TableException if the type does not hold the value */
    public @Nullable Object convert(@Nullable Object value, Type declared) {
        Class<?> type = JavaTypes.raw(declared);
        if (type == Optional.class) {
            return Optional.ofNullable(convert(value, JavaTypes.argument(declared, 0)));
        } else if (value == null && type.isPrimitive()) {
            throw new TableException("NULL is not a valid " + type
                    + "; replace it with coalesce, filter it out, or use a type that can be null");
        } else if (value == null
                || type == Object.class
                || (value.getClass() == JavaTypes.boxed(type) && declared instanceof Class)) {
            return value;
        }
        Object converted = value instanceof List<?> list
                ? elements(list, declared)
                : value instanceof Map<?, ?> map ? entries(map, declared) : scalar(value, JavaTypes.boxed(type));
        if (!JavaTypes.boxed(type).isInstance(converted)) {
            throw new TableException(String.format(
                    "the %s %s is not a valid %s%s; use another type, or cast or round in the query",
                    value.getClass().getSimpleName(),
                    UnicodeText.truncate(value.toString(), 80),
                    type.getSimpleName(),
                    type.isEnum() ? " " + Arrays.toString(type.getEnumConstants()) : ""));
        }
        return converted;
    }

    private Object elements(List<?> list, Type declared) {
        Class<?> type = JavaTypes.raw(declared);
        List<@Nullable Object> elements = new ArrayList<>(list.size());
        list.forEach(element -> elements.add(convert(element, JavaTypes.argument(declared, 0))));
        if (type.isArray()) {
            Object array = Array.newInstance(type.getComponentType(), elements.size());
            IntStream.range(0, elements.size()).forEach(i -> Array.set(array, i, elements.get(i)));
            return array;
        }
        return type == Set.class ? new LinkedHashSet<>(elements) : elements;
    }

    private Object entries(Map<?, ?> map, Type declared) {
        Class<?> type = JavaTypes.raw(declared);
        if (type.isRecord()) {
            List<String> names = map.keySet().stream().map(String::valueOf).toList();
            if (NamedValues.class.isAssignableFrom(type)) {
                return NamedValues.of(type, names, new ArrayList<>(map.values()));
            }
            return makers.computeIfAbsent(List.of(type, names), key -> new RecordMaker(type, names, this))
                    .make(new ArrayList<>(map.values()));
        } else if (!Map.class.isAssignableFrom(type)) {
            return map;
        }
        Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
        map.forEach((key, value) -> entries.put(
                convert(key, JavaTypes.argument(declared, 0)), convert(value, JavaTypes.argument(declared, 1))));
        return entries;
    }

    /** Something of another type if it cannot be done. */
    private static @Nullable Object scalar(Object value, Class<?> type) {
        if (type.isInstance(value)) {
            return value;
        } else if (value instanceof Number number) {
            return NumberConversion.as(number, type);
        } else if (value instanceof String text) {
            return text(text, type);
        } else if (value instanceof Instant time && time.isAfter(Instant.MIN) && time.isBefore(Instant.MAX)) {
            return type == ZonedDateTime.class ? time.atZone(ZoneOffset.UTC) : time.atOffset(ZoneOffset.UTC);
        } else if (value instanceof LocalDateTime time && time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            return time.toLocalDate();
        } else if (value instanceof LocalDate date) {
            return date.atStartOfDay();
        } else if (value instanceof Interval interval) {
            return interval(interval, type);
        }
        return value instanceof UUID ? value.toString() : null;
    }

    /** A day has 24 hours in UTC, and so in the difference of two timestamps. */
    @SuppressWarnings("JavaPeriodGetDays") // of a period without months
    private static @Nullable Object interval(Interval interval, Class<?> type) {
        if (type == Period.class) {
            return interval.time().isZero() ? interval.period() : null;
        }
        return interval.period().toTotalMonths() == 0
                ? interval.time().plusDays(interval.period().getDays())
                : null;
    }

    private static @Nullable Object text(String text, Class<?> type) {
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(text))
                    .findFirst()
                    .orElse(null);
        } else if (type == UUID.class && text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}")) {
            return UUID.fromString(text);
        }
        return text.length() == 1 ? text.charAt(0) : null;
    }
}

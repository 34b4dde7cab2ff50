package io.akkord.table.internal.convert;

import io.akkord.table.internal.value.JavaTypes;
import io.akkord.table.internal.value.NamedValues;
import io.akkord.table.schema.Interval;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Looks into values of any class. */
final class Fields {
    /** The only column of values that have no fields. */
    static final String VALUE = "value";

    private Fields() {}

    /** Returns the fields of a row, a record or a map whose keys are strings. */
    static Optional<Map<String, @Nullable Object>> of(Object value) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        switch (value) {
            case NamedValues row -> {
                if (row.names().size() != row.values().size()) {
                    throw new TableException("a row has the names " + row.names() + ", but "
                            + row.values().size() + " values; give it one value for each name");
                }
                IntStream.range(0, row.names().size())
                        .forEach(
                                i -> fields.put(row.names().get(i), row.values().get(i)));
                if (fields.size() < row.names().size()) {
                    throw new TableException("a row has the names " + row.names() + "; make them distinct");
                }
            }
            case Record _
            when !(value instanceof Interval) -> {
                for (RecordComponent component : JavaTypes.components(value.getClass())) {
                    fields.put(component.getName(), JavaTypes.valueOf(component, value));
                }
            }
            case Map<?, ?> map
            when map.keySet().stream().allMatch(String.class::isInstance) -> {
                map.forEach((key, entry) -> fields.put((String) key, entry));
                // Other maps may have another order in each process.
                return Optional.of(
                        map instanceof LinkedHashMap || map instanceof SortedMap ? fields : new TreeMap<>(fields));
            }
            case null, default -> {
                return Optional.empty();
            }
        }
        return Optional.of(fields);
    }

    /** Returns the cells of a value that becomes a row. */
    static Map<String, @Nullable Object> ofRow(@Nullable Object value) {
        if (value == null) {
            throw new TableException("a record is null and cannot become a row; filter it out");
        }
        return of(value).orElseGet(() -> Map.of(VALUE, value));
    }

    /** Returns the elements of a collection, or of an array that is not a blob. */
    static Optional<Collection<?>> elements(Object value) {
        if (value instanceof Collection<?> elements) {
            return Optional.of(elements);
        }
        if (!value.getClass().isArray() || value instanceof byte[]) {
            return Optional.empty();
        }
        List<?> elements = IntStream.range(0, Array.getLength(value))
                .mapToObj(i -> Array.get(value, i))
                .toList();
        return Optional.of(elements);
    }

    static @Nullable Object unwrapped(@Nullable Object value) {
        return value instanceof Optional<?> optional ? unwrapped(optional.orElse(null)) : value;
    }
}

package io.akkord.table.internal.convert;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.value.SqlType.Kind;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers the narrowest type that holds some values. NULL decides nothing, numbers widen, and the fields of structs are united.
 * Maps are structs if their keys are strings, and either all of them have the same keys or their values have no common type.
 * The result does not depend on how the values are divided into partitions.
 */
final class ValueTypes {
    static final SqlType NULL = SqlType.scalar("\"NULL\"");

    // These take the place of the word STRUCT in a type that was made of maps.
    private static final String SAME_KEYS = "maps with the same keys";
    private static final String OTHER_KEYS = "maps with different keys";

    private static final int MOST_UNITED_KEYS = 256;
    private static final int DEEPEST = 32;
    private static final int MOST_DIGITS = 38;
    private static final List<String> WHOLE = List.of("TINYINT", "SMALLINT", "INTEGER", "BIGINT", "HUGEINT");
    private static final List<Integer> WHOLE_DIGITS = List.of(3, 5, 10, 19, MOST_DIGITS);
    private static final Map<String, String> WITH_NANOS =
            Map.of("TIME", "TIME_NS", "TIMESTAMP", "TIMESTAMP_NS", "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ_NS");

    private ValueTypes() {}

    /** Returns a struct with all fields of the rows. */
    static SqlType ofRows(Collection<?> rows) {
        return struct(rows.stream().map(Fields::ofRow).toList(), "", 0);
    }

    private static SqlType struct(List<Map<String, @Nullable Object>> rows, String place, int depth) {
        Map<String, List<@Nullable Object>> columns = new LinkedHashMap<>();
        rows.forEach(row -> row.forEach((name, value) ->
                columns.computeIfAbsent(name, any -> new ArrayList<>()).add(value)));
        List<SqlType> types = new ArrayList<>();
        columns.forEach((name, values) -> types.add(of(values.stream(), inside(place, name), depth + 1)));
        return SqlType.nested(Kind.STRUCT, List.copyOf(columns.keySet()), types);
    }

    private static String inside(String place, String name) {
        return (place.isEmpty() ? "the column " : place + ".") + Sql.name(name);
    }

    private static SqlType of(Stream<?> values, String place, int depth) {
        if (depth > DEEPEST) {
            throw new TableException(
                    "a value contains itself, or is nested more than " + DEEPEST + " deep; no column can hold it");
        }
        Map<Class<?>, List<Object>> byClass = values.<Object>map(Fields::unwrapped)
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(
                        value -> value instanceof Map ? Map.class : value.getClass(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byClass.values().stream()
                .map(alike -> ofAlike(alike, place, depth))
                .reduce(NULL, (one, other) -> merged(one, other, place));
    }

    private static SqlType ofAlike(List<Object> values, String place, int depth) {
        Object first = values.getFirst();
        if (Fields.elements(first).isPresent()) {
            return list(of(
                    values.stream().flatMap(each -> Fields.elements(each).orElseThrow().stream()), place, depth + 1));
        }
        if (first instanceof Map) {
            return ofMaps(values.stream().<Map<?, ?>>map(Map.class::cast).toList(), place, depth);
        }
        if (Fields.of(first).isPresent()) {
            return struct(fieldsOf(values), place, depth);
        }
        try {
            return TypeInference.of(first instanceof Enum ? String.class : first.getClass(), values);
        } catch (TableException unsupported) {
            throw new TableException(place + ": " + unsupported.getMessage(), unsupported);
        }
    }

    private static List<Map<String, @Nullable Object>> fieldsOf(List<?> values) {
        return values.stream().map(Fields::of).flatMap(Optional::stream).toList();
    }

    private static SqlType ofMaps(List<Map<?, ?>> maps, String place, int depth) {
        List<Map<String, @Nullable Object>> structs = fieldsOf(maps);
        boolean areAlike = maps.stream()
                .allMatch(map -> map.keySet().equals(maps.getFirst().keySet()));
        if (structs.size() == maps.size()
                && (areAlike
                        || structs.stream()
                                        .flatMap(map -> map.keySet().stream())
                                        .distinct()
                                        .count()
                                <= MOST_UNITED_KEYS)) {
            return marked(struct(structs, place, depth), areAlike ? SAME_KEYS : OTHER_KEYS);
        }
        return map(
                of(maps.stream().flatMap(map -> map.keySet().stream()), place, depth + 1),
                of(maps.stream().flatMap(map -> map.values().stream()), place, depth + 1));
    }

    private static SqlType marked(SqlType struct, String mark) {
        return new SqlType(Kind.STRUCT, mark, struct.names(), struct.children());
    }

    /** Decides for each struct that was made of maps whether it stays one, once all values have been seen. */
    static SqlType settled(SqlType type) {
        if (type.text().equals(OTHER_KEYS)
                || (type.text().equals(SAME_KEYS) && type.names().isEmpty())) {
            try {
                return settled(asMap(type, ""));
            } catch (TableException mixed) {
                return settled(marked(type, Kind.STRUCT.name()));
            }
        }
        return type.kind() == Kind.SCALAR
                ? type
                : SqlType.nested(
                        type.kind(),
                        type.names(),
                        type.children().stream().map(ValueTypes::settled).toList());
    }

    private static SqlType mergedStructs(SqlType one, SqlType other, String place) {
        SqlType all = united(one, other, place);
        if (one.text().equals(all.text()) || other.text().equals(all.text())) {
            return all;
        }
        boolean areAlike = Stream.of(one, other)
                .allMatch(each -> each.text().equals(SAME_KEYS)
                        && each.names().size() == all.names().size());
        if (!areAlike && all.names().size() > MOST_UNITED_KEYS) {
            return asMap(all, place);
        }
        return marked(all, areAlike ? SAME_KEYS : OTHER_KEYS);
    }

    /** Unites the types of the rows of two partitions. */
    static SqlType mergedRows(SqlType one, SqlType other) {
        return united(one, other, "");
    }

    private static SqlType merged(SqlType one, SqlType other, String place) {
        if (one.equals(other) || other.equals(NULL)) {
            return one;
        } else if (one.equals(NULL)) {
            return other;
        } else if (one.kind() == Kind.LIST && other.kind() == Kind.LIST) {
            return list(merged(one.child(0), other.child(0), place));
        } else if (one.kind() == Kind.STRUCT && other.kind() == Kind.STRUCT) {
            return mergedStructs(one, other, place);
        } else if (isMapOrStruct(one) && isMapOrStruct(other)) {
            SqlType left = asMap(one, place);
            SqlType right = asMap(other, place);
            return map(merged(left.child(0), right.child(0), place), merged(left.child(1), right.child(1), place));
        } else if (one.isNumber() && other.isNumber()) {
            return SqlType.scalar(wider(one.text(), other.text()));
        } else if (other.text().equals(WITH_NANOS.get(one.text()))) {
            return other;
        } else if (one.text().equals(WITH_NANOS.get(other.text()))) {
            return one;
        }
        throw new TableException(
                place + " mixes " + settled(one) + " and " + settled(other) + "; use values of one type");
    }

    private static boolean isMapOrStruct(SqlType type) {
        return type.kind() == Kind.MAP || type.kind() == Kind.STRUCT;
    }

    private static SqlType asMap(SqlType type, String place) {
        return type.kind() == Kind.MAP
                ? type
                : map(
                        SqlType.VARCHAR,
                        type.children().stream().reduce(NULL, (one, other) -> merged(one, other, place)));
    }

    private static SqlType united(SqlType one, SqlType other, String place) {
        Map<String, SqlType> fields = new LinkedHashMap<>();
        for (SqlType struct : List.of(one, other)) {
            for (int i = 0; i < struct.names().size(); i++) {
                String name = struct.names().get(i);
                fields.merge(name, struct.child(i), (left, right) -> merged(left, right, inside(place, name)));
            }
        }
        return SqlType.nested(Kind.STRUCT, List.copyOf(fields.keySet()), List.copyOf(fields.values()));
    }

    /** A number that the wider type would change is refused when it is converted. */
    private static String wider(String one, String other) {
        if (WHOLE.contains(one) && WHOLE.contains(other)) {
            return WHOLE.get(Math.max(WHOLE.indexOf(one), WHOLE.indexOf(other)));
        }
        if (Stream.of(one, other).anyMatch(type -> type.equals("DOUBLE") || type.equals("FLOAT"))) {
            return "DOUBLE";
        }
        int scale = Math.max(scale(one), scale(other));
        int whole = Math.max(digits(one) - scale(one), digits(other) - scale(other));
        return "DECIMAL(" + Math.min(MOST_DIGITS, whole + scale) + "," + scale + ")";
    }

    private static int digits(String type) {
        return WHOLE.contains(type)
                ? WHOLE_DIGITS.get(WHOLE.indexOf(type))
                : Integer.parseInt(type, type.indexOf('(') + 1, type.indexOf(','), 10);
    }

    private static int scale(String type) {
        return WHOLE.contains(type) ? 0 : Integer.parseInt(type, type.indexOf(',') + 1, type.length() - 1, 10);
    }

    private static SqlType list(SqlType element) {
        return SqlType.nested(Kind.LIST, List.of(), List.of(element));
    }

    private static SqlType map(SqlType key, SqlType value) {
        return SqlType.nested(Kind.MAP, List.of(), List.of(key, value));
    }
}

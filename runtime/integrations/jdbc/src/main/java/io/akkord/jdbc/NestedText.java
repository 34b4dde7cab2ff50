package io.akkord.jdbc;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.SqlType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes lists, structs and maps as DuckDB does. A value within them is quoted if it could otherwise be misread.
 *
 * @param scalar gives the text of any other value
 */
record NestedText(Function<Object, String> scalar) {
    private static final Pattern NEEDS_QUOTES = Pattern.compile("(?is)|null|\\s.*|.*\\s|.*[\"'\\\\(),:=\\[\\]{}].*");

    String of(Object value, SqlType type) {
        return switch (value) {
            case List<?> list -> {
                boolean isTuple = type.kind() == SqlType.Kind.TUPLE;
                String elements = Sql.list(list.size(), i -> inner(list.get(i), type.child(isTuple ? i : 0)));
                yield isTuple ? "(" + elements + ")" : "[" + elements + "]";
            }
            case Map<?, ?> map
            when type.kind() == SqlType.Kind.MAP ->
                "{"
                        + Sql.list(
                                map.entrySet(),
                                entry -> inner(entry.getKey(), type.child(0)) + "="
                                        + inner(entry.getValue(), type.child(1)))
                        + "}";
            case Map<?, ?> struct -> {
                List<String> names = type.names();
                yield "{"
                        + Sql.list(
                                names.size(),
                                i -> quoted(names.get(i)) + ": " + inner(struct.get(names.get(i)), type.child(i)))
                        + "}";
            }
            default -> scalar.apply(value);
        };
    }

    private String inner(@Nullable Object value, SqlType type) {
        if (value == null) {
            return "NULL";
        }
        String text = of(value, type);
        boolean isPlain = type.kind() != SqlType.Kind.SCALAR
                || type.text().equals("JSON")
                || !NEEDS_QUOTES.matcher(text).matches();
        return isPlain ? text : quoted(text);
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}

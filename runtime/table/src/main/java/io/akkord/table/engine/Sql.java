package io.akkord.table.engine;

import io.akkord.table.schema.Column;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts names and texts into SQL so that they stay names and texts. */
public final class Sql {
    private Sql() {}

    public static String name(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    public static String text(Object text) {
        return "'" + text.toString().replace("'", "''") + "'";
    }

    public static String cast(String expression, String type) {
        return "CAST(" + expression + " AS " + type + ")";
    }

    /** The elements with commas between them. */
    public static <T> String list(Collection<T> elements, Function<T, String> written) {
        return elements.stream().map(written).collect(Collectors.joining(", "));
    }

    /** What stands for each number from 0 on, with commas between. */
    public static String list(int count, IntFunction<String> written) {
        return IntStream.range(0, count).mapToObj(written).collect(Collectors.joining(", "));
    }

    /** A query with these columns and no row. */
    public static String empty(List<Column> columns) {
        return "SELECT " + list(columns, column -> cast("NULL", column.type()) + " AS " + name(column.name()))
                + " WHERE false";
    }
}

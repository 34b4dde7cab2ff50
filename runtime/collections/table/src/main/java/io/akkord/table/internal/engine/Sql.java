package io.akkord.table.internal.engine;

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

    /** An entry of a WITH clause whose query is put wherever its name stands. */
    public static String inline(String name, String select) {
        return name(name) + " AS NOT MATERIALIZED (" + select + "\n)";
    }

    /** A query under a WITH clause of these entries; it may have such a clause itself, or end with a comment. */
    public static String with(List<String> entries, String select) {
        return (entries.isEmpty() ? "" : "WITH " + String.join(",\n", entries) + "\n") + "FROM (\n" + select + "\n)";
    }

    /** The rows of one or more queries after each other; as a tree, since the engine limits how deep a query is. */
    public static String unionAll(List<String> selects) {
        int half = selects.size() / 2;
        return half == 0
                ? selects.getFirst()
                : "(" + unionAll(selects.subList(0, half)) + ")\nUNION ALL ("
                        + unionAll(selects.subList(half, selects.size())) + ")";
    }
}

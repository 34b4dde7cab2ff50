package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.OutputFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A small table with awkward names and values, as SQL. */
record RandomTable(String sql, String key) {
    private static final List<String> NAMES = List.of(
            "id",
            "city",
            "1",
            "2",
            "2023",
            "25%",
            "a b",
            " pad ",
            "x,y",
            "p;q",
            "u|v",
            "#n",
            "say \"hi\"",
            "é",
            "NA",
            "two\nlines",
            "select");
    private static final List<List<String>> TEXTS = List.of(
            List.of("a", " padded ", "", " ", "x,y", "\"", "1\t2\n3\t4", "1,2\n3,4", "\r\n", "é😀", "#", "Total", "\\"),
            List.of("1", "1.50", "1e3", "-7"),
            List.of("007", "12", ""),
            List.of("NA", "NULL", "5"),
            List.of("true", "FALSE"),
            List.of("Action|War", "Drama|War"),
            List.of("red;blue", "green;red"));
    private static final List<String> DATES_AS_TEXT = List.of("2024-01-02", "01/02/2024");
    private static final Map<String, List<String>> VALUES = new TreeMap<>(Map.of(
            "BIGINT", List.of("0", "-3", "2024", "123456789012"),
            "DOUBLE", List.of("1.234", "-0.5", "1e-30", "2", "1e22", "123.456", "nan", "inf", "-inf"),
            "BOOLEAN", List.of("true", "false"),
            "DATE", List.of("2024-01-02", "1969-12-31"),
            "TIMESTAMP", List.of("2024-01-02 00:00:00", "2024-01-02 10:30:00.000001")));

    /** JSON spells a date and its text alike, so it gets no column of nothing but such text. */
    static RandomTable of(Random random, OutputFormat format, boolean hasKey) {
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        int width = 1 + random.nextInt(4);
        // The quotes of a CSV header can only tell something if one name does not need them.
        names.set(random.nextInt(width), any(random, List.of("name", "7")));
        int rows = 1 + random.nextInt(6);
        int rowOfNulls = random.nextInt(2 * rows);
        List<String> columns = new ArrayList<>();
        for (String name : names.subList(0, width)) {
            String type = random.nextBoolean() ? "VARCHAR" : any(random, List.copyOf(VALUES.keySet()));
            List<String> choices = VALUES.getOrDefault(
                    type, format != OutputFormat.JSON && random.nextInt(6) == 0 ? DATES_AS_TEXT : any(random, TEXTS));
            columns.add(column(
                    name,
                    type,
                    Sql.list(
                            rows,
                            i -> i == rowOfNulls || random.nextInt(5) == 0 ? "NULL" : Sql.text(any(random, choices)))));
        }
        if (hasKey) {
            String type = any(random, List.of("VARCHAR", "DOUBLE", "INTEGER"));
            columns.add(column("part", type, Sql.list(rows, i -> any(random, List.of("'01'", "'36'", "NULL")))));
        }
        return new RandomTable("select " + String.join(", ", columns), hasKey ? "part" : "");
    }

    private static String column(String name, String type, String values) {
        return "unnest([" + values + "])::" + type + " as " + Sql.name(name);
    }

    private static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

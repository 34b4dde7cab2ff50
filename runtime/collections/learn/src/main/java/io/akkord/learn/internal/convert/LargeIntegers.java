package io.akkord.learn.internal.convert;

import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.DType;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Stored;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the columns of a table in which different integers become the same double. Such a column still serves as a quantity, but not
 * as categories.
 *
 * @param values the distinct integers of each column that are too large for a double to hold them all exactly
 */
public record LargeIntegers(Map<String, List<String>> values) {

    /** A column with more values is not compared, and counts as merged. */
    private static final int MOST_VALUES = 20_000;

    /** Adds the names of the merged columns to the stored partitions of a table. */
    public static Task<List<Stored>> check(
            Task<List<Stored>> stored, FeatureColumns features, List<Task<Partition>> kept) {
        if (kept.isEmpty() || candidates(features).isEmpty()) {
            return stored;
        }
        Task<FeatureColumns> columns = Task.literal(features);
        List<Task<LargeIntegers>> found = kept.stream()
                .map(each -> Task.combine(LargeIntegers::read, columns, each))
                .toList();
        return Task.combine(LargeIntegers::mark, Task.reduce(found, 8, LargeIntegers::plus), stored);
    }

    private static List<Integer> candidates(FeatureColumns features) {
        return features.numbers().stream()
                .filter(place -> mayBeLarge(features.all().get(place)))
                .toList();
    }

    private static boolean mayBeLarge(Column column) {
        return column.type().matches("U?(BIG|HUGE)INT|DECIMAL\\(\\d\\d, ?0\\)");
    }

    /** Warns of the integer columns whose values have been read beyond the range in which a double is exact. */
    static Rows warnOfRounding(FeatureColumns columns, Rows rows) {
        for (int i = 0; i < columns.numbers().size(); i++) {
            Column column = columns.all().get(columns.numbers().get(i));
            int place = i;
            if (mayBeLarge(column)
                    && IntStream.range(0, rows.count()).anyMatch(row -> Math.abs(rows.at(row, place)) >= 0x1p53)) {
                warn("the column " + Sql.name(column.name()), "cast it to VARCHAR if it holds codes");
            }
        }
        return rows;
    }

    static Block warnOfRounding(String what, Block block) {
        if (block.dtype() == DType.LONG
                && LongStream.of(block.longs()).anyMatch(value -> Math.abs((double) value) >= 0x1p53)) {
            warn("the array of " + what, "number them from 0 if they are codes");
        }
        return block;
    }

    private static void warn(String subject, String advice) {
        System.getLogger(LargeIntegers.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        subject + " has integers of 2^53 or more, which a dataset rounds; " + advice
                                + ", or else subtract an offset or convert them to doubles");
    }

    public static LargeIntegers read(FeatureColumns features, Partition kept) throws SQLException, IOException {
        List<Integer> places = candidates(features);
        Map<String, List<String>> values = new TreeMap<>();
        try (Workspace workspace = Workspace.open()) {
            String from =
                    " FROM (" + KeptRows.open(workspace, kept, features.all()).select() + ")";
            String tests = places.stream()
                    .map(place -> "bool_or(" + isLarge(place) + ")")
                    .collect(Collectors.joining(", "));
            List<Integer> large = workspace
                    .query("SELECT " + tests + from, row -> whereTrue(places, row))
                    .getFirst();
            for (int place : large) {
                values.put(
                        features.all().get(place).name(),
                        workspace.query(
                                "SELECT DISTINCT " + Sql.cast("#" + (place + 1), "VARCHAR") + from + " WHERE "
                                        + isLarge(place) + " ORDER BY 1 LIMIT " + (MOST_VALUES + 1),
                                row -> row.getString(1)));
            }
        }
        return new LargeIntegers(values);
    }

    private static String isLarge(int place) {
        return "abs(" + Sql.cast("#" + (place + 1), "DOUBLE") + ") >= " + (1L << 53);
    }

    private static List<Integer> whereTrue(List<Integer> places, ResultSet row) throws SQLException {
        List<Integer> chosen = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            if (row.getBoolean(i + 1)) {
                chosen.add(places.get(i));
            }
        }
        return chosen;
    }

    public LargeIntegers plus(LargeIntegers other) {
        Map<String, List<String>> all = new TreeMap<>(values);
        other.values.forEach((column, more) -> all.merge(
                column,
                more,
                (first, second) -> Stream.concat(first.stream(), second.stream())
                        .distinct()
                        .limit(MOST_VALUES + 1)
                        .toList()));
        return new LargeIntegers(all);
    }

    public List<Stored> mark(List<Stored> stored) {
        List<String> merged = values.entrySet().stream()
                .filter(column -> areMerged(column.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return merged.isEmpty()
                ? stored
                : stored.stream().map(each -> each.withMergedColumns(merged)).toList();
    }

    private static boolean areMerged(List<String> integers) {
        return integers.size() > MOST_VALUES
                || integers.stream()
                                .map(Double::parseDouble)
                                .map(Target::nameOf)
                                .distinct()
                                .count()
                        < integers.size();
    }
}

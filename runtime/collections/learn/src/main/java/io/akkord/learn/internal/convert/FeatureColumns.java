package io.akkord.learn.internal.convert;

import io.akkord.api.internal.Recorded;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which columns of a table are the features of its rows.
 *
 * @param numbers places among all columns
 */
public record FeatureColumns(List<Column> all, List<Integer> numbers, List<Integer> texts) {

    public FeatureColumns {
        all = List.copyOf(all);
        numbers = List.copyOf(numbers);
        texts = List.copyOf(texts);
    }

    /** These columns, each as what its type makes it. */
    static FeatureColumns byType(List<Column> all, List<Integer> some) {
        some.stream()
                .map(all::get)
                .filter(column ->
                        !isNumber(column) && !isText(column) && timeType(column).isEmpty())
                .findFirst()
                .ifPresent(column -> {
                    throw new LearnException("the column " + Sql.name(column.name()) + " is a " + column.type()
                            + ", and only numbers, booleans, dates, times and strings can be"
                            + " features; leave it out, or convert it to a supported type");
                });
        Map<Boolean, List<Integer>> split =
                some.stream().collect(Collectors.partitioningBy(place -> isText(all.get(place))));
        return new FeatureColumns(all, split.getOrDefault(false, List.of()), split.getOrDefault(true, List.of()));
    }

    /** Those that a model asks for, by their names; if it knows none, and there are just as many, in their order. */
    public static FeatureColumns of(List<Column> all, Layout wanted, boolean allowsPositions) {
        List<String> names = Names.of(all);
        boolean byOrder = wanted.names().isEmpty() && Names.indexOf(wanted.name(0), names) < 0 && wanted.width() > 0;
        if (byOrder && all.size() != wanted.width()) {
            throw new LearnException(
                    "the model takes " + wanted.width() + " numbers that have no names, and there are " + all.size()
                            + " columns; provide only the feature columns in order, or name them x0, x1 and so on");
        }
        List<Integer> numbers =
                byOrder ? IntStream.range(0, all.size()).boxed().toList() : places(wanted.numbers(), names);
        List<Integer> texts = places(wanted.texts(), names);
        // A column without any value is taken for a text, and one of postal codes for whole numbers.
        for (int i = 0; i < numbers.size(); i++) {
            requireNumber(all.get(numbers.get(i)), wanted.timeType(wanted.name(i)));
        }
        texts.stream().map(all::get).forEach(FeatureColumns::requireText);
        // A workflow whose history has such a prediction goes on with it.
        if (byOrder && !allowsPositions && Recorded.mayAdd("the refusal of features by position")) {
            FeatureMatch.refusePositions(
                    names, ". If they are in its order, use Inference.byPosition or --by-position");
        }
        return new FeatureColumns(all, numbers, texts);
    }

    private static List<Integer> places(List<String> features, List<String> names) {
        return features.stream()
                .map(name -> FeatureMatch.find(name, names, "table"))
                .toList();
    }

    private static void requireNumber(Column column, Optional<String> wanted) {
        boolean fits = wanted.isEmpty() ? isNumber(column) : FeatureMatch.haveOneUnit(timeType(column), wanted);
        if (!fits && !isText(column)) {
            throw FeatureMatch.wrongType(column.name(), column.type(), wanted);
        }
    }

    private static void requireText(Column column) {
        if (!isText(column) && !isWhole(column)) {
            throw Spellings.lost(column.name(), "is a " + column.type());
        }
    }

    /** Returns the type that the column has among the {@link Layout#times()}, if it holds dates or times. */
    static Optional<String> timeType(Column column) {
        return column.type().matches("TIMESTAMP(_[MN]?S| WITH TIME ZONE|TZ)?")
                ? Optional.of("TIMESTAMP")
                : Optional.of(column.type()).filter(type -> type.equals("DATE") || type.equals("TIME"));
    }

    /** Returns the SQL that makes a number of a value of the column. */
    static String asDouble(String value, Column column) {
        if (timeType(column).isEmpty()) {
            return Sql.cast(value, "DOUBLE");
        }
        // The engine gives NULL for an infinite date, which must not pass for a missing one.
        return "if(" + value + " IS NULL, NULL, coalesce(epoch_us(" + value + ")::DOUBLE / 1000000, 'inf'))";
    }

    static boolean isText(Column column) {
        return column.type().matches("(?s)VARCHAR|ENUM\\(.*\\)");
    }

    static boolean isNumber(Column column) {
        return column.type().equals("BOOLEAN") || SqlType.parse(column.type()).isNumber();
    }

    /** Whether it can be written in one way only. */
    static boolean isWhole(Column column) {
        return column.type().matches("BOOLEAN|U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER");
    }

    Layout layout() {
        Map<String, String> times = new HashMap<>();
        numbers.stream()
                .map(all::get)
                .forEach(column -> timeType(column).ifPresent(type -> times.put(column.name(), type)));
        return new Layout(List.of(numbers.size()), names(numbers), names(texts), Optional.of(times));
    }

    private List<String> names(List<Integer> places) {
        return places.stream().map(place -> all.get(place).name()).toList();
    }

    /** So many rows of a partition from the first on, or as many as there are. */
    Rows read(KeptRows partition, long first, int most) throws SQLException {
        int count = (int) Math.min(most, partition.count() - first);
        Collector rows = new Collector(count);
        if (!numbers.isEmpty() || !texts.isEmpty()) {
            String values = Stream.concat(
                            numbers.stream().map(this::asNumber), texts.stream().map(FeatureColumns::asText))
                    .collect(Collectors.joining(", "));
            partition
                    .workspace()
                    .query(
                            "SELECT " + values + " FROM (" + partition.select() + ") LIMIT " + count + " OFFSET "
                                    + first,
                            rows);
        }
        return new Rows(count, numbers.size(), rows.values, rows.words);
    }

    private String asNumber(int place) {
        return "coalesce(" + asDouble("#" + (place + 1), all.get(place)) + ", 'nan')";
    }

    private static String asText(int place) {
        return "coalesce(" + Sql.cast("#" + (place + 1), "VARCHAR") + ", '')";
    }

    private final class Collector implements Workspace.RowReader<Boolean> {

        private final double[] values;
        private final List<List<String>> words = Stream.<List<String>>generate(ArrayList::new)
                .limit(texts.size())
                .toList();

        private int at;

        Collector(int count) {
            values = Rows.allocate(count, numbers.size());
        }

        @Override
        public Boolean read(ResultSet row) throws SQLException {
            for (int i = 0; i < numbers.size(); i++) {
                values[at++] = row.getDouble(i + 1);
            }
            for (int i = 0; i < words.size(); i++) {
                words.get(i).add(row.getString(numbers.size() + i + 1));
            }
            return true;
        }
    }
}

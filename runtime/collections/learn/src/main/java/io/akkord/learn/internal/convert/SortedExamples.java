package io.akkord.learn.internal.convert;

import io.akkord.api.Task;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.SplitKey;
import io.akkord.learn.data.internal.Stored;
import io.akkord.table.Exprs;
import io.akkord.table.SortOrder;
import io.akkord.table.Table;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns a table into examples that are sorted by a {@link SplitKey}, and counts their {@link Segment}s. Each key is a segment of its own
 * unless there are too many; then segments start at exact quantiles of the keys. Neither depends on the partitions.
 *
 * @param examples the last of their columns is the key
 * @param column the name of the user's column, for errors
 */
public record SortedExamples(TableExamples examples, String column) {

    /** The usual numbers of folds and the usual shares divide it. */
    private static final int MOST_SEGMENTS = 1200;

    private static final int KEYS_AT_ONCE = 1 << 20;
    private static final String KEY = "akkord_split_key";

    /** Refuses a gap whose unit is not that of the column. */
    public static void requireGap(Table table, String name, boolean isDuration) {
        Column column = find(table, name);
        if (FeatureColumns.timeType(column).isPresent() != isDuration) {
            throw new LearnException("the column " + Sql.name(name) + " is a " + column.type()
                    + "; give the gap as a Duration for dates and timestamps, and as a number for numbers");
        }
    }

    private static Column find(Table table, String name) {
        return table.schema().get(Names.require(name, table.columns(), "the table"));
    }

    /** Returns these columns and the key. The sort is not stable, so the other columns decide between equal keys. */
    public static Table sort(Table table, List<String> columns, SplitKey key, Optional<String> weights) {
        Table counting = weights.map(name -> table.where(
                        "try_cast(" + Sql.name(find(table, name).name()) + " AS DOUBLE) IS DISTINCT FROM 0"))
                .orElse(table);
        return counting.with(KEY, keyOf(find(table, key.column()), key.isTime()))
                .select(Stream.concat(columns.stream(), Stream.of(KEY)).toArray(String[]::new))
                .orderBy(Stream.concat(Stream.of(KEY), columns.stream())
                        .map(Exprs::asc)
                        .toArray(SortOrder[]::new));
    }

    private static String keyOf(Column column, boolean isTime) {
        String name = Sql.name(column.name());
        if (!isTime) {
            // A double holds 52 bits of the hash. Two groups with the same hash merely stay together.
            return Sql.cast("md5_number_upper(" + Sql.cast(name, "VARCHAR") + ") >> 12", "DOUBLE");
        }
        if (!FeatureColumns.isNumber(column) && FeatureColumns.timeType(column).isEmpty()) {
            throw new LearnException(
                    "the times " + name + " are a " + column.type() + "; cast them to a date, a timestamp or a number");
        }
        return FeatureColumns.asDouble(name, column);
    }

    /** @param reading gets the columns of the sorted table without the key */
    public static SortedExamples of(List<Column> all, SplitKey key, Function<List<Column>, TableExamples> reading) {
        TableExamples plain = reading.apply(all.subList(0, all.size() - 1));
        return new SortedExamples(
                with(
                        plain,
                        new FeatureColumns(
                                all,
                                plain.features().numbers(),
                                plain.features().texts())),
                key.column());
    }

    private static TableExamples with(TableExamples plain, FeatureColumns features) {
        return new TableExamples(features, plain.target(), plain.label(), plain.weight(), plain.partitionBytes());
    }

    private FeatureColumns keyColumn() {
        List<Column> all = examples.features().all();
        return new FeatureColumns(all, List.of(all.size() - 1), List.of());
    }

    /** Returns the graph that stores the partitions of the sorted table. */
    public Task<List<Stored>> store(List<Task<Partition>> kept) {
        Task<SortedExamples> self = Task.literal(this);
        Task<List<Long>> counts = Task.gather(
                kept.stream().map(each -> each.map(SortedExamples::count)).toList());
        List<Task<Keys>> keys = IntStream.range(0, kept.size())
                .mapToObj(i -> Task.combine(SortedExamples::keys, self, counts, Task.literal(i), kept.get(i)))
                .toList();
        Task<Segmenter> segmenter = Task.combine(SortedExamples::segmenter, self, Task.gather(keys));
        Task<List<Stored>> stored = Task.gather(IntStream.range(0, kept.size())
                        .mapToObj(i -> Task.flatMap(Segmenter::cut, segmenter, Task.literal(i), kept.get(i)))
                        .toList())
                .map(Stored::joined);
        return LargeIntegers.check(stored, examples.features(), kept);
    }

    public static long count(Partition kept) {
        return ((io.akkord.table.internal.engine.Rows) kept).count();
    }

    /** The first different keys of a partition, and those of its keys that are quantiles of the whole table. */
    record Keys(List<Double> distinct, List<Double> quantiles) {}

    public Keys keys(List<Long> counts, int number, Partition kept) throws SQLException, IOException {
        long total = counts.stream().mapToLong(each -> each).sum();
        long rank = counts.stream().limit(number).mapToLong(each -> each).sum();
        Set<Double> distinct = new TreeSet<>();
        List<Double> quantiles = new ArrayList<>();
        try (Workspace workspace = Workspace.open()) {
            KeptRows partition =
                    KeptRows.open(workspace, kept, examples.features().all());
            for (long first = 0; first < partition.count(); first += KEYS_AT_ONCE) {
                for (double key :
                        keyColumn().read(partition, first, KEYS_AT_ONCE).numbers()) {
                    if (!Double.isFinite(key)) {
                        throw new LearnException(
                                Sql.name(column) + " is " + (Double.isNaN(key) ? "missing" : "infinite")
                                        + " in a row, which therefore belongs to neither side of a split; leave such rows out");
                    }
                    if (distinct.size() <= MOST_SEGMENTS) {
                        distinct.add(key);
                    }
                    if (rank * MOST_SEGMENTS % total < MOST_SEGMENTS) {
                        quantiles.add(key);
                    }
                    rank++;
                }
            }
        }
        return new Keys(List.copyOf(distinct), quantiles);
    }

    public Segmenter segmenter(List<Keys> all) {
        double[] distinct = joined(all, Keys::distinct);
        return new Segmenter(
                examples,
                with(examples, keyColumn()),
                distinct.length <= MOST_SEGMENTS ? distinct : joined(all, Keys::quantiles));
    }

    private static double[] joined(List<Keys> all, Function<Keys, List<Double>> part) {
        return all.stream()
                .map(part)
                .flatMap(List::stream)
                .distinct()
                .mapToDouble(key -> key)
                .toArray();
    }
}

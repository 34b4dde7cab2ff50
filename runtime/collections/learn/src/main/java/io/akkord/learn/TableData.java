package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.learn.convert.LargeIntegers;
import io.akkord.learn.convert.SortedExamples;
import io.akkord.learn.convert.TableExamples;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.SplitKey;
import io.akkord.learn.data.Stored;
import io.akkord.learn.data.Target;
import io.akkord.table.Table;
import io.akkord.table.engine.Partition;
import io.akkord.table.engine.Rows;
import io.akkord.table.query.Query;
import io.akkord.table.value.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a table on their way to a dataset. Immutable. */
public final class TableData {

    private final Datasets datasets;
    private final Table table;
    private final List<String> features;
    private final Optional<String> weights;
    private final Optional<SplitKey> splitKey;

    TableData(
            Datasets datasets,
            Table table,
            List<String> features,
            Optional<String> weights,
            Optional<SplitKey> splitKey) {
        this.datasets = datasets;
        this.table = table;
        this.features = features;
        this.weights = weights;
        this.splitKey = splitKey;
    }

    /** Only these columns; without this, all but those of label, weights, times and groups. */
    public TableData features(String... columns) {
        if (columns.length == 0) {
            throw new LearnException("no feature is named; name one or more, or leave out features() for all columns");
        }
        return new TableData(datasets, table, Names.requireDistinct(List.of(columns)), weights, splitKey);
    }

    /** The column that says how much each row counts. Rows with the weight 0 are left out. */
    public TableData weights(String column) {
        return new TableData(datasets, table, features, Optional.of(column), splitKey);
    }

    /**
     * Names a column of dates, timestamps or numbers. In every split and fold, the training rows are then earlier than the test rows.
     * The column is a feature only if {@link #features} names it.
     */
    public TableData times(String column) {
        return splitBy(new SplitKey(column, true, 0));
    }

    /** Does the same as {@link #times(String)} for dates or timestamps, and leaves out training rows within a gap before the test rows. */
    public TableData times(String column, Duration gap) {
        SortedExamples.requireGap(table, column, true);
        return splitBy(new SplitKey(column, true, (double) gap.toSeconds() + gap.toNanosPart() / 1e9));
    }

    /** Does the same as {@link #times(String, Duration)} for a column of numbers, with a gap in their unit. */
    public TableData times(String column, double gap) {
        SortedExamples.requireGap(table, column, false);
        return splitBy(new SplitKey(column, true, gap));
    }

    /**
     * Names a column, such as the patient. In every split and fold, rows with the same value are then on the same side. The column is a
     * feature only if {@link #features} names it.
     */
    public TableData groups(String column) {
        return splitBy(new SplitKey(column, false, 0));
    }

    private TableData splitBy(SplitKey key) {
        if (splitKey.isPresent()) {
            throw new LearnException("the rows are already split by \""
                    + splitKey.get().column() + "\"; give one column, of either times or groups");
        }
        return new TableData(datasets, table, features, weights, Optional.of(key));
    }

    /** For classification, by a column of texts, numbers or booleans. */
    public Dataset classes(String column) {
        return stored(Target.classes(column));
    }

    /** For regression. */
    public Dataset number(String column) {
        return stored(Target.number(column));
    }

    /** For clustering. */
    public Dataset unlabelled() {
        return stored(Target.NONE);
    }

    private Dataset stored(Target target) {
        if (splitKey.isPresent()) {
            return sorted(target, splitKey.get());
        }
        Table used = features.isEmpty() ? table : table.select(needed(target).toArray(String[]::new));
        Query query = used.tasks().query();
        TableExamples examples = TableExamples.of(query.columns(), target, weights, datasets.partitionBytes());
        Task<TableExamples> way = Task.literal(examples);
        List<Task<Partition>> kept = query.partitions(new Rows.Keep());
        List<Task<List<Stored>>> cut = IntStream.range(0, kept.size())
                .mapToObj(i -> Task.flatMap(TableExamples::cut, way, Task.literal(i), kept.get(i)))
                .toList();
        return datasets.computed(
                examples.layout(),
                target,
                LargeIntegers.check(Task.gather(cut).map(Stored::joined), examples.features(), kept),
                none -> {});
    }

    private Dataset sorted(Target target, SplitKey key) {
        Query query =
                SortedExamples.sort(table, needed(target), key, weights).tasks().query();
        SortedExamples sorted = SortedExamples.of(
                query.columns(), key, columns -> TableExamples.of(columns, target, weights, datasets.partitionBytes()));
        return datasets.sorted(
                sorted.examples().layout(), target, key, sorted.store(query.partitions(new Rows.Keep())));
    }

    /** Returns the names of the features, the label and the weights. */
    private List<String> needed(Target target) {
        List<String> others = Stream.concat(Stream.of(target.name()).filter(name -> !name.isEmpty()), weights.stream())
                .distinct()
                .toList();
        if (features.isEmpty()) {
            List<String> keys = splitKey.stream().map(SplitKey::column).toList();
            return table.columns().stream()
                    .filter(name -> Names.indexOf(name, keys) < 0 || Names.indexOf(name, others) >= 0)
                    .toList();
        }
        others.stream()
                .filter(name -> Names.indexOf(name, features) >= 0)
                .findFirst()
                .ifPresent(name -> {
                    throw new LearnException("\"" + name
                            + "\" is the label or the weight, and so cannot be a feature; leave it out of these");
                });
        return Stream.concat(features.stream(), others.stream()).toList();
    }
}

package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.SplitKey;
import io.akkord.learn.data.internal.Stored;
import io.akkord.learn.internal.convert.LargeIntegers;
import io.akkord.learn.internal.convert.SortedExamples;
import io.akkord.learn.internal.convert.TableExamples;
import io.akkord.table.Table;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.value.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a dataset from a table. Select the features, weights and split column first, and finish with {@link #classes},
 * {@link #number} or {@link #unlabelled}. Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * Dataset visits = Datasets.in(akkord)
 *         .of(Tables.in(akkord).csv("visits.csv"))
 *         .features("age", "weight", "ward")
 *         .groups("patient")
 *         .classes("diagnosis");
 * }</pre>
 */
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

    /**
     * Returns a copy that uses only the given columns as features. By default, every column is a feature except the
     * label, weight, time and group columns.
     *
     * @param columns the feature columns, which replace any earlier selection and must not include the label or weight
     *     column
     * @throws LearnException if no column is given
     * @throws io.akkord.table.schema.TableException if a column is listed twice
     */
    public TableData features(String... columns) {
        if (columns.length == 0) {
            throw new LearnException("no feature is named; name one or more, or leave out features() for all columns");
        }
        return new TableData(datasets, table, Names.requireDistinct(List.of(columns)), weights, splitKey);
    }

    /**
     * Returns a copy that reads sample weights from a numeric column. Rows with a weight of 0 are dropped.
     *
     * @param column a column of finite, non-negative weights ({@code sample_weight} in scikit-learn)
     */
    public TableData weights(String column) {
        return new TableData(datasets, table, features, Optional.of(column), splitKey);
    }

    /**
     * Returns a copy that splits by time, so that the training rows of every split and fold precede the test rows.
     *
     * @param column a column of dates, timestamps or numbers, which is a feature only if {@link #features} lists it
     * @throws LearnException if a time or group column is already set
     * @see Dataset#folds
     */
    public TableData times(String column) {
        return splitBy(new SplitKey(column, true, 0));
    }

    /**
     * Returns a copy that splits by a date or timestamp column like {@link #times(String)}, and excludes training rows
     * within {@code gap} of the first test row.
     */
    public TableData times(String column, Duration gap) {
        SortedExamples.requireGap(table, column, true);
        return splitBy(new SplitKey(column, true, (double) gap.toSeconds() + gap.toNanosPart() / 1e9));
    }

    /**
     * Returns a copy that splits by a numeric column like {@link #times(String, Duration)}, with a gap in the column's
     * unit.
     */
    public TableData times(String column, double gap) {
        SortedExamples.requireGap(table, column, false);
        return splitBy(new SplitKey(column, true, gap));
    }

    /**
     * Returns a copy that keeps the rows of each group on the same side of every split and fold.
     *
     * @param column the column that identifies the group, such as a patient ID, which is a feature only if
     *     {@link #features} lists it
     * @throws LearnException if a time or group column is already set
     * @see Dataset#folds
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

    /**
     * Creates a classification dataset whose labels come from a string, numeric or boolean column. This method blocks
     * until the rows have been validated and stored.
     *
     * <p>A dataset whose labels are all equal can be used for evaluation, but not for training.
     *
     * @param column the label column, which must not be listed in {@link #features}
     * @return a reference to the stored rows, which are retained like any finished graph
     * @throws LearnException if a label is missing, a number is infinite, a weight is negative, or a column has an
     *     unsupported type
     * @see Datasets#named
     */
    public Dataset classes(String column) {
        return stored(Target.classes(column));
    }

    /**
     * Creates a regression dataset whose labels come from a numeric column. This method blocks until the rows have been
     * validated and stored.
     *
     * <p>A dataset whose labels are all equal can be used for evaluation, but not for training.
     *
     * @param column the label column, which must not be listed in {@link #features}
     * @return a reference to the stored rows, which are retained like any finished graph
     * @throws LearnException if a label is missing, a number is infinite, a weight is negative, or a column has an
     *     unsupported type
     * @see Datasets#named
     */
    public Dataset number(String column) {
        return stored(Target.number(column));
    }

    /**
     * Creates a dataset without labels, for clustering. This method blocks until the rows have been validated and
     * stored.
     */
    public Dataset unlabelled() {
        return stored(Target.NONE);
    }

    private Dataset stored(Target target) {
        if (splitKey.isPresent()) {
            return sorted(target, splitKey.get());
        }
        Table used = features.isEmpty() ? table : table.select(needed(target).toArray(String[]::new));
        Query query = TableAccess.INSTANCE.query(used.tasks());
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
        Query query = TableAccess.INSTANCE.query(
                SortedExamples.sort(table, needed(target), key, weights).tasks());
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
                            + "\" is the label or the weight, and so cannot be a feature; remove it from features()");
                });
        return Stream.concat(features.stream(), others.stream()).toList();
    }
}

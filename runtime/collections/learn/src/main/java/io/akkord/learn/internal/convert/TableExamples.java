package io.akkord.learn.internal.convert;

import io.akkord.api.Task;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Stored;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * How the rows of a table become examples.
 *
 * @param label the place of its column; -1 if there is none, as for the weight
 * @param partitionBytes about so much of the heap takes one partition of the dataset
 */
public record TableExamples(FeatureColumns features, Target target, int label, int weight, long partitionBytes) {

    /** Preparation makes many numbers of a text: so many bytes are reckoned for each row with one, and for each byte that is stored. */
    private static final int ROW_WITH_TEXT = 1024;

    private static final int BYTE_WITH_TEXT = 8;

    /** All columns are features but those of label and weight. */
    public static TableExamples of(List<Column> all, Target target, Optional<String> weights, long partitionBytes) {
        List<String> names = Names.of(all);
        int label = target.kind() == Target.Kind.NONE ? -1 : Names.require(target.name(), names, "the table");
        int weight =
                weights.map(name -> Names.require(name, names, "the table")).orElse(-1);
        if (weight >= 0 && (weight == label || !FeatureColumns.isNumber(all.get(weight)))) {
            throw new LearnException(
                    "the weight column is " + all.get(weight) + "; name a column of numbers that is not the label");
        }
        if (label >= 0) {
            requireLabel(all.get(label), target);
        }
        List<Integer> others = IntStream.range(0, all.size())
                .filter(i -> i != label && i != weight)
                .boxed()
                .toList();
        if (others.isEmpty()) {
            throw new LearnException("no column of " + names + " is left to be a feature; give a table with more");
        }
        return new TableExamples(FeatureColumns.byType(all, others), target, label, weight, partitionBytes);
    }

    private static void requireLabel(Column column, Target target) {
        if (!FeatureColumns.isNumber(column) && !(target.hasClasses() && FeatureColumns.isText(column))) {
            throw new LearnException("the label " + Sql.name(column.name()) + " is a " + column.type() + "; "
                    + (FeatureColumns.isText(column)
                            ? "give it as classes, or cast it to a number"
                            : "cast it to a string or a number"));
        }
    }

    public Layout layout() {
        return features.layout();
    }

    /** For workers. Only now is it known how many rows a partition of the table has, and so into how many it is cut. */
    public Task<List<Stored>> cut(int number, Partition kept) {
        return slices(number, Task.literal(kept), kept, (stored, first, count) -> stored);
    }

    /** Adds to what is known of a slice of a table's partition. */
    interface Completion {
        Task<Stored> apply(Task<Stored> stored, long first, int count);
    }

    Task<List<Stored>> slices(int number, Task<Partition> whole, Partition kept, Completion completion) {
        var rows = (io.akkord.table.internal.engine.Rows) kept;
        long bytes = (features.numbers().size() + 2L) * Double.BYTES
                + (features.texts().isEmpty()
                        ? 0
                        : ROW_WITH_TEXT + BYTE_WITH_TEXT * rows.parquet().size() / Math.max(1, rows.count()));
        int each = Slices.rowsOfEach(rows.count(), bytes, partitionBytes);
        Task<TableExamples> self = Task.literal(this);
        Task<Layout> layout = self.map(TableExamples::layout);

        return Task.gather(LongStream.iterate(0, first -> first < rows.count(), first -> first + each)
                .mapToObj(first -> completion.apply(
                        Stored.storing(
                                layout,
                                Task.literal(target),
                                number + "-" + first / each,
                                Task.combine(
                                        TableExamples::read, self, whole, Task.literal(first), Task.literal(each))),
                        first,
                        each))
                .toList());
    }

    /** For workers. */
    public Examples read(Partition kept, long first, int most) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            KeptRows partition = KeptRows.open(workspace, kept, features.all());
            Rows rows = LargeIntegers.warnOfRounding(features, features.read(partition, first, most));
            FeatureColumns labels = only(label, labelIsText());
            Examples examples =
                    labelled(rows, LargeIntegers.warnOfRounding(labels, labels.read(partition, first, most)));
            return examples.weighted(
                    only(weight, false).read(partition, first, most).numbers());
        }
    }

    private boolean labelIsText() {
        return target.hasClasses()
                && (FeatureColumns.isText(features.all().get(label))
                        || FeatureColumns.isWhole(features.all().get(label)));
    }

    private FeatureColumns only(int place, boolean asText) {
        List<Integer> one = place < 0 ? List.of() : List.of(place);
        return new FeatureColumns(features.all(), asText ? List.of() : one, asText ? one : List.of());
    }

    private Examples labelled(Rows rows, Rows labels) {
        return labelIsText()
                ? Examples.ofClasses(rows, labels.texts().getFirst())
                : Examples.of(rows, target, labels.numbers());
    }
}

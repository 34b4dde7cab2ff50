package io.akkord.table.internal.stage;

import io.akkord.table.schema.Column;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The same query on each partition, between two exchanges.
 *
 * @param select over the names of the inputs
 * @param columns of its rows
 * @param buckets into how many each task splits its rows, by the number in their last column; 0 to keep them together
 * @param mayVary whether a second run of a task could give other rows, so that the first result must be kept durably
 */
public record Stage(
        String select,
        List<Column> columns,
        List<Input> inputs,
        int tasks,
        int buckets,
        boolean mayVary,
        Estimate estimate) {
    /** What all tasks together are expected to give. */
    public record Estimate(long rows, long bytes) {}

    public Stage withInputs(UnaryOperator<Input> change) {
        return new Stage(select, columns, inputs.stream().map(change).toList(), tasks, buckets, mayVary, estimate);
    }

    /** Identifies the stage in several plans of one query, whichever files they leave out. */
    public String fingerprint() {
        String text = withInputs(input -> input.withPathConditions(List.of())).toString();
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** For people. */
    public String summary() {
        return count(tasks, "task") + ", about " + count(estimate.rows(), "row") + " and "
                + count(estimate.bytes(), "byte")
                + (buckets == 0 ? "" : ", exchanged in " + count(buckets, "bucket"))
                + (mayVary ? ", kept durably" : "");
    }

    /** As {@code 1,200 rows}. */
    public static String count(long number, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", number, thing, number == 1 ? "" : "s");
    }
}

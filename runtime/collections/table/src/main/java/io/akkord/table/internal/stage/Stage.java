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

    /**
     * Identifies the stage in several plans of one query, whichever files or rows they leave out. Stored graphs have fingerprints, so the
     * text is spelled out and must not change when a stage or an input gains a component.
     */
    public String fingerprint() {
        String text = "Stage[select=%s, columns=%s, inputs=%s, tasks=%s, buckets=%s, mayVary=%s, estimate=%s]"
                .formatted(
                        select,
                        columns,
                        inputs.stream().map(Stage::textOf).toList(),
                        tasks,
                        buckets,
                        mayVary,
                        estimate);
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String textOf(Input input) {
        return "Input[name=%s, origin=%s, picks=%s, pathConditions=[], share=%s, firstReader=%s, readers=%s, slices=%s, keyFilters=%s]"
                .formatted(
                        input.name(),
                        input.origin(),
                        input.picks(),
                        input.share(),
                        input.firstReader(),
                        input.readers(),
                        input.slices(),
                        input.keyFilters());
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

package io.akkord.table.stage;

import io.akkord.table.schema.Column;
import java.util.List;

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
}

package io.akkord.samples.bench.exchange;

import io.akkord.api.Task;
import java.util.List;

/** Builds the graphs of one collection. Each method returns the last tasks of its graph. */
interface ExchangeCase {
    String name();

    /**
     * Sends every row from {@code width} writers to as many readers.
     *
     * @throws IllegalStateException if the collection has planned something else
     */
    List<Task<Tally>> exchange(long rows, int width);

    /** Generates and consumes the same rows in as many tasks, which exchange nothing. */
    List<Task<Tally>> baseline(long rows, int width);

    /** The distinct keys that all tasks together must see. They see more if a key is in two of them. */
    long keys(long rows);
}

package io.akkord.samples.bench.exchange;

/** What a task has seen: its rows, the sum of their values, and their distinct keys, of which a bag has none. */
public record Tally(long rows, long sum, long keys) {
    Tally plus(Tally other) {
        return new Tally(rows + other.rows, sum + other.sum, keys + other.keys);
    }
}

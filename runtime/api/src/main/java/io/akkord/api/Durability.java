package io.akkord.api;

/**
 * Determines how much of a graph's progress survives a crash. Select a level with {@link GraphOptions#withDurability}.
 * Journals store the ordinal of a constant, so the order of the constants is fixed.
 */
public enum Durability {
    /** Writes no journal. The graph is lost when its supervisor stops, for example because the coordinator crashes. */
    NONE,
    /**
     * Records every task completion and all small results in the journal. Larger results that are lost are recomputed
     * from their inputs. This level is the default.
     */
    RECORDED,
    /**
     * Extends {@link #RECORDED} by writing every result that exceeds {@code akkord.worker.inline-limit} to the
     * checkpoint store.
     */
    CHECKPOINTED,
    /**
     * Extends {@link #RECORDED} by checkpointing a result when recomputing it and its inputs would take longer than
     * storing it. The estimate uses measured or declared run times and sizes, and the write throughput of the nodes.
     */
    CHECKPOINTED_BY_COST
}

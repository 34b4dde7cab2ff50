package io.akkord.api;

/**
 * Determines how the tasks of a graph are assigned to workers. Journals store the ordinal of a constant, so the order
 * of the constants is fixed.
 *
 * @see GraphOptions#withSharding
 */
public enum ShardingStrategy {
    /** Uses rendezvous hashing weighted by slots, which keeps most assignments stable when workers join or leave. */
    HASH,
    /** Assigns contiguous ranges of the topologically ordered tasks to the workers. */
    RANGE,
    /** Chooses a pseudorandom worker, weighted by slots and determined by the graph's seed. */
    RANDOM,
    /** Assigns tasks to the workers in turn. */
    ROUND_ROBIN,
    /** Chooses the worker with the least unfinished work per slot. */
    LEAST_LOADED,
    /** Chooses the worker that has to fetch the fewest input bytes, adjusted for load. This strategy is the default. */
    LOCALITY,
    /**
     * Partitions the graph so that few dependencies cross workers and each level of the graph is spread over the
     * workers.
     */
    PARTITION
}

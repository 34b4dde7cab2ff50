package io.akkord.api;

import java.util.Optional;

/**
 * Configures how a graph is scheduled and stored. Options are immutable: start with {@link #DEFAULT} and derive
 * modified copies.
 *
 * <pre>{@code
 * GraphOptions options = GraphOptions.DEFAULT.withId("report-7").withFailFast();
 * akkord.submit(Task.call(String::length, "tea"), options).await();
 * }</pre>
 *
 * @param id the name under which submissions are deduplicated, or empty to create a new graph for each submission
 * @param sharding the strategy that assigns tasks to workers
 * @param ordering the order in which ready tasks run
 * @param durability how much progress survives a crash
 * @param failFast whether the first failed task stops the graph instead of letting independent tasks continue
 * @param fuse whether chains of tasks are fused into single tasks
 * @param seed the seed of {@link ShardingStrategy#RANDOM}
 * @param weight the graph's relative share of worker time, from 1 to 10,000
 * @param speculation the multiple of its expected run time after which a pure task gets a speculative copy, from 1 to
 *     1,000, or 0 to disable speculation
 * @param pool the pool whose share of the cluster the graph uses, or empty to inherit it
 * @param priority the graph's rank within its pool, or empty to inherit it
 */
public record GraphOptions(
        Optional<GraphId> id,
        ShardingStrategy sharding,
        Ordering ordering,
        Durability durability,
        boolean failFast,
        boolean fuse,
        long seed,
        int weight,
        double speculation,
        Optional<String> pool,
        Optional<Integer> priority) {

    /** The maximum priority of a graph. Its negation is the minimum. */
    public static final int MOST_PRIORITY = 1_000_000;

    /** The maximum weight of a graph. */
    public static final int MOST_WEIGHT = 10_000;
    /** The maximum speculation factor. */
    public static final int MOST_SPECULATION = 1_000;

    /**
     * The default options: no name, locality sharding, critical-path ordering, recorded durability, fusion and a weight
     * of 1. Fail-fast and speculation are disabled.
     */
    public static final GraphOptions DEFAULT = new GraphOptions(
            Optional.empty(),
            ShardingStrategy.LOCALITY,
            Ordering.CRITICAL_PATH,
            Durability.RECORDED,
            false,
            true,
            0L,
            1,
            0);

    /**
     * Creates options from all components.
     *
     * @throws IllegalArgumentException if a number is out of range, or the pool's name is invalid
     */
    public GraphOptions {
        Sharing.checkWeight(weight);
        pool.ifPresent(Sharing::checkPool);
        priority.ifPresent(Sharing::checkPriority);
        if (speculation != 0 && !(speculation >= 1 && speculation <= MOST_SPECULATION)) {
            throw new IllegalArgumentException("the speculation factor is " + speculation + "; it must be from 1 to "
                    + MOST_SPECULATION + ", or 0 to disable speculation");
        }
    }

    /** Creates options without a pool and a priority. */
    public GraphOptions(
            Optional<GraphId> id,
            ShardingStrategy sharding,
            Ordering ordering,
            Durability durability,
            boolean failFast,
            boolean fuse,
            long seed,
            int weight,
            double speculation) {
        this(
                id,
                sharding,
                ordering,
                durability,
                failFast,
                fuse,
                seed,
                weight,
                speculation,
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Returns a copy that names the graph. Submitting the same tasks under the same name again returns the existing
     * graph.
     *
     * <p>Submitting different tasks under the name fails with {@link GraphRejectedException}. Names are compared
     * exactly. Akkord reserves a leading {@code ~} and uses the prefixes {@code published.}, {@code scattered.},
     * {@code entity.} and {@code stream.} for its own graphs.
     *
     * @param value a non-empty name, which is converted by {@link GraphId#of}
     * @throws IllegalArgumentException if the name is empty or contains an unpaired surrogate
     */
    public GraphOptions withId(String value) {
        Draft copy = new Draft(this);
        copy.id = Optional.of(GraphId.of(value));
        return copy.finished();
    }

    /** Returns a copy without a graph name. The journal stores the options in this form. */
    public GraphOptions withoutId() {
        Draft copy = new Draft(this);
        copy.id = Optional.empty();
        return copy.finished();
    }

    /**
     * Returns a copy that assigns tasks to workers with the given strategy.
     *
     * @param value the strategy; the default, {@link ShardingStrategy#LOCALITY}, prefers the worker that has to fetch
     *     the fewest input bytes
     */
    public GraphOptions withSharding(ShardingStrategy value) {
        Draft copy = new Draft(this);
        copy.sharding = value;
        return copy.finished();
    }

    /**
     * Returns a copy that runs ready tasks in the given order.
     *
     * @param value the ordering; the default, {@link Ordering#CRITICAL_PATH}, prefers the task with the longest
     *     expected path to the end of the graph
     * @see Task#withPriority
     */
    public GraphOptions withOrdering(Ordering value) {
        Draft copy = new Draft(this);
        copy.ordering = value;
        return copy.finished();
    }

    /**
     * Returns a copy with the given durability level.
     *
     * <p>With {@link Durability#NONE}, a crash of the coordinator loses the graph, including the record of its
     * completed effects.
     *
     * @param value the level; the default, {@link Durability#RECORDED}, stores completions and small results, and
     *     recomputes lost large results
     * @see Task#checkpointed()
     */
    public GraphOptions withDurability(Durability value) {
        Draft copy = new Draft(this);
        copy.durability = value;
        return copy.finished();
    }

    /**
     * Returns a copy with which the first failed task stops the entire graph.
     *
     * <p>By default, tasks that do not depend on the failed task continue, including waits for signals. Tasks that this
     * option stops do not run their {@linkplain Task#onCancel cleanup}, but a {@link Saga} undoes its steps.
     */
    public GraphOptions withFailFast() {
        Draft copy = new Draft(this);
        copy.failFast = true;
        return copy.finished();
    }

    /**
     * Returns a copy that schedules every task separately instead of fusing chains of tasks.
     *
     * <p>Fusion is enabled by default. To keep only one task from being eliminated, give it a key with
     * {@link Task#withKey}.
     */
    public GraphOptions withoutFusion() {
        Draft copy = new Draft(this);
        copy.fuse = false;
        return copy.finished();
    }

    /** Returns a copy with the given seed for {@link ShardingStrategy#RANDOM}. The default seed is 0. */
    public GraphOptions withSeed(long value) {
        Draft copy = new Draft(this);
        copy.seed = value;
        return copy.finished();
    }

    /**
     * Returns a copy with the given weight, from 1 to 10,000. Within one pool and priority, a graph of weight 2
     * gets twice as much time as a graph of weight 1.
     *
     * @param value the relative share of worker time; the default is 1, which the session's weight replaces
     * @throws IllegalArgumentException if the weight is out of range
     */
    public GraphOptions withWeight(int value) {
        Draft copy = new Draft(this);
        copy.weight = value;
        return copy.finished();
    }

    /**
     * Returns a copy that enables speculative execution. A pure task that runs unexpectedly long is also started on a
     * worker with an idle slot, and the first completion wins.
     *
     * <p>Speculation is disabled by default. Effects never get a speculative copy.
     *
     * @param factor the multiple of the expected run time after which the copy starts, from 1 to 1,000, or 0 to disable
     *     speculation
     * @throws IllegalArgumentException if the factor is out of range or NaN
     * @see TaskOptions#withExpectedRun
     */
    public GraphOptions withSpeculation(double factor) {
        Draft copy = new Draft(this);
        copy.speculation = factor;
        return copy.finished();
    }

    /**
     * Returns a copy that runs the graph in a pool. Without one, the graph takes that of its session or its parent, or else
     * the pool that is named after its owner. A cluster refuses a pool that is neither configured nor the owner's own.
     *
     * @throws IllegalArgumentException if the name is blank, has control characters or has more than 64 characters
     */
    public GraphOptions withPool(String value) {
        return withSharing(Sharing.of(this).withPool(value));
    }

    /**
     * Returns a copy with the given priority. Within a pool, graphs with higher values get free slots first. Without a
     * priority, the graph takes that of its session or its parent, or else 0.
     *
     * @throws IllegalArgumentException if the priority is not from -1,000,000 to 1,000,000
     */
    public GraphOptions withPriority(int value) {
        return withSharing(Sharing.of(this).withPriority(value));
    }

    /** Returns a copy in which the pool, the priority and the weight are all replaced, also by values that are not set. */
    @Experimental
    public GraphOptions withSharing(Sharing value) {
        Draft copy = new Draft(this);
        copy.weight = value.weight().orElse(1);
        copy.pool = value.pool();
        copy.priority = value.priority();
        return copy.finished();
    }

    /** Options that are being changed. */
    private static final class Draft {

        private Optional<GraphId> id;
        private ShardingStrategy sharding;
        private Ordering ordering;
        private Durability durability;
        private boolean failFast;
        private boolean fuse;
        private long seed;
        private int weight;
        private double speculation;
        private Optional<String> pool;
        private Optional<Integer> priority;

        Draft(GraphOptions from) {
            this.id = from.id;
            this.sharding = from.sharding;
            this.ordering = from.ordering;
            this.durability = from.durability;
            this.failFast = from.failFast;
            this.fuse = from.fuse;
            this.seed = from.seed;
            this.weight = from.weight;
            this.speculation = from.speculation;
            this.pool = from.pool;
            this.priority = from.priority;
        }

        GraphOptions finished() {
            return new GraphOptions(
                    id, sharding, ordering, durability, failFast, fuse, seed, weight, speculation, pool, priority);
        }
    }
}

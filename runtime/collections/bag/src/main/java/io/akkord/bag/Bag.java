package io.akkord.bag;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.bag.internal.exchange.Combiner;
import io.akkord.bag.internal.exchange.Pairing;
import io.akkord.bag.internal.flow.BagStep;
import io.akkord.bag.internal.flow.Direction;
import io.akkord.bag.internal.flow.Narrow;
import io.akkord.bag.internal.plan.BagPlan;
import io.akkord.bag.internal.plan.Exchanges;
import io.akkord.bag.internal.plan.OpenStage;
import io.akkord.bag.value.CoGroup;
import io.akkord.bag.value.Pair;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Represents a partitioned collection of Java objects, like an RDD in Spark. Create bags with {@link Bags}. Bags are
 * lazy, immutable and thread-safe, and nothing runs until you call one of the {@link Actions}.
 *
 * <p>Functions are sent to the workers like the operations of tasks. They must be deterministic, because a task may run
 * more than once. Records and keys may be null.
 *
 * <p>Keys can be strings, numbers, enums, dates and times, or records, collections and arrays of these types. Keys are
 * compared with {@code equals}, except that arrays are compared by content. Operations by key produce an unspecified
 * order that is the same in every run.
 *
 * <pre>{@code
 * Bag<String> errors = Bags.in(akkord).lines("logs").filter(line -> line.contains("ERROR"));
 * Bag<Pair<String, Long>> perDay = errors.map(line -> line.substring(0, 10)).frequencies();
 * System.out.println(perDay.sortBy(Pair::first).toList());
 * }</pre>
 *
 * @param <T> the record type
 */
public final class Bag<T> extends Actions<T> {
    Bag(Bags bags, BagPlan<T> plan) {
        super(bags, plan, null);
    }

    /**
     * Returns a bag with the result of applying a function to each record, in the same order.
     *
     * <p>The function runs on the workers during each action. Records stream through it one at a time, without a
     * shuffle.
     *
     * <pre>{@code
     * List<Integer> lengths = Bags.in(akkord).lines("logs").map(String::length).toList();
     * }</pre>
     *
     * @param function a deterministic function, which may modify its argument and may return null
     * @see #mapPartitions
     */
    public <R> Bag<R> map(Operation1<? super T, ? extends R> function) {
        return then(new Narrow.Map<>(Portable.of(function)));
    }

    /**
     * Returns a bag with the records that pass a test, in the same order.
     *
     * <p>Filtering needs no shuffle and keeps the number of partitions, even if some become empty. Use
     * {@link #repartition} to rebalance the remaining records.
     *
     * @param test a deterministic function that returns true to keep a record, and never returns null
     */
    public Bag<T> filter(Operation1<? super T, Boolean> test) {
        return then(new Narrow.Filter<>(Portable.of(test)));
    }

    /**
     * Replaces each record with the zero or more records that a function returns. The function must not return null.
     *
     * <p>The order of the records is preserved, and no shuffle is needed.
     *
     * <pre>{@code
     * Bag<String> words = Bags.in(akkord).lines("logs").flatMap(line -> List.of(line.split(" ")));
     * }</pre>
     *
     * @param function a deterministic function, which returns an empty collection to drop a record
     */
    public <R> Bag<R> flatMap(Operation1<? super T, ? extends Iterable<? extends R>> function) {
        return then(new Narrow.FlatMap<>(Portable.of(function)));
    }

    /**
     * Transforms each partition with a single function call, which lets its records share expensive setup. The function
     * must not return null, and the stream that it returns is closed when the task finishes.
     *
     * <p>The returned stream is consumed after the function has returned. Release resources with {@link Stream#onClose}
     * instead of a try-with-resources statement.
     *
     * @param function a deterministic function that receives one partition as a sequential stream, which may be empty
     */
    public <R> Bag<R> mapPartitions(Operation1<Stream<T>, Stream<R>> function) {
        return then(new Narrow.MapPartition<>(Portable.of(function)));
    }

    /**
     * Returns a random sample of the records. The same seed selects the same records as long as the partitions are
     * unchanged.
     *
     * <p>Each record is selected independently and at most once, so the size of the sample is approximate. The order is
     * preserved, and no shuffle is needed.
     *
     * @param fraction the probability of keeping each record
     * @param seed the seed from which each partition's random numbers are derived
     * @throws IllegalArgumentException if the fraction is not between 0 and 1
     */
    public Bag<T> sample(double fraction, long seed) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the fraction is " + fraction + "; it must be between 0 and 1");
        }
        return derive(input -> input.thenNumbered(first -> new Narrow.Sample<>(fraction, seed, first)));
    }

    /**
     * Returns the records of this bag followed by those of the other bag, including duplicates.
     *
     * <p>This operation corresponds to {@code UNION ALL} in SQL and needs no shuffle.
     *
     * @param other the bag to append; the result runs in the session of this bag
     * @see #distinct
     */
    public Bag<T> union(Bag<? extends T> other) {
        return new Bag<>(bags, planner -> planner.layOut(plan).union(planner.layOut(other.plan)));
    }

    /**
     * Shuffles the records into the given number of partitions. The order changes, and equal records go to the same
     * partition.
     *
     * <p>Use this method to add parallelism after reading a file that cannot be split, or to choose how many files
     * {@link Actions#write} creates.
     *
     * @param partitions the number of partitions, at least 1; unlike in other shuffles, it may exceed 256
     * @throws IllegalArgumentException if the number is not positive
     */
    public Bag<T> repartition(int partitions) {
        Bags.requireAtLeast(1, partitions, "number of partitions");
        return derive(input -> Exchanges.spread(input, partitions));
    }

    /**
     * Returns a bag without duplicates. The records must be valid keys.
     *
     * <p>Each partition is deduplicated before the shuffle. The order of the result is unspecified, and null is kept
     * once like any other record.
     *
     * @see #frequencies
     */
    public Bag<T> distinct() {
        return frequencies().map(Pair::first);
    }

    /**
     * Pairs each distinct record with its number of occurrences. The records must be valid keys.
     *
     * <p>Each partition is counted before the shuffle. This method corresponds to {@code countByValue} in Spark, but
     * returns a lazy bag.
     *
     * @return pairs of a record and its count, in unspecified order
     * @see Actions#topK
     */
    public Bag<Pair<T, Long>> frequencies() {
        return derive(input -> Exchanges.<T, T, Long>combine(input, Narrow::itself, new Combiner.Counting<>()));
    }

    /**
     * Combines the values of all records with the same key, and returns one pair per key. Each partition is reduced
     * before the shuffle, so this method transfers less data than {@link #groupBy}.
     *
     * <pre>{@code
     * Bag<String> words = Bags.in(akkord).of(List.of("tea", "toast", "jam"));
     * Bag<Pair<String, Integer>> letters =
     *         words.reduceByKey(word -> word.substring(0, 1), String::length, Integer::sum);
     * }</pre>
     *
     * @param key extracts the key from a record
     * @param value extracts the value to combine
     * @param reduce an associative function, which receives the values in bag order and may modify its arguments
     * @return pairs of a key and its combined value, in unspecified order
     * @see #foldBy
     */
    public <K, V> Bag<Pair<K, V>> reduceByKey(
            Operation1<? super T, ? extends K> key,
            Operation1<? super T, ? extends V> value,
            Operation2<V, V, V> reduce) {
        return derive(input ->
                Exchanges.combine(input, key, new Combiner.Reducing<T, V>(Portable.of(value), Portable.of(reduce))));
    }

    /**
     * Combines all records with the same key using an associative function, and returns one pair per key.
     *
     * @param key extracts the key from a record; null is a valid key
     * @param reduce an associative function, which receives the records in bag order and may modify its arguments
     * @return pairs of a key and its combined value, in unspecified order
     * @see #foldBy
     */
    public <K> Bag<Pair<K, T>> reduceByKey(Operation1<? super T, ? extends K> key, Operation2<T, T, T> reduce) {
        return this.<K, T>reduceByKey(key, Narrow::itself, reduce);
    }

    /**
     * Folds the records of each key into an accumulator, in bag order. Both {@code add} and {@code merge} may modify
     * their arguments.
     *
     * <p>Use this method when the accumulator has a different type than the records, as with {@code aggregateByKey} in
     * Spark. Only the accumulators are shuffled.
     *
     * @param key extracts the key from a record
     * @param zero the initial accumulator, which is copied for each key in each partition and must be neutral for
     *     {@code merge}
     * @param add adds one record to an accumulator
     * @param merge an associative function that combines the accumulators of adjacent partitions
     * @return pairs of a key and its final accumulator, in unspecified order
     */
    public <K, A> Bag<Pair<K, A>> foldBy(
            Operation1<? super T, ? extends K> key,
            A zero,
            Operation2<A, ? super T, A> add,
            Operation2<A, A, A> merge) {
        return derive(input ->
                Exchanges.combine(input, key, new Combiner.Folding<T, A>(zero, Portable.of(add), Portable.of(merge))));
    }

    /**
     * Pairs each key with all of its records, in bag order. This operation shuffles every record.
     *
     * <p>A group can be larger than the heap if the next {@code map}, {@code filter} or {@code flatMap} consumes it.
     * That function reads a large group from disk and can iterate over it repeatedly. A group that is retained,
     * shuffled or returned must fit in memory.
     *
     * <p>All records with the same key go to a single task. To compute an aggregate, prefer {@code reduceByKey} or
     * {@link #foldBy}, which shuffle less data.
     *
     * @param key extracts the key from a record; null is a valid key
     * @return pairs of a key and its non-empty group, with the keys in unspecified order
     */
    public <K> Bag<Pair<K, Collection<T>>> groupBy(Operation1<? super T, ? extends K> key) {
        return derive(input -> Exchanges.group(input, key));
    }

    /**
     * Groups two bags by key and returns, for each key, the records from both sides. An {@code int} in a key matches a
     * {@code long} of the same value, and null matches null. The memory rules of {@link #groupBy} apply.
     *
     * @param other the bag on the right side
     * @param key extracts the key from a record of this bag
     * @param otherKey extracts the key from a record of the other bag
     * @return one group for each key of either bag, in unspecified order; a side without that key has an empty
     *     collection
     */
    public <K, U> Bag<CoGroup<K, T, U>> cogroup(
            Bag<U> other, Operation1<? super T, ? extends K> key, Operation1<? super U, ? extends K> otherKey) {
        return new Bag<>(
                bags, planner -> Exchanges.cogroup(planner.layOut(plan), planner.layOut(other.plan), key, otherKey));
    }

    /**
     * Returns the inner join: one pair for each combination of records whose keys {@linkplain #cogroup match}. Both
     * bags are shuffled. Unlike in SQL, null keys match each other.
     *
     * <p>A key with m records in this bag and n records in the other bag produces m times n pairs, all in one task. The
     * order of the pairs is unspecified.
     *
     * <pre>{@code
     * Bag<String> words = Bags.in(akkord).of(List.of("tea", "cake"));
     * Bag<String> names = Bags.in(akkord).of(List.of("Ada", "Alan"));
     * Bag<Pair<String, String>> sameLength = words.join(names, String::length, String::length);
     * }</pre>
     *
     * @param other the bag on the right side
     * @param key extracts the key from a record of this bag
     * @param otherKey extracts the key from a record of the other bag
     * @see #leftJoin
     */
    public <K, U> Bag<Pair<T, U>> join(
            Bag<U> other, Operation1<? super T, ? extends K> key, Operation1<? super U, ? extends K> otherKey) {
        return cogroup(other, key, otherKey).then(new Pairing<>(false, false));
    }

    /**
     * Returns the pairs of {@link #join}, plus each unmatched record of this bag paired with an empty optional.
     *
     * <p>Both bags are shuffled, and the order of the pairs is unspecified. The action fails if a record that has to be
     * wrapped in an optional is null, so filter out null records first.
     *
     * @param other the bag on the right side
     * @param key extracts the key from a record of this bag
     * @param otherKey extracts the key from a record of the other bag
     */
    public <K, U> Bag<Pair<T, Optional<U>>> leftJoin(
            Bag<U> other, Operation1<? super T, ? extends K> key, Operation1<? super U, ? extends K> otherKey) {
        return cogroup(other, key, otherKey).then(new Pairing<>(false, true));
    }

    /**
     * Returns the pairs of {@link #join}, plus each unmatched record of the other bag paired with an empty optional.
     *
     * <p>Both bags are shuffled, and the order of the pairs is unspecified. The action fails if a record that has to be
     * wrapped in an optional is null, so filter out null records first.
     *
     * @param other the bag on the right side
     * @param key extracts the key from a record of this bag
     * @param otherKey extracts the key from a record of the other bag
     */
    public <K, U> Bag<Pair<Optional<T>, U>> rightJoin(
            Bag<U> other, Operation1<? super T, ? extends K> key, Operation1<? super U, ? extends K> otherKey) {
        return cogroup(other, key, otherKey).then(new Pairing<>(true, false));
    }

    /**
     * Returns the pairs of {@link #join}, plus the unmatched records of both bags, each paired with an empty optional.
     *
     * <p>Both bags are shuffled, and the order of the pairs is unspecified. The action fails if a record that has to be
     * wrapped in an optional is null, so filter out null records first.
     *
     * @param other the bag on the right side
     * @param key extracts the key from a record of this bag
     * @param otherKey extracts the key from a record of the other bag
     */
    public <K, U> Bag<Pair<Optional<T>, Optional<U>>> fullJoin(
            Bag<U> other, Operation1<? super T, ? extends K> key, Operation1<? super U, ? extends K> otherKey) {
        return cogroup(other, key, otherKey).then(new Pairing<>(true, true));
    }

    /**
     * Sorts the records by key in ascending order, with null keys last. Records with equal keys keep their relative
     * order.
     *
     * <p>The sort covers all partitions. It shuffles every record and spills to disk when the working memory is full.
     *
     * @param key extracts the sort key, which may be null
     * @see Actions#bottomK
     */
    public <K extends Comparable<? super K>> Bag<T> sortBy(Operation1<? super T, K> key) {
        return derive(input -> Exchanges.sort(input, key, Direction.ASCENDING));
    }

    /**
     * Sorts the records by key in descending order, with null keys last. Records with equal keys keep their relative
     * order.
     *
     * <p>The sort covers all partitions. It shuffles every record and spills to disk when the working memory is full.
     *
     * @param key extracts the sort key, which may be null
     * @see Actions#topK
     */
    public <K extends Comparable<? super K>> Bag<T> sortByDescending(Operation1<? super T, K> key) {
        return derive(input -> Exchanges.sort(input, key, Direction.DESCENDING));
    }

    /**
     * Prepares one action to run as a {@linkplain io.akkord.api.Session#compute(String, Task) named graph}, with a
     * checkpoint at every shuffle. If the program is killed and runs the same action again, the action resumes from its
     * checkpoints. The action is rejected if its files or functions have changed.
     *
     * <p>Repeating a finished action returns its recorded result. Use a different name for each action.
     *
     * <pre>{@code
     * long unique = Bags.in(akkord).lines("logs").distinct().named("unique-lines").count();
     * }</pre>
     *
     * @param graph the non-empty name of the graph
     */
    public Actions<T> named(String graph) {
        return new Actions<>(bags, plan, graph);
    }

    /**
     * Returns the actions of this bag as tasks for use in your own graph. Blocks while the input files are listed.
     *
     * <p>Each direct action on a bag reads the input again. In contrast, tasks of the returned object that you submit
     * in one graph share all work up to the last shuffle.
     */
    public BagTasks<T> tasks() {
        return planned();
    }

    /**
     * Returns one task per partition, in bag order, each of which yields that partition's records. There is always at
     * least one task. Blocks while the input files are listed.
     */
    public List<Task<List<T>>> partitions() {
        return tasks().partitions();
    }

    private <R> Bag<R> then(BagStep<T, R> step) {
        return derive(input -> input.then(step));
    }

    private <R> Bag<R> derive(Function<OpenStage<T>, OpenStage<R>> next) {
        return new Bag<>(bags, planner -> next.apply(planner.layOut(plan)));
    }
}

package io.akkord.bag.exchange;

import io.akkord.bag.flow.Feed;
import io.akkord.bag.flow.StageScope;
import io.akkord.bag.run.RunEntry;
import io.akkord.bag.run.Sorter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Folds records by key in a hash table. Once that is full, the values of further keys wait in a sorter, and are folded at the end. So
 * each key is folded from left to right however much memory there is, and a task that runs again on another worker gives the same sum
 * of doubles to the last digit.
 *
 * <p>A result may grow as it is folded, so it is weighed again whenever the number of its records has doubled: that costs a constant
 * for each record. If they outgrow the memory, all leave the table.
 *
 * <p>The user's function continues with a decoded copy of a result that has left, and can notice that: a hash map may iterate in
 * another order, for example. So only a table that counts shrinks for the task's neighbours.
 */
final class CombiningTable<T, V, A> {
    /** Objects take about four times their encoding, and may double before they are weighed again. */
    private static final int HEAP_PER_ENCODED_BYTE = 8;

    /** Slots and columns, at worst while they grow. */
    private static final int KEY_BYTES = 192;

    /** Of the memory; the rest is for results to grow into. */
    private static final double SHARE_FOR_KEYS = 0.75;

    private static final int FIRST_KEYS = 16;

    private final Combiner.Folder<T, V, A> folder;
    private final boolean onlyCounts;
    private final StageScope scope;
    private final Sorter folded;
    private final Sorter waiting;

    /** Of the places in the columns below. Frequent keys come early, and so lie close together. */
    private KeyNumbers numbers = new KeyNumbers();

    private final List<RunEntry> keys = new ArrayList<>();
    private final List<A> results = new ArrayList<>();
    private long[] records = new long[FIRST_KEYS];
    private long[] weights = new long[FIRST_KEYS];
    private long weight;
    private boolean isFull;

    CombiningTable(Combiner<T, V, A> combiner, StageScope scope) {
        this.folder = combiner.folder(scope);
        this.onlyCounts = combiner instanceof Combiner.Counting;
        this.scope = scope;
        this.folded = new Sorter(RunEntry.BY_HASH, scope);
        this.waiting = new Sorter(RunEntry.BY_HASH, scope);
    }

    void add(Object key, T record) throws Exception {
        int number = numbers.get(key);
        if (number == KeyNumbers.ABSENT) {
            addUnknown(key, record);
        } else {
            addTo(number, record);
        }
    }

    private void addTo(int number, T record) throws Exception {
        long count = ++records[number];
        if (!onlyCounts) {
            results.set(number, folder.add().apply(results.get(number), ownValueOf(record)));
            if (Long.bitCount(count) == 1) {
                weigh(number);
            }
        }
    }

    /** A key with an array in it equals no other object, and is found by its bytes. */
    private void addUnknown(Object key, T record) throws Exception {
        RunEntry entry = Keys.entry(key, RunEntry.NOTHING, false, scope);
        Object copy = scope.copy(key);
        Object name = Objects.equals(key, copy) ? copy : ByteBuffer.wrap(entry.key());
        int number = name instanceof ByteBuffer ? numbers.get(name) : KeyNumbers.ABSENT;
        if (number != KeyNumbers.ABSENT) {
            addTo(number, record);
        } else if (isFull) {
            waiting.add(entry.withValue(scope.encode(folder.value().apply(record))));
        } else {
            insert(name, entry, folder.first().apply(ownValueOf(record)));
        }
    }

    private V ownValueOf(T record) throws Exception {
        return scope.copy(folder.value().apply(record));
    }

    private void insert(Object name, RunEntry key, A result) throws IOException {
        int number = keys.size();
        if (number == records.length) {
            records = Arrays.copyOf(records, 2 * number);
            weights = Arrays.copyOf(weights, 2 * number);
        }
        numbers.put(name, number);
        keys.add(key);
        results.add(result);
        records[number] = 1;
        weight += KEY_BYTES + key.weight();
        weigh(number);
    }

    private void weigh(int number) throws IOException {
        A result = results.get(number);
        if (!(result instanceof Long || result instanceof Integer || result instanceof Double)) {
            weight -= weights[number];
            weights[number] = (long) HEAP_PER_ENCODED_BYTE * scope.encode(result).length;
            weight += weights[number];
        }
        // Both decisions need the same limit, because a table that was emptied must take no key again.
        long memory = onlyCounts ? scope.memory() : scope.fixedMemory();
        isFull |= weight > SHARE_FOR_KEYS * memory;
        if (weight > memory) {
            empty();
        }
    }

    private void empty() throws IOException {
        numbers = new KeyNumbers();
        for (int number = keys.size() - 1; number >= 0; number--) {
            Object result = results.remove(number);
            folded.add(keys.remove(number).withValue(scope.encode(onlyCounts ? records[number] : result)));
        }
    }

    /** The result of each key, by hash; to be called once. */
    Feed<RunEntry> sorted() throws IOException {
        empty();
        Feed<RunEntry> results = folded.sorted();
        Feed<RunEntry> values = waiting.sorted();
        return new Feed<>() {
            @Override
            protected @Nullable RunEntry advance() throws Exception {
                if (RunEntry.isFirst(results, values)) {
                    return results.hasNext() ? goOn(results.next(), values) : end();
                }
                RunEntry first = values.next();
                return fold(first, folder.first().apply(scope.decode(first.value())), values);
            }
        };
    }

    private RunEntry goOn(RunEntry result, Feed<RunEntry> values) throws Exception {
        return result.goesOnIn(values) ? fold(result, scope.decode(result.value()), values) : result;
    }

    private RunEntry fold(RunEntry key, A soFar, Feed<RunEntry> values) throws Exception {
        return key.withValue(scope.encode(Combining.fold(key, soFar, folder.add(), values, scope)));
    }
}

package io.akkord.bag.internal.exchange;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.bag.internal.run.RunEntry;
import io.akkord.bag.internal.run.Sorter;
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
 * for each record. Results that outgrow the memory cannot be spilled, because the user's function could tell a decoded copy from its
 * original, by shared references or the order of a hash map. The task then starts again with a table that is full from the beginning.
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

    private final Sorter waiting;

    /** Of the places in the columns below. Frequent keys come early, and so lie close together. */
    private KeyNumbers numbers = new KeyNumbers();

    private final List<RunEntry> keys = new ArrayList<>();
    private final List<A> results = new ArrayList<>();
    private long[] records = new long[FIRST_KEYS];
    private long[] weights = new long[FIRST_KEYS];
    private long weight;
    private boolean isFull;

    CombiningTable(Combiner<T, V, A> combiner, StageScope scope, boolean isFull) {
        this.folder = combiner.folder(scope);
        this.onlyCounts = combiner instanceof Combiner.Counting;
        this.scope = scope;
        this.isFull = isFull;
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

    private void insert(Object name, RunEntry key, A result) {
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

    private void weigh(int number) {
        A result = results.get(number);
        if (!(result instanceof Long || result instanceof Integer || result instanceof Double)) {
            weight -= weights[number];
            weights[number] = (long) HEAP_PER_ENCODED_BYTE * scope.encode(result).length;
            weight += weights[number];
        }
        isFull |= weight > SHARE_FOR_KEYS * scope.memory();
    }

    /** A single result has to fit into the heap in any case. */
    boolean hasOverflowed() {
        return weight > scope.mostMemory() && keys.size() > 1;
    }

    /** The result of each key, by hash; to be called once. */
    Feed<RunEntry> sorted() throws IOException {
        Feed<RunEntry> folded = drain();
        Feed<RunEntry> values = waiting.sorted();
        return new Feed<>() {
            @Override
            protected @Nullable RunEntry advance() throws Exception {
                if (RunEntry.isFirst(folded, values)) {
                    return folded.hasNext() ? folded.next() : end();
                }
                RunEntry first = values.next();
                A start = folder.first().apply(scope.decode(first.value()));
                return first.withValue(scope.encode(Combining.fold(first, start, folder.add(), values, scope)));
            }
        };
    }

    private Feed<RunEntry> drain() throws IOException {
        numbers = new KeyNumbers();
        Sorter folded = new Sorter(RunEntry.BY_HASH, scope);
        for (int number = keys.size() - 1; number >= 0; number--) {
            Object result = results.remove(number);
            folded.add(keys.remove(number).withValue(scope.encode(onlyCounts ? records[number] : result)));
        }
        return folded.sorted();
    }
}

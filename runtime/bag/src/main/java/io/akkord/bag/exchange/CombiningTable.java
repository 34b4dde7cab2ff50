package io.akkord.bag.exchange;

import io.akkord.bag.flow.Feed;
import io.akkord.bag.flow.StageScope;
import io.akkord.bag.run.RunEntry;
import io.akkord.bag.run.Sorter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Folds records by key in a hash table. Once that is full, the values of further keys wait in a sorter, and are folded at the end. So
 * each key is folded from left to right however much memory there is, and a task that runs again on another worker gives the same sum
 * of doubles to the last digit.
 *
 * <p>A result may grow as it is folded, so it is weighed again whenever the number of its records has doubled: that costs a constant
 * for each record. If they outgrow the memory, all leave the table.
 */
final class CombiningTable<T, V, A> {
    /** Objects take about four times their encoding, and may double before they are weighed again. */
    private static final int HEAP_PER_ENCODED_BYTE = 8;

    private static final int CELL_BYTES = 96;

    /** Of the memory; the rest is for results to grow into. */
    private static final double SHARE_FOR_KEYS = 0.75;

    private static final class Cell<A> {
        private final RunEntry key;
        private A result;
        private long records = 1;
        private long weight;

        private Cell(RunEntry key, A result) {
            this.key = key;
            this.result = result;
        }
    }

    private final Map<@Nullable Object, Cell<A>> cells = new HashMap<>();
    private final Combiner.Folder<T, V, A> folder;
    private final StageScope scope;
    private final Sorter folded;
    private final Sorter waiting;
    private long weight;
    private boolean isFull;

    CombiningTable(Combiner<T, V, A> combiner, StageScope scope) {
        this.folder = combiner.folder(scope);
        this.scope = scope;
        this.folded = new Sorter(RunEntry.BY_HASH, scope);
        this.waiting = new Sorter(RunEntry.BY_HASH, scope);
    }

    void add(Object key, T record) throws Exception {
        Cell<A> cell = cells.get(key);
        if (cell == null) {
            addUnknown(key, record);
        } else {
            addTo(cell, record);
        }
    }

    private void addTo(Cell<A> cell, T record) throws Exception {
        cell.result = folder.add().apply(cell.result, scope.copy(folder.value().apply(record)));
        if (Long.bitCount(++cell.records) == 1) {
            weigh(cell);
        }
    }

    /** A key with an array in it equals no other object, and is found by its bytes. */
    private void addUnknown(Object key, T record) throws Exception {
        RunEntry entry = Keys.entry(key, RunEntry.NOTHING, false, scope);
        Object copy = scope.copy(key);
        Object name = Objects.equals(key, copy) ? copy : ByteBuffer.wrap(entry.key());
        Cell<A> cell = name instanceof ByteBuffer ? cells.get(name) : null;
        if (cell != null) {
            addTo(cell, record);
        } else if (isFull) {
            waiting.add(entry.withValue(scope.encode(folder.value().apply(record))));
        } else {
            cell = new Cell<>(
                    entry, folder.first().apply(scope.copy(folder.value().apply(record))));
            cells.put(name, cell);
            weight += CELL_BYTES + entry.weight();
            weigh(cell);
        }
    }

    private void weigh(Cell<A> cell) throws IOException {
        if (!(cell.result instanceof Long || cell.result instanceof Integer || cell.result instanceof Double)) {
            weight -= cell.weight;
            cell.weight = (long) HEAP_PER_ENCODED_BYTE * scope.encode(cell.result).length;
            weight += cell.weight;
        }
        isFull |= weight > SHARE_FOR_KEYS * scope.memory();
        if (weight > scope.memory()) {
            empty();
        }
    }

    private void empty() throws IOException {
        for (Iterator<Cell<A>> all = cells.values().iterator(); all.hasNext(); all.remove()) {
            Cell<A> cell = all.next();
            folded.add(cell.key.withValue(scope.encode(cell.result)));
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

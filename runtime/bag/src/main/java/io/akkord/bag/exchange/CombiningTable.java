package io.akkord.bag.exchange;

import io.akkord.bag.flow.Cursor;
import io.akkord.bag.flow.Scope;
import io.akkord.bag.run.Entry;
import io.akkord.bag.run.Sorter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Folds records by key in a hash table, which is emptied into a sorter when it is full. A value may grow as it is folded, so it is
 * weighed again whenever the number of its records has doubled: that costs a constant for each record.
 */
final class CombiningTable<T, A> {
    /** Objects take about four times their encoding, and may double before they are weighed again. */
    private static final int HEAP_PER_ENCODED_BYTE = 8;

    private static final int CELL_BYTES = 96;

    private static final class Cell<A> {
        private final Entry key;
        private A value;
        private long records;
        private long weight;

        private Cell(Entry key, A value) {
            this.key = key;
            this.value = value;
        }
    }

    /** In the order of arrival: keys with arrays find no cell again, and meet only when they are sorted. */
    private final Map<Object, Cell<A>> cells = new LinkedHashMap<>();

    private final Aggregate<T, A> aggregate;
    private final Aggregate.Folder<T, A> folder;
    private final Scope scope;
    private final Sorter sorter;
    private long weight;

    CombiningTable(Aggregate<T, A> aggregate, Scope scope) {
        this.aggregate = aggregate;
        this.folder = aggregate.folder(scope);
        this.scope = scope;
        this.sorter = new Sorter(Entry.BY_HASH, scope);
    }

    void add(Object key, T record) throws Exception {
        Cell<A> cell = cells.get(key);
        if (cell == null) {
            cell = insert(scope.copy(key), record);
        } else {
            cell.value = folder.add().apply(cell.value, record);
        }
        if (Long.bitCount(++cell.records) == 1) {
            weigh(cell);
        }
    }

    private Cell<A> insert(Object key, T record) throws Exception {
        Cell<A> cell = new Cell<>(
                Keys.entry(key, Entry.NOTHING, false, scope), folder.first().apply(record));
        if (cells.put(key, cell) != null) {
            throw new IllegalArgumentException(
                    "the key " + key + " does not equal its copy; use a string, number or record as the key");
        }
        weight += CELL_BYTES + cell.key.weight();
        return cell;
    }

    private void weigh(Cell<A> cell) throws IOException {
        if (!(cell.value instanceof Long || cell.value instanceof Integer || cell.value instanceof Double)) {
            weight -= cell.weight;
            cell.weight = (long) HEAP_PER_ENCODED_BYTE * scope.encode(cell.value).length;
            weight += cell.weight;
        }
        if (weight > scope.memory()) {
            empty();
        }
    }

    private void empty() throws IOException {
        for (Cell<A> cell : cells.values()) {
            sorter.add(cell.key.withValue(scope.encode(aggregate.valueOf(cell.value, cell.records))));
        }
        cells.clear();
        weight = 0;
    }

    /** All values by hash; a key may have several, in the order of their records. */
    Cursor<Entry> sorted() throws IOException {
        empty();
        return sorter.sorted();
    }
}

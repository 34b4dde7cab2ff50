package io.akkord.stream.internal.store;

import io.akkord.api.internal.bytes.PackedWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The changes of one batch, on top of a store that stays as it is until they are committed. */
public final class Transaction implements AutoCloseable {
    private final SortedStore store;
    private final NavigableMap<byte[], byte[]> written = SortedStore.newMap();
    private final Set<byte[]> deleted = new TreeSet<>(Arrays::compareUnsigned);
    private final List<SortedStore.Cursor> cursors = new ArrayList<>();
    private @Nullable Deque<Runnable> undo;

    public Transaction(SortedStore store) {
        this.store = store;
    }

    public byte @Nullable [] get(byte[] key) {
        byte[] value = written.get(key);
        return value != null || deleted.contains(key) ? value : store.get(key);
    }

    /** @param value must not be empty */
    public void put(byte[] key, byte[] value) {
        remember(key, written.put(key, value));
    }

    public void delete(byte[] key) {
        remember(key, written.remove(key));
        if (deleted.add(key) && undo != null) {
            undo.push(() -> deleted.remove(key));
        }
    }

    private void remember(byte[] key, byte @Nullable [] before) {
        if (undo != null) {
            undo.push(() -> written.compute(key, (same, now) -> before));
        }
    }

    /** Marks the point to which {@link #rollBack} returns. */
    public void savepoint() {
        undo = new ArrayDeque<>(4);
    }

    public void rollBack() {
        Objects.requireNonNull(undo).forEach(Runnable::run);
        undo = null;
    }

    /** Whether the store had an entry in this range before the batch. */
    public boolean hadAny(byte[] from, byte[] to) {
        try (SortedStore.Cursor cursor = store.scan(from, to)) {
            return cursor.next() != null;
        }
    }

    /** A copy of the entries from one key up to, but without, another. */
    public NavigableMap<byte[], byte[]> range(byte[] from, byte[] to) {
        NavigableMap<byte[], byte[]> found = new TreeMap<>(written.subMap(from, to));
        try (SortedStore.Cursor cursor = store.scan(from, to)) {
            for (Map.Entry<byte[], byte[]> entry = cursor.next(); entry != null; entry = cursor.next()) {
                if (!deleted.contains(entry.getKey())) {
                    found.putIfAbsent(entry.getKey(), entry.getValue());
                }
            }
        }
        return found;
    }

    /**
     * The keys with one first byte, as a priority queue.
     *
     * @param firstStored the store has no smaller key with that byte. Starting there skips the tombstones of earlier batches
     */
    public Queue queue(byte[] firstStored) {
        return new Queue(firstStored);
    }

    /** See {@link #queue}. */
    public final class Queue {
        private final byte[] start;
        private final SortedStore.Cursor cursor;
        private Map.@Nullable Entry<byte[], byte[]> stored;

        private Queue(byte[] firstStored) {
            this.start = new byte[] {firstStored[0]};
            this.cursor = store.scan(firstStored, new byte[] {(byte) (start[0] + 1)});
            cursors.add(cursor);
            this.stored = cursor.next();
        }

        /** The smallest entry, or null if there is none. It must not be asked for while a roll-back is possible. */
        public Map.@Nullable Entry<byte[], byte[]> peek() {
            while (stored != null && deleted.contains(stored.getKey())) {
                stored = cursor.next();
            }
            Map.Entry<byte[], byte[]> fresh = written.ceilingEntry(start);
            boolean isFreshFirst = fresh != null
                    && fresh.getKey()[0] == start[0]
                    && (stored == null || Arrays.compareUnsigned(fresh.getKey(), stored.getKey()) <= 0);
            return isFreshFirst ? fresh : stored;
        }
    }

    /** The change log, as {@link SortedStore#apply} takes it. */
    public byte[] changes() {
        PackedWriter out = new PackedWriter();
        deleted.forEach(key -> out.sized(key).signed(0));
        written.forEach((key, value) -> out.sized(key).sized(value));
        return out.toBytes();
    }

    @Override
    public void close() {
        cursors.forEach(SortedStore.Cursor::close);
    }
}

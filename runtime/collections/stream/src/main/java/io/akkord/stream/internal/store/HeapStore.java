package io.akkord.stream.internal.store;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Holds a small partition, for which a database would cost more time and memory than the entries do. */
final class HeapStore implements SortedStore {
    private static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_OVERHEAD = 80;

    private final NavigableMap<byte[], byte[]> entries = SortedStore.newMap();
    private long bytes;

    boolean isFull() {
        return bytes > MAX_BYTES;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return entries.get(key);
    }

    @Override
    public Cursor scan(byte[] from, byte[] to) {
        Iterator<Map.Entry<byte[], byte[]>> range =
                entries.subMap(from, to).entrySet().iterator();
        return () -> range.hasNext() ? range.next() : null;
    }

    @Override
    public void apply(PackedReader changes) {
        while (!changes.atEnd()) {
            byte[] key = changes.sized();
            byte[] value = changes.sized();
            byte[] before = value.length == 0 ? entries.remove(key) : entries.put(key, value);
            bytes += size(key, value) - size(key, before);
        }
    }

    private static int size(byte[] key, byte @Nullable [] value) {
        return value == null || value.length == 0 ? 0 : key.length + value.length + ENTRY_OVERHEAD;
    }

    /** All entries as a change log. */
    byte[] toChanges() {
        PackedWriter out = new PackedWriter();
        entries.forEach((key, value) -> out.sized(key).sized(value));
        return out.toBytes();
    }

    @Override
    public void close() {}
}

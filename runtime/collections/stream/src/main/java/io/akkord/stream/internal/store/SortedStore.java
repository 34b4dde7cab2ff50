package io.akkord.stream.internal.store;

import io.akkord.api.internal.bytes.PackedReader;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A sorted map of bytes on one worker. A failure of the disk is a {@link StateAccessException}. */
public sealed interface SortedStore extends AutoCloseable permits HeapStore, RocksStore {

    /** Returns entries in the order of their keys. */
    interface Cursor extends AutoCloseable {
        /** Returns null after the last entry. */
        Map.@Nullable Entry<byte[], byte[]> next();

        @Override
        default void close() {}
    }

    static NavigableMap<byte[], byte[]> newMap() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    byte @Nullable [] get(byte[] key);

    /** The entries from one key up to, but without, another. */
    Cursor scan(byte[] from, byte[] to);

    /** No key begins with the byte 255. */
    default Cursor scanAll() {
        return scan(new byte[1], new byte[] {-1});
    }

    /** Applies a change log, which is a sequence of keys with values. An empty value deletes its key. */
    void apply(PackedReader changes);

    @Override
    void close();
}

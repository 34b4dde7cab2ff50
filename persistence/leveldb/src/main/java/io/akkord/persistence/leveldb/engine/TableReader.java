package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.Block;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Table;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads versions from tables, checks the checksum of every block, and keeps the blocks used last. For any thread. */
final class TableReader {

    private static final long CACHE_BYTES = 16 << 20;

    /** Stands for the offset of a table's index, which only its footer knows. */
    private static final long INDEX = -1;

    private record Place(long table, long offset) {}

    private record Cached(List<KeyVersion> entries, long bytes) {}

    private final OpenTables files;
    private final Map<Place, Cached> cache = new LinkedHashMap<>(64, 0.75f, true);
    private long cachedBytes;

    TableReader(OpenTables files) {
        this.files = files;
    }

    /** @param run sorted tables that do not overlap */
    Cursor from(KeyVersion first, List<Table> run, boolean fillsCache) {
        return Cursor.chain(Levels.from(first, run, Table::largest), table -> {
            List<KeyVersion> blocks = Levels.from(first, index(table), Function.identity());
            return Cursor.chain(blocks, last -> {
                List<KeyVersion> entries = entries(table, Block.indexedBy(last), fillsCache);
                return Cursor.of(
                        Levels.from(first, entries, Function.identity()).iterator());
            });
        });
    }

    private List<KeyVersion> index(Table table) throws IOException {
        Place place = new Place(table.number(), INDEX);
        List<KeyVersion> index = cached(place);
        return index != null ? index : keep(place, files.read(table, files.index(table)));
    }

    private List<KeyVersion> entries(Table table, Block block, boolean fillsCache) throws IOException {
        Place place = new Place(table.number(), block.offset());
        List<KeyVersion> entries = cached(place);
        if (entries != null) {
            return entries;
        }
        return fillsCache ? keep(place, files.read(table, block)) : files.read(table, block);
    }

    private synchronized @Nullable List<KeyVersion> cached(Place place) {
        Cached block = cache.get(place);
        return block == null ? null : block.entries();
    }

    private synchronized List<KeyVersion> keep(Place place, List<KeyVersion> entries) {
        long bytes = entries.stream().mapToLong(MemoryTable::bytesOf).sum();
        if (cache.putIfAbsent(place, new Cached(entries, bytes)) == null) {
            cachedBytes += bytes;
        }
        for (Iterator<Cached> eldest = cache.values().iterator(); cachedBytes > CACHE_BYTES; eldest.remove()) {
            cachedBytes -= eldest.next().bytes();
        }
        return entries;
    }
}

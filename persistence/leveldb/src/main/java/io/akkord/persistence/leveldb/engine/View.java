package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.iq80.leveldb.Snapshot;
import org.jspecify.annotations.Nullable;

/** The database as it was at one moment. It holds on to the tables of that moment, so compactions need not care for it. */
final class View implements Snapshot {

    private final List<MemoryTable> inMemory;
    private final Levels levels;
    private final long lastSequence;
    private final TableReader reader;
    private final Consumer<View> release;

    View(List<MemoryTable> inMemory, Levels levels, long lastSequence, TableReader reader, Consumer<View> release) {
        this.inMemory = inMemory;
        this.levels = levels;
        this.lastSequence = lastSequence;
        this.reader = reader;
        this.release = release;
    }

    Levels levels() {
        return levels;
    }

    /** Asks from the newest source to the oldest, and reads at most one table of each run. */
    byte @Nullable [] get(byte[] key, boolean fillsCache) throws IOException {
        KeyVersion first = KeyVersion.asOf(key, lastSequence);
        List<Cursor> sources = inMemory(first);
        for (List<Table> run : levels.runs()) {
            List<Table> rest = Levels.from(first, run, Table::largest);
            if (!rest.isEmpty() && rest.getFirst().overlaps(key, key)) {
                sources.add(reader.from(first, rest.subList(0, 1), fillsCache));
            }
        }
        for (Cursor source : sources) {
            KeyVersion found = source.next();
            if (found != null && found.compareKeyTo(key) == 0) {
                return found.isDeletion() ? null : found.value().clone();
            }
        }
        return null;
    }

    /** The newest version of each key from this one on, deletions included. */
    Cursor from(byte[] key, boolean fillsCache) {
        KeyVersion first = KeyVersion.asOf(key, lastSequence);
        List<Cursor> sources = inMemory(first);
        levels.runs().forEach(run -> sources.add(reader.from(first, run, fillsCache)));
        return new NewestVersions(sources, lastSequence);
    }

    private List<Cursor> inMemory(KeyVersion first) {
        List<Cursor> sources = new ArrayList<>();
        inMemory.forEach(table -> sources.add(table.from(first)));
        return sources;
    }

    @Override
    public void close() {
        release.accept(this);
    }
}

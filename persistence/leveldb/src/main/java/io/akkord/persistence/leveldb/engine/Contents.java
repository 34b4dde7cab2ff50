package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.Table;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the database consists of now, and which earlier states are still being read. For any thread. */
final class Contents {

    /** The one that takes the writes, and then a full one that waits to become a table, if there is one. */
    private List<MemoryTable> inMemory;

    private Levels levels;
    private long lastSequence;
    private final Set<View> views = new HashSet<>();
    private volatile boolean isClosed;

    Contents(MemoryTable recovered, Levels levels, long lastSequence) {
        this.inMemory = List.of(recovered);
        this.levels = levels;
        this.lastSequence = lastSequence;
    }

    synchronized List<MemoryTable> inMemory() {
        return inMemory;
    }

    synchronized Levels levels() {
        return levels;
    }

    synchronized long lastSequence() {
        return lastSequence;
    }

    /** Shows the writes up to this number to later readers, all at once. */
    synchronized void publish(long sequence) {
        lastSequence = sequence;
    }

    /** No full table may be waiting. */
    synchronized void begin(MemoryTable next) {
        inMemory = List.of(next, inMemory.getFirst());
    }

    /** @param withFullOne tables that have what the full table in memory has */
    synchronized void flushed(Levels withFullOne) {
        inMemory = List.of(inMemory.getFirst());
        levels = withFullOne;
    }

    synchronized void compacted(Levels merged) {
        levels = merged;
    }

    /** The present state, whose files stay until the view is closed. */
    synchronized View view(TableReader reader) throws IOException {
        requireOpen();
        View view = new View(inMemory, levels, lastSequence, reader, this::release);
        views.add(view);
        return view;
    }

    private synchronized void release(View view) {
        views.remove(view);
    }

    synchronized Set<Long> tablesInUse() {
        return Stream.concat(Stream.of(levels), views.stream().map(View::levels))
                .distinct()
                .flatMap(each -> each.all().stream())
                .map(Table::number)
                .collect(Collectors.toSet());
    }

    void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }

    void requireOpen() throws IOException {
        if (isClosed) {
            throw closed();
        }
    }

    static IOException closed() {
        return new IOException("the database is closed");
    }
}

package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.Table;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns full tables in memory into files, compacts the levels and deletes obsolete files, one step at a time. A step that
 * fails changes nothing, and is tried again when the next table in memory is full. For any thread.
 */
final class Maintenance implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    private final Directory directory;
    private final Contents contents;
    private final long tableBytes;
    private final OpenTables files;
    private final TableReader reader;

    /** It is fair, so that a writer waits for one compaction at most. */
    private final Lock step = new ReentrantLock(true);

    Maintenance(Directory directory, Contents contents, long tableBytes) {
        this.directory = directory;
        this.contents = contents;
        this.tableBytes = tableBytes;
        this.files = new OpenTables(directory.path());
        this.reader = new TableReader(files);
    }

    TableReader reader() {
        return reader;
    }

    /** Does all that is due. For a thread in the background. */
    void catchUp() {
        try {
            do {
                flush();
            } while (compact());
        } catch (IOException e) {
            if (!contents.isClosed()) {
                LOG.warn(
                        "the journal {} cannot be compacted, which is tried again later: {}; {}",
                        directory.path(),
                        e.toString(),
                        e instanceof Corruption ? "run: akkord journal verify" : "check the disk and its free space");
            }
        }
    }

    /** Writes the full table in memory, if there is one. Its logs then no longer count. */
    void flush() throws IOException {
        if (contents.inMemory().size() == 1) {
            return;
        }
        step.lock();
        try {
            contents.requireOpen();
            List<MemoryTable> inMemory = contents.inMemory();
            if (inMemory.size() > 1) {
                flush(inMemory.get(1), inMemory.get(0).log());
            }
        } finally {
            step.unlock();
        }
    }

    private void flush(MemoryTable full, long nextLog) throws IOException {
        Cursor newest = new NewestVersions(List.of(full.from(KeyVersion.FIRST)), Long.MAX_VALUE);
        List<Table> written = new TableWriter(directory, 0, Long.MAX_VALUE, List.of()).write(newest);
        Levels levels = contents.levels().replacing(List.of(), written);
        String manifest = directory.commit(levels.all(), nextLog, contents.lastSequence());
        contents.flushed(levels);
        deleteObsolete(manifest, nextLog);
    }

    private boolean compact() throws IOException {
        step.lock();
        try {
            contents.requireOpen();
            Optional<Compaction> due = Compaction.due(contents.levels(), tableBytes);
            if (due.isPresent()) {
                compact(due.get(), contents.levels());
            }
            return due.isPresent();
        } finally {
            step.unlock();
        }
    }

    private void compact(Compaction compaction, Levels before) throws IOException {
        Levels levels = before.replacing(compaction.inputs(), outputs(compaction, before));
        List<MemoryTable> inMemory = contents.inMemory();
        long firstLog = inMemory.getLast().log();
        String manifest = directory.commit(levels.all(), firstLog, contents.lastSequence());
        contents.compacted(levels);
        deleteObsolete(manifest, firstLog);
    }

    private List<Table> outputs(Compaction compaction, Levels levels) throws IOException {
        int level = compaction.targetLevel();
        if (compaction.isMove(levels)) {
            return List.of(compaction.upper().getFirst().atLevel(level));
        }
        Cursor merged = compaction.merged(levels, reader);
        return new TableWriter(directory, level, tableBytes, levels.level(level + 1)).write(() -> {
            contents.requireOpen();
            return merged.next();
        });
    }

    /** Only right after a commit is it known which manifest counts. A table that a reader still holds goes later. */
    private void deleteObsolete(String manifest, long firstLog) throws IOException {
        Set<Long> inUse = contents.tablesInUse();
        for (String name : directory.names()) {
            long number = FileNames.number(name);
            boolean counts = FileNames.isLog(name)
                    ? number >= firstLog
                    : name.equals(manifest) || (FileNames.isTable(name) && inUse.contains(number));
            if (number >= 0 && !counts) {
                files.close(number);
                directory.discard(name);
            }
        }
    }

    /** Waits for the present step. The contents must be closed, which ends a compaction early. */
    @Override
    public void close() throws IOException {
        step.lock();
        try {
            files.close();
        } finally {
            step.unlock();
        }
    }
}

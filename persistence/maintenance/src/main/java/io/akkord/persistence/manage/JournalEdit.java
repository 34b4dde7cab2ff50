package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.leveldb.LevelDbJournalReader;
import io.akkord.persistence.leveldb.LevelDbLock;
import io.akkord.persistence.leveldb.LevelDbRewriter;
import io.akkord.persistence.leveldb.LevelDbVersion;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.store.StoredName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Changes of a LevelDB journal: it is written anew beside the old one, and the two are exchanged. That also migrates it. */
public final class JournalEdit implements HistoryEdit {

    private static final String UNFINISHED = "akkord-unfinished";

    private final Path journal;
    private final LevelDbLock held;
    private final LevelDbJournalReader reader;
    private final Set<String> dropped = new TreeSet<>();
    private final Map<String, Series<JournalEntry>> put = new LinkedHashMap<>();
    private final Map<String, ChainPosition> ends = new LinkedHashMap<>();
    private final List<StoredResults> results = new ArrayList<>();
    private final Map<String, Optional<StoredName>> names = new LinkedHashMap<>();
    private @Nullable LevelDbLock heldAnew;

    private JournalEdit(Path journal, LevelDbLock held) {
        this.journal = journal;
        this.held = held;
        this.reader = LevelDbJournalReader.open(held);
    }

    /**
     * Locks the journal and reads it.
     *
     * @throws JournalUnavailableException if a process has the journal open, or it cannot be read
     */
    public static JournalEdit open(Path journal) {
        Path directory = journal.toAbsolutePath().normalize();
        new LevelDbVersion(directory).requireSupported();
        finish(directory);
        LevelDbLock held = LevelDbLock.hold(directory);
        try {
            return new JournalEdit(directory, held);
        } catch (RuntimeException e) {
            held.close();
            throw e;
        }
    }

    /** As it would be changed: opens the journal once a change that was broken off is completed. */
    static GraphJournal read(Path journal) {
        finish(journal);
        return GraphJournal.open(journal);
    }

    @Override
    public GraphJournal histories() {
        return GraphJournal.of(reader, journal);
    }

    @Override
    public JournalEdit drop(String persistenceId) {
        dropped.add(persistenceId);
        return this;
    }

    @Override
    public JournalEdit put(String persistenceId, Series<JournalEntry> events, ChainPosition end) {
        put.put(persistenceId, events);
        ends.put(persistenceId, end);
        return this;
    }

    @Override
    public JournalEdit name(GraphId graph, Optional<StoredName> record) {
        names.put(graph.key(), record);
        return this;
    }

    @Override
    public JournalEdit delete(StoredResults ofGraph) {
        results.add(ofGraph);
        return this;
    }

    /**
     * Carries the changes out. Takes the time and, until it is done, the space of writing all that stays.
     *
     * @throws JournalUnavailableException if the journal cannot be read or written; it is as before then
     */
    @Override
    public void apply() {
        Path fresh = freshOf(journal);
        Path old = oldOf(journal);
        requireFree(fresh);
        requireFree(old);
        try {
            OwnerOnly.directoryLike(fresh, journal);
            Files.createFile(fresh.resolve(UNFINISHED));
            write(fresh);
            StoredResults.writeAll(results, fresh);
            new HighWaterMarkChanges(dropped, ends).writeTo(fresh);
            Files.delete(fresh.resolve(UNFINISHED));
            exchange(fresh, old);
            new LevelDbVersion(journal).makeCurrent();
        } catch (IOException e) {
            throw new UncheckedIOException("the journal " + journal + " cannot be replaced with " + fresh, e);
        }
    }

    private static Path freshOf(Path journal) {
        return journal.resolveSibling(journal.getFileName() + "-new");
    }

    private static Path oldOf(Path journal) {
        return journal.resolveSibling(journal.getFileName() + "-old");
    }

    /** What a change that was broken off has left is gone by now: this is somebody's copy, for example. */
    private static void requireFree(Path place) {
        if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
            throw new JournalUnavailableException("the journal cannot be rewritten, because the temporary path " + place
                    + " already exists; rename it, or delete it if it is not needed");
        }
    }

    /** The new journal is as locked as the old one was. */
    private void exchange(Path fresh, Path old) throws IOException {
        heldAnew = LevelDbLock.hold(fresh);
        held.moveDirectory(old);
        heldAnew.moveDirectory(journal);
        DurableFiles.sync(journal.resolveSibling(".").normalize());
        // Windows deletes no directory whose lock is held.
        held.close();
        moveMarks(journal, old);
    }

    private void write(Path fresh) {
        Set<String> gone = new TreeSet<>(dropped);
        gone.addAll(put.keySet());
        reader.logDamage().ifPresent(damage -> {
            throw new JournalUnavailableException("the journal " + journal + " is damaged (" + damage
                    + "); run \"akkord journal verify\", and repair it first");
        });
        LevelDbRewriter.rewrite(reader, fresh, gone, put, names);
    }

    @Override
    public void close() {
        try (LevelDbLock before = held;
                LevelDbLock after = heldAnew) {
            reader.close();
        }
    }

    /**
     * Completes a change that was broken off while directories were exchanged; does nothing if none was. To be called
     * before the journal is opened.
     *
     * @throws JournalUnavailableException if the change is still under way in another process
     */
    public static void finish(Path journal) {
        Path directory = journal.toAbsolutePath().normalize();
        Path fresh = freshOf(directory);
        Path old = oldOf(directory);
        try {
            if (Files.notExists(directory) && Files.exists(old) && HighWaterMarkChanges.isIn(fresh)) {
                try (LevelDbLock held = LevelDbLock.hold(old)) {
                    OpenFiles.move(fresh, directory);
                }
            }
            if (HighWaterMarkChanges.isIn(directory)) {
                try (LevelDbLock held = LevelDbLock.hold(directory)) {
                    moveMarks(directory, old);
                }
            }
            if (isOurs(fresh) && Files.exists(directory)) {
                try (LevelDbLock held = LevelDbLock.hold(directory)) {
                    // On Windows, a change that is under way holds only this lock for a moment.
                    LevelDbLock.hold(fresh).close();
                    DurableFiles.deleteTree(fresh);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a change of the journal " + directory + " cannot be completed", e);
        }
    }

    /** A new journal that was not finished, or not exchanged for the old one. */
    private static boolean isOurs(Path fresh) {
        return Files.exists(fresh.resolve(UNFINISHED)) || HighWaterMarkChanges.isIn(fresh);
    }

    /** The note of what is to be done goes last. */
    private static void moveMarks(Path directory, Path old) throws IOException {
        StoredResults.deleteAll(directory);
        HighWaterMarkChanges.read(directory).carryOut(HighWaterMark.directoryBeside(directory));
        DurableFiles.deleteTree(old);
        HighWaterMarkChanges.remove(directory);
    }
}

package io.akkord.persistence.manage;

import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.api.internal.scratch.Fsync;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.leveldb.LevelDbJournalReader;
import io.akkord.persistence.leveldb.LevelDbLock;
import io.akkord.persistence.leveldb.LevelDbRewriter;
import io.akkord.persistence.leveldb.LevelDbVersion;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the history of one id behind an event that is intact, after a user has decided to do without the rest.
 *
 * <p>The journal is written anew beside the old one, which is then renamed to {@code <name>-before-repair-<n>} and kept.
 * The id's mark is set to the new end, and its snapshots of later events are renamed. Nothing may have the journal open.
 */
public final class JournalRepair {

    private static final Logger LOG = LoggerFactory.getLogger(JournalRepair.class);

    private final Path journal;
    private final LocalSnapshots snapshots;

    /**
     * @param journal the directory of LevelDB; marks lie beside it
     * @param snapshots the directory of Akka's local snapshot store
     */
    public JournalRepair(Path journal, Path snapshots) {
        this.journal = journal.toAbsolutePath().normalize();
        this.snapshots = new LocalSnapshots(snapshots);
    }

    /**
     * Keeps events 1 to {@code last}; 0 forgets the id's whole history, and a graph's entry in the catalogue.
     *
     * @return where the old journal lies now
     * @throws JournalUnavailableException if the journal is open or cannot be read or written, or if an event up to {@code
     *     last} is missing or damaged
     */
    public <E> Path keep(String persistenceId, EventSchema<E> schema, long last) {
        LevelDbVersion version = new LevelDbVersion(journal);
        version.requireSupported();
        JournalEdit.finish(journal);
        Path fresh = unused("-repairing-");
        try (LevelDbLock held = LevelDbLock.hold(journal);
                LevelDbJournalReader reader = LevelDbJournalReader.open(held)) {
            Map<String, ChainPosition> ends = new LinkedHashMap<>();
            ends.put(persistenceId, IntactPart.require(reader::forEach, persistenceId, schema, last));
            Map<String, Series<JournalEntry>> anew = last == 0 ? withoutEntry(reader, persistenceId, ends) : Map.of();
            OwnerOnly.directoryLike(fresh, journal);
            LevelDbRewriter.rewrite(reader, fresh, kept(reader, persistenceId, last), anew);
            Path old = exchange(held, fresh, ends);
            version.makeCurrent();
            return old;
        } catch (IOException e) {
            throw new UncheckedIOException("the journal " + journal + " cannot be replaced", e);
        }
    }

    /** Ids that a damaged log has lost are entered without events, so that they can still be listed and repaired. */
    private Map<String, Long> kept(LevelDbJournalReader reader, String persistenceId, long last) {
        Map<String, Long> kept = new LinkedHashMap<>();
        GraphJournal.of(reader, journal).persistenceIds().stream()
                .filter(id -> !reader.persistenceIds().contains(id))
                .forEach(id -> kept.put(id, 0L));
        kept.put(persistenceId, last);
        return kept;
    }

    /** The catalogue without a graph of which nothing is left: it would be woken for ever. */
    private Map<String, Series<JournalEntry>> withoutEntry(
            LevelDbJournalReader reader, String persistenceId, Map<String, ChainPosition> ends) {
        if (!GraphHistories.isGraph(persistenceId) || !reader.persistenceIds().contains(CatalogueHistory.ID)) {
            return Map.of();
        }
        try {
            CatalogueHistory catalogue = CatalogueHistory.read(GraphJournal.of(reader, journal));
            Set<String> graph = Set.of(GraphHistories.graphOf(persistenceId).value());
            Series<JournalEntry> entries = catalogue.without(graph, System.currentTimeMillis());
            ends.put(CatalogueHistory.ID, catalogue.end());
            return Map.of(CatalogueHistory.ID, entries);
        } catch (JournalUnavailableException e) {
            LOG.warn(
                    "the catalogue may still have {}; repair it, and then {} once more: {}",
                    persistenceId,
                    persistenceId,
                    e.getMessage());
            return Map.of();
        }
    }

    /** Nobody opens the new journal before marks and snapshots fit it. */
    private Path exchange(LevelDbLock held, Path fresh, Map<String, ChainPosition> ends) throws IOException {
        Path old = unused("-before-repair-");
        try (LevelDbLock heldAnew = LevelDbLock.hold(fresh)) {
            held.moveDirectory(old);
            heldAnew.moveDirectory(journal);
            sync(old.getParent());
            new HighWaterMarkChanges(Set.of(), ends).carryOut(HighWaterMark.directoryBeside(journal));
            snapshots.setAside(id -> ends.containsKey(id) ? ends.get(id).number() : Long.MAX_VALUE);
        }
        return old;
    }

    private Path unused(String suffix) {
        for (int i = 1; ; i++) {
            Path path = journal.resolveSibling(journal.getFileName() + suffix + i);
            if (Files.notExists(path)) {
                return path;
            }
        }
    }

    private static void sync(@Nullable Path directory) throws IOException {
        if (directory != null) {
            Fsync.folder(directory);
        }
    }
}

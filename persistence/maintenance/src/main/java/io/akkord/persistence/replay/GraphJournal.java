package io.akkord.persistence.replay;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.chain.HighWaterMarkFiles;
import io.akkord.persistence.leveldb.LevelDbJournalReader;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresJournalReader;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.IndexedState;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.JournalStore;
import io.akkord.persistence.store.ReadFailures;
import io.akkord.persistence.store.StoredName;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A journal without a cluster: the verified past of each graph in it. Of a directory it reads a private copy, so that
 * the original stays as it is; a database it reads as it is at this moment. Not safe for use by several threads.
 */
public final class GraphJournal implements AutoCloseable {

    private static final int MOST_READINGS = 4;

    private final JournalStore store;
    private final @Nullable Path marks;
    private final Set<String> mayLackMark;

    /** Loaded with the first history, and kept for all others. */
    private @Nullable HighWaterMarkFiles books;

    private @Nullable Set<String> idsWithLost;

    private GraphJournal(JournalStore store, @Nullable Path marks, Set<String> mayLackMark) {
        this.store = store;
        this.marks = marks;
        this.mayLackMark = mayLackMark;
    }

    /**
     * Opens a copy of the directory, with its marks beside it.
     *
     * @throws io.akkord.persistence.store.JournalUnavailableException if it is open elsewhere or cannot be read at all
     */
    public static GraphJournal open(Path journal) {
        return of(LevelDbJournalReader.open(journal), journal);
    }

    /** The histories in a directory of which a tool has a copy open, which closing this closes. */
    public static GraphJournal of(LevelDbJournalReader copy, Path journal) {
        return new GraphJournal(copy, HighWaterMark.directoryBeside(journal), copy.idsWithUnsyncedMarks());
    }

    /** The histories of a store without marks, which closing this closes. */
    public static GraphJournal of(JournalStore store) {
        return new GraphJournal(store, null, Set.of());
    }

    /**
     * Opens the journal in a database, which keeps its end without marks.
     *
     * @throws io.akkord.persistence.store.JournalUnavailableException if it cannot be used
     */
    public static GraphJournal open(PostgresAccess database) {
        return of(PostgresJournalReader.open(database));
    }

    /** A damaged log may have lost an id together with its first commit. Such an id is known from its mark. */
    public Set<String> persistenceIds() {
        if (marks == null || logDamage().isEmpty()) {
            return store.persistenceIds();
        }
        if (idsWithLost == null) {
            idsWithLost = withCommittedIds(books(marks));
        }
        return idsWithLost;
    }

    private Set<String> withCommittedIds(HighWaterMarkFiles files) {
        Set<String> ids = new LinkedHashSet<>(store.persistenceIds());
        for (String id : markedIds()) {
            try (HighWaterMark mark = HighWaterMark.open(files, id)) {
                mark.read().filter(last -> last.number() > 0).ifPresent(last -> ids.add(id));
            }
        }
        return ids;
    }

    private HighWaterMarkFiles books(Path directory) {
        if (books == null) {
            books = HighWaterMarkFiles.forReading(directory);
        }
        return books;
    }

    /** Ids that have a mark, whether or not the journal still knows them. */
    public Set<String> markedIds() {
        return marks == null ? Set.of() : HighWaterMark.ids(marks);
    }

    /** The places of some events in the chain, as far as the history is intact. */
    public Map<Long, ChainPosition> marks(String persistenceId, Set<Long> numbers) {
        Map<Long, ChainPosition> found = new TreeMap<>();
        Chain chain = new Chain(persistenceId, null);
        if (numbers.isEmpty()) {
            return found;
        }
        try {
            store.forEach(persistenceId, entry -> {
                if (chain.accept(entry.record()).isPresent() && numbers.contains(entry.sequenceNumber())) {
                    found.put(entry.sequenceNumber(), chain.head());
                }
            });
        } catch (UncheckedIOException e) {
            ReadFailures.rethrowUnlessDamage(e);
        }
        return found;
    }

    /** The highest number that the id ever had, by the store's counter; 0 if it has none. */
    public long highestSequenceNumber(String persistenceId) {
        return store.highestSequenceNumber(persistenceId);
    }

    /** The key in LevelDB of an event, if the id is known. */
    public Optional<byte[]> keyOf(String persistenceId, long number) {
        return store.keyOf(persistenceId, number);
    }

    /** What LevelDB itself said about its log; whatever it lost shows as damage of some ids. */
    public Optional<String> logDamage() {
        return store.logDamage();
    }

    /** All events of a graph, in memory. */
    public History<GraphEvent> history(String persistenceId) {
        return history(persistenceId, GraphEventSchema.INSTANCE);
    }

    public <E> History<E> history(String persistenceId, EventSchema<E> schema) {
        List<StoredEvent<E>> events = new ArrayList<>();
        Optional<Damage> damage = forEach(persistenceId, schema, events::add);
        return new History<>(persistenceId, events, damage);
    }

    /** Hands over verified events one by one, for journals that do not fit into memory; answers with the damage. */
    public <E> Optional<Damage> forEach(
            String persistenceId, EventSchema<E> schema, Consumer<StoredEvent<E>> consumer) {
        Path directory = marks;
        if (directory == null) {
            return verify(new HistoryVerifier<>(persistenceId, schema, null), persistenceId, consumer);
        }
        Optional<Damage> damage = forEach(directory, persistenceId, schema, consumer);
        damage.ifPresent(found -> requireUnchanged());
        return damage;
    }

    /**
     * To be called before anything in the journal is called damaged.
     *
     * @throws io.akkord.persistence.store.JournalOpenElsewhereException if somebody has written to it since it was opened
     */
    public void requireUnchanged() {
        store.requireUnchanged();
    }

    private <E> Optional<Damage> forEach(
            Path directory, String persistenceId, EventSchema<E> schema, Consumer<StoredEvent<E>> consumer) {
        try (HighWaterMark mark = HighWaterMark.open(books(directory), persistenceId)) {
            HistoryVerifier<E> verifier =
                    new HistoryVerifier<>(persistenceId, schema, mark.read().orElse(null));
            Optional<Damage> damage = verify(verifier, persistenceId, consumer);
            return mayLackMark.contains(persistenceId) ? damage : damage.or(() -> mark.objection(verifier.lastOfUse()));
        }
    }

    private <E> Optional<Damage> verify(
            HistoryVerifier<E> verifier, String persistenceId, Consumer<StoredEvent<E>> consumer) {
        long highest = 0;
        try {
            store.forEach(persistenceId, entry -> verifier.next(entry).ifPresent(consumer));
            highest = store.highestSequenceNumber(persistenceId);
        } catch (UncheckedIOException e) {
            verifier.fail(e);
        }
        return verifier.end(highest);
    }

    /**
     * Runs what reads a history, and anew if a running coordinator has deleted some of it meanwhile.
     *
     * @throws HistoryChangedException if that happens again and again
     */
    public void readAgainIfChanged(String persistenceId, Runnable reading) {
        for (int tries = 1; tries < MOST_READINGS; tries++) {
            try {
                reading.run();
                return;
            } catch (HistoryChangedException changed) {
                store.refresh(persistenceId);
            }
        }
        reading.run();
    }

    /** Hands over the records of the names of pruned graphs, unverified. */
    public void forEachName(Consumer<StoredName> consumer) {
        store.forEachName(consumer);
    }

    /** See {@link JournalStore#listedMillis}. */
    public Optional<Long> listedMillis() {
        return store.listedMillis();
    }

    /** See {@link JournalStore#states}. */
    public Optional<Map<String, IndexedState>> states() {
        return store.states();
    }

    /** Hands over the records of an id as they are stored, unverified. */
    public void forEachStored(String persistenceId, Consumer<JournalEntry> consumer) {
        store.forEach(persistenceId, consumer);
    }

    /** Whether several threads may call {@link #forEachStored} and {@link #readAgainIfChanged} for different histories. */
    public boolean isThreadSafe() {
        return store.isThreadSafe();
    }

    @Override
    public void close() {
        store.close();
    }
}

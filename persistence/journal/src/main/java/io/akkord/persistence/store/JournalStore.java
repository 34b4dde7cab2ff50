package io.akkord.persistence.store;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A journal that is read without an actor system, unverified. Not safe for use by several threads. */
public interface JournalStore extends AutoCloseable {

    /** All persistence ids, in a fixed order. */
    Set<String> persistenceIds();

    /**
     * The highest sequence number that was ever written for the id; 0 if there is none.
     *
     * @throws java.io.UncheckedIOException if the store cannot be read
     */
    long highestSequenceNumber(String persistenceId);

    /**
     * Hands over the events of an id in the order of their sequence numbers.
     *
     * @throws java.io.UncheckedIOException if the store cannot be read, or an entry is not one of Akka's
     */
    void forEach(String persistenceId, Consumer<JournalEntry> consumer);

    /** As {@link #forEach}, for the events behind one. */
    default void forEachBehind(String persistenceId, long number, Consumer<JournalEntry> consumer) {
        forEach(
                persistenceId,
                entry -> Optional.of(entry)
                        .filter(it -> it.sequenceNumber() > number)
                        .ifPresent(consumer));
    }

    /**
     * Hands over the records of the names of pruned graphs, in ascending order of their keys.
     *
     * @throws java.io.UncheckedIOException if the store cannot be read
     */
    void forEachName(Consumer<StoredName> consumer);

    /**
     * The states in the index, by the keys of their graphs; empty for a journal that is read through its cluster.
     *
     * @throws java.io.UncheckedIOException if the store cannot be read
     */
    default Optional<Map<String, IndexedState>> states() {
        return Optional.empty();
    }

    /** What the store itself said about its files; whatever it lost shows as damage of some ids. */
    Optional<String> logDamage();

    /**
     * To be called before anybody is told that something is damaged: a store that was copied may have been written since by a
     * process that nobody sees.
     *
     * @throws JournalOpenElsewhereException if it was
     */
    default void requireUnchanged() {}

    /** Of a journal that is being written: the history is to end where it does by now. */
    default void refresh(String persistenceId) {}

    /** The key under which a store of files has an event, if the id is known; empty for others. */
    default Optional<byte[]> keyOf(String persistenceId, long sequenceNumber) {
        return Optional.empty();
    }

    /** Returns the time of a running cluster just before it listed the ids, if it tells it. */
    default Optional<Long> listedMillis() {
        return Optional.empty();
    }

    /** Whether several threads may read different histories at once. */
    default boolean isThreadSafe() {
        return false;
    }

    @Override
    void close();
}

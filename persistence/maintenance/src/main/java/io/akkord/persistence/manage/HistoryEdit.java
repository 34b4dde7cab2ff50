package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.Series;
import io.akkord.persistence.store.StoredName;
import java.util.Optional;

/**
 * Collects changes of whole histories in a journal, and carries them out together. From before it is read until this is
 * closed nobody else can open the journal, so that nothing is lost that somebody wrote meanwhile. One thread.
 */
public interface HistoryEdit extends AutoCloseable {

    /** The journal as it is before the changes. */
    GraphJournal histories();

    /** Takes a history out; its id is free again. */
    HistoryEdit drop(String persistenceId);

    /**
     * Puts a history in, in place of what the id has.
     *
     * @param events verified events, without a gap; not empty
     * @param end the last one's place in the chain
     */
    HistoryEdit put(String persistenceId, Series<JournalEntry> events, ChainPosition end);

    /** Stores the record of a graph's name, in place of an earlier one; an empty one frees the name. */
    HistoryEdit name(GraphId graph, Optional<StoredName> record);

    /** Has the stored results of a graph deleted when the changes are carried out. */
    HistoryEdit delete(StoredResults ofGraph);

    /**
     * Carries the changes out, all or none; once.
     *
     * @throws io.akkord.persistence.store.JournalUnavailableException if the journal cannot be read or written; it is as
     *     before then
     */
    void apply();

    @Override
    void close();
}

package io.akkord.persistence.store;

import io.akkord.api.GraphId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a running journal keeps of graphs beside their histories: the {@linkplain IndexedState state} of each graph, the
 * names of pruned graphs, and a cached entry for each graph that rests. Whoever changes what is kept of a graph says at
 * which event the history ends; if it ends elsewhere, nothing is changed.
 *
 * <p>No method blocks. A stage fails with an {@link IndexUnusableException} if the fault lasts, and with any other
 * exception if it may pass. Safe for use by several threads.
 */
public interface GraphIndex {

    /** At most so many states, by the keys of their graphs in ascending order, behind a key; the empty key is before all. */
    CompletionStage<List<Map.Entry<String, IndexedState>>> states(String behind, int most);

    /**
     * The graphs that have changed since the last call. It serves one reader, who waits for each answer.
     *
     * @param fromStart whether the reader knows nothing, or has missed an answer, and so wants all graphs
     */
    CompletionStage<IndexChanges> changes(boolean fromStart);

    /** Frees what is kept of each graph for the reader of {@link #changes}, who must then begin from the start. */
    default void forgetChanges() {}

    /** Has a graph that has ended count as ended at this later time. A crash may lose that. */
    CompletionStage<Void> used(GraphId graph, long millis);

    /** Finds out by one read that a graph has neither a history nor a record of its name. False may also mean that it is unknown. */
    default CompletionStage<Boolean> isUnused(GraphId graph) {
        return CompletableFuture.completedStage(false);
    }

    /** The record of a name, whether or not it has expired. */
    CompletionStage<Optional<StoredName>> name(GraphId graph);

    /** Deletes the record of a name durably, unless its graph ended after this time. */
    CompletionStage<Void> freeName(GraphId graph, long endedUntilMillis);

    /** Deletes at most so many records of graphs that ended before a time, and says how many. */
    CompletionStage<Integer> expireNames(long beforeMillis, int most);

    /**
     * Deletes the histories that consist of a tombstone from before a time. A store that does not check the predecessor of an
     * event keeps them, because a supervisor may have read the tombstone and be about to append to it.
     */
    default CompletionStage<Void> expireTombstones(long beforeMillis) {
        return CompletableFuture.allOf();
    }

    /** At most so many records, in ascending order of their keys, behind a key; the empty key is before all. */
    CompletionStage<List<StoredName>> names(String behind, int most);

    /** Stores the entry of a graph that rests. It counts until the history gets another event, and a crash may lose it. */
    CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry);

    /** The entries of those of the graphs whose histories are unchanged since they were stored. */
    CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs);

    /** At most so many of the events of a graph that are still stored, beginning with a number. */
    default CompletionStage<HistoryPage> events(GraphId graph, long from, int most) {
        return events(graph, from, most, Integer.MAX_VALUE);
    }

    /** The same, but events that are stored in more than so many bytes are left out, and perhaps those after them. */
    CompletionStage<HistoryPage> events(GraphId graph, long from, int most, int mostBytes);

    /**
     * The first step of pruning: one durable write appends the tombstones, stores the names, and marks the graphs as
     * deleted.
     *
     * @return the graphs for which that was done; the histories of the others end elsewhere, and stay as they are
     */
    CompletionStage<Set<GraphId>> giveUp(List<Tombstone> graphs);

    /**
     * The second step: one durable write deletes the events before the tombstones, and the snapshots if the store has
     * them.
     */
    CompletionStage<Void> deleteEvents(List<Tombstone> graphs);

    /** The last step: deletes the states and entries of the graphs, and the tombstones that need not stay. */
    CompletionStage<Void> forget(List<Tombstone> graphs);

    /**
     * As {@link #forget}, for a graph whose supervisor has itself deleted all events but the last.
     *
     * @param wholly whether the last event may go too; a shared journal keeps it in any case
     */
    CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly);
}

package io.akkord.persistence.store;

import io.akkord.api.GraphId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What a running journal keeps of graphs beside their histories: the names of pruned graphs, and an entry for each graph
 * that rests. A supervisor that changes what is kept of its graph says at which event the history ends; if it
 * ends elsewhere, nothing is changed.
 *
 * <p>No method blocks. A stage fails with an {@link IndexUnusableException} if the fault lasts, and with any other
 * exception if it may pass. Safe for use by several threads.
 */
public interface GraphIndex {

    /** The record of a name, whether or not it has expired. */
    CompletionStage<Optional<StoredName>> name(GraphId graph);

    /** Stores the record of a name, in place of an earlier one. It is durable when the stage completes. */
    CompletionStage<Void> keepName(StoredName name, long lastEvent);

    /** Deletes the record of a name durably, if there is one. */
    CompletionStage<Void> freeName(GraphId graph);

    /** Deletes at most so many records of graphs that ended before a time, and says how many. */
    CompletionStage<Integer> expireNames(long beforeMillis, int most);

    /** At most so many records, in ascending order of their keys, behind a key; the empty key is before all. */
    CompletionStage<List<StoredName>> names(String behind, int most);

    /** Stores the entry of a graph that rests. It counts until the history gets another event, and a crash may lose it. */
    CompletionStage<Void> rest(GraphId graph, long lastEvent, byte[] entry);

    /** The entries of those of the graphs whose histories are unchanged since they were stored. */
    CompletionStage<Map<GraphId, byte[]>> resting(List<GraphId> graphs);

    /**
     * All events of a graph but the last were deleted, and so is its entry.
     *
     * @param wholly whether the last event may go too, so that the next graph of the name begins with number 1. A shared
     *     journal keeps it, because it stops a coordinator that was cut off.
     */
    CompletionStage<Void> erased(GraphId graph, long lastEvent, boolean wholly);
}

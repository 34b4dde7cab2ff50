package io.akkord.persistence.store;

import io.akkord.api.GraphId;
import java.util.Optional;

/**
 * The event {@code GraphPruned} with which a history is given up, and what stays of the graph.
 *
 * @param event follows the last event of the history
 * @param name the record of the graph's name, if one is due
 * @param stays whether the event is kept when all others are deleted; if not, the next graph of the name begins with
 *     event number 1
 */
public record Tombstone(GraphId graph, JournalEntry event, Optional<StoredName> name, boolean stays) {

    /** The persistence id of the history. */
    public String history() {
        return GraphHistories.idOf(graph);
    }
}

package io.akkord.persistence.store;

import java.time.Instant;

/**
 * What the index says of a graph that has a history. The journal writes it in the same commit as the event that
 * changes it.
 *
 * @param name {@code OPEN}, {@code DELETED}, or the outcome of a graph that has ended
 * @param endedMillis when the graph ended, or when a scattered value was last used; otherwise 0
 */
public record IndexedState(String name, long endedMillis) {

    /** The graph was submitted or resumed, and has not ended. */
    public static final IndexedState OPEN = new IndexedState("OPEN", 0);

    /** The graph was given up, and some of its events, snapshots or results may still have to be deleted. */
    public static final IndexedState DELETED = new IndexedState("DELETED", 0);

    public boolean isEnded() {
        return !equals(OPEN) && !equals(DELETED);
    }

    /** The same state, but a graph that has ended counts as ended no earlier than this time. */
    public IndexedState usedAt(long millis) {
        return isEnded() && millis > endedMillis ? new IndexedState(name, millis) : this;
    }

    @Override
    public String toString() {
        return isEnded() ? name + " at " + Instant.ofEpochMilli(endedMillis) : name;
    }
}

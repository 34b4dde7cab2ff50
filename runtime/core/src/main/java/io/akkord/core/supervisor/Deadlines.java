package io.akkord.core.supervisor;

/** Something of a graph beside its waits that has to be decided at a wall time. */
public interface Deadlines {

    /** When there is something to {@link #advance}; {@link Long#MAX_VALUE} for never. */
    long nextDueMillis();

    /** Decides what is due. */
    void advance(long wallMillis);
}

package io.akkord.execution.fetch;

/** Observes the large values that a worker moves. Any thread may call it. */
public interface TransferListener {
    TransferListener NONE = new TransferListener() {};

    enum Way {
        /** From another worker. */
        FETCH,
        /** From the checkpoint store. */
        LOAD,
        /** To the checkpoint store. */
        STORE
    }

    /** A transfer that began at this {@link System#nanoTime} has ended. */
    default void add(Way way, String graph, int task, long beganNanos, long bytes) {}

    default void received(String worker, long bytes) {}

    default void notReached(String worker) {}
}

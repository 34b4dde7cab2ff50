package io.akkord.execution.coordination;

import io.akkord.core.coordination.Request;

/** The way from a {@link CoordinationClient} to its arbiter. It may lose what it is given. Called by the client's own thread. */
public interface ArbiterChannel {

    /** Replies are given to the client, by any thread. */
    void send(Request request, CoordinationClient from);

    /** Nothing was answered for a while: there may be a better way. */
    default void doubt() {}

    /** Whether the arbiter belongs to this program and is running, so that its silence only means that it is busy. */
    default boolean isOwn() {
        return false;
    }

    /** A clock that goes on while the process or its machine stands still. */
    default long nanoTime() {
        return System.nanoTime();
    }
}

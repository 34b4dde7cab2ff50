package io.akkord.api.internal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Operation;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What Akkord's own sessions offer its collections beyond {@link Session}. */
public interface RuntimeSession {

    /** A session that a user has implemented gets the defaults. */
    static RuntimeSession of(Session session) {
        return session instanceof RuntimeSession own ? own : () -> session;
    }

    /** A session whose calls are not recorded as those of a task, and which keeps the task's slot while it waits. */
    Session unrecorded();

    /**
     * Returns a value that a replay of the session's task gets again. It reaches the journal with the task's next call. A replay also
     * gets an exception of the supplier again, unless that was a time-out or an I/O error. Collections use {@link Recorded}.
     */
    default <T> T recorded(String kind, Supplier<T> fresh) {
        return fresh.get();
    }

    /**
     * Whether this is the session of a task whose graph records what its collections read. The answer
     * is the same in all tries, so a collection can choose its calls by it.
     */
    default boolean recordsCollections() {
        return false;
    }

    /**
     * Returns whether a library may do something that would change the recorded calls of a workflow. That is false only where the history
     * of an earlier release has gone on without it, and the answer for one name is the same in every replay.
     */
    default boolean mayAdd(String change) {
        return true;
    }

    /** Returns the pool, the priority and the weight that were chosen for the session. */
    default Sharing sharing() {
        return Sharing.NONE;
    }

    /** Waits for a limited time by the session's clock, and returns whether the stage is done. */
    default boolean await(CompletionStage<?> stage, Duration limit) {
        return Results.awaitAny(List.of(stage), limit);
    }

    /** Returns a hash of a method and its arguments that is the same in every process, and after a recompilation. */
    default long digest(Operation method, List<Object> arguments) {
        throw new UnsupportedOperationException("this session does not implement callOnce");
    }

    /** Returns a hash of the user's code that a function can reach, which a recompilation does not change. It is 0 if that is unknown. */
    default long fingerprint(Operation function) {
        return 0;
    }

    /** Starts a named graph if the transaction commits. */
    default void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        throw new UnsupportedOperationException("this session does not implement inTransaction");
    }

    /** Sends a signal if the transaction commits. */
    default void signalInTransaction(
            ApplicationTransaction transaction, GraphId graph, String name, Object value, String key) {
        throw new UnsupportedOperationException("this session does not implement inTransaction");
    }
}

package io.akkord.api.internal;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the session of a running task offers to {@link io.akkord.api.Saga} and {@link io.akkord.api.Cancellation}. */
public interface WorkflowSession {

    /** A step of a saga that has joined its graph. */
    interface Step<T> {

        GraphHandle<T> handle();

        /** Whether the body has asked for its outcome, or has cancelled it. */
        boolean isAwaited();
    }

    /** A step that had started when its saga was stopped. */
    record Started(Step<?> step, EffectToken token) {}

    /** Returns the session of the task that this thread runs. */
    static WorkflowSession current() {
        if (Session.current() instanceof WorkflowSession session) {
            return session;
        }
        throw new IllegalStateException("the session of this task does not support sagas, updates and cancellation");
    }

    /** A saga is open from now until {@link #endSaga}. */
    void beginSaga();

    void endSaga();

    /**
     * Starts a step.
     *
     * @param action the task within {@code step} whose token identifies the step
     */
    <T> Step<T> startStep(Task<T> step, Task<?> action);

    /** Stops these steps, waits until none is under way, and returns those that had started, the latest first. */
    List<Started> settle(List<Step<?>> steps);

    /** Computes the undo of a step. No cancellation reaches it, and its failure is one of the graph. */
    void undo(Task<?> undo);

    /** Records that a saga keeps its steps, or throws the cancellation that has come before. */
    void commit();

    /** Runs code whose calls no cancellation reaches. */
    <T extends @Nullable Object> T shield(Supplier<T> code);

    /** Whether the running effect was cancelled. */
    boolean isUnwanted();

    /** Exposes the answer to an update, after the values that the workflow has drawn for it are recorded. */
    void answer(String key, Object reply);

    /** Whether the workflow is replayed, perhaps with corrected code, instead of failing if it ends by throwing this. */
    boolean isReplayedAfter(Throwable thrown);
}

package io.akkord.api;

import io.akkord.api.internal.WorkflowSession;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Controls how the cancellation of a workflow affects its steps. Use these methods in the thread of a running task.
 *
 * @see GraphHandle#cancel
 * @see Saga
 */
public final class Cancellation {

    private Cancellation() {}

    /**
     * Runs code of a workflow method so that no cancellation reaches its steps, and returns the code's result. If the
     * workflow is cancelled before or meanwhile, its next call outside of the shield throws {@link
     * GraphCancelledException}. Only {@link GraphHandle#terminate} stops shielded steps.
     *
     * <pre>{@code
     * static int job() {
     *   Session session = Session.current();
     *   session.compute(Task.call(String::length, "start the machine").effect());
     *   try {
     *     return session.compute(Task.call(String::length, "work").effect());
     *   } finally {
     *     Cancellation.shield(() -> session.compute(Task.call(String::length, "stop the machine").effect()));
     *   }
     * }
     * }</pre>
     *
     * <p>A shield corresponds to a detached cancellation scope in Temporal.
     *
     * @throws IllegalStateException if the calling thread is not running a task
     */
    public static <T extends @Nullable Object> T shield(Supplier<T> code) {
        return WorkflowSession.current().shield(code);
    }

    /**
     * Returns whether the running effect is no longer needed, because it was cancelled, has timed out or has lost a
     * race. Akkord does not interrupt such an effect, so a long one should ask regularly and then return or throw. The
     * call is cheap and does not block.
     *
     * @throws IllegalStateException if the calling thread is not running an {@linkplain Task#effect() effect}
     */
    public static boolean isRequested() {
        return WorkflowSession.current().isUnwanted();
    }
}

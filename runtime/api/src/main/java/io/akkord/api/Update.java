package io.akkord.api;

import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.Updates;
import io.akkord.api.internal.WorkflowSession;
import java.util.List;
import java.util.Optional;

/**
 * A request to a workflow whose sender waits for an answer. It is delivered like a {@linkplain Session#signal signal}: once,
 * in order, and also to a workflow that is not waiting for it yet.
 *
 * <pre>{@code
 * static @Workflow("counter") void counter() {
 *   for (int total = 0; total < 100; ) {
 *     Update<Integer> add = Session.current().compute(Update.awaiting("add", Integer.class));
 *     if (add.request() < 0) {
 *       add.reject("the amount is negative");
 *     } else {
 *       total += add.request();
 *       add.answer(total);
 *     }
 *   }
 * }
 * }</pre>
 *
 * <p>Only the first answer or rejection counts. It can have at most 32 KiB when encoded, and the graph keeps the latest
 * 1,000 answers, up to 1 MiB in all.
 *
 * @param <Q> the type of the request
 * @param id identifies the update within its graph
 * @param request the value that was sent
 * @see Session#update
 */
public record Update<Q>(String id, Q request) {

    /**
     * Returns a task that waits for the next update with this name whose request has this type. It can be raced with
     * {@link Task#first}, or limited with {@link Task#within}.
     *
     * @param name the name of the update, with 1 to 200 characters
     * @param type the class of the request; a primitive class stands for its wrapper class
     */
    public static <Q> Task<Update<Q>> awaiting(String name, Class<Q> type) {
        return Task.<Update<Q>>awaiting(new Awaited.Signal(name, Updates.typeOf(Task.nameOf(type)), Optional.empty()))
                .impure();
    }

    /** Gives the sender this answer, which must not be null. Call it in the workflow method. */
    public void answer(Object answer) {
        WorkflowSession.current().answer(Updates.keyOf(id), List.of(true, answer));
    }

    /** Makes the sender's stage fail with a {@link GraphRejectedException} that has this reason. */
    public void reject(String reason) {
        WorkflowSession.current().answer(Updates.keyOf(id), List.of(false, reason));
    }
}

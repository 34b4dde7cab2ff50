package io.akkord.api.internal;

import io.akkord.api.Entity;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Parts;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Defines the graph of an {@link Entity}: a loop that receives a call as a signal, runs the call, and waits for the
 * next call.
 *
 * <p>The graph contains no user code, so every program submits an identical graph. A request is a list of the
 * idempotency key, the constructor, the method, any argument and any {@link CallDigest}. A state is a list that contains
 * the object, or an empty list if there is no object. The supervisor relies on the form of these tasks when it continues
 * an entity as a new run.
 */
public final class EntityGraph {

    /** The name by which stored graphs know this class. */
    public static final String STORED_NAME = "io.akkord.api.EntityGraph";

    /** The name of the signal that carries a call. */
    public static final String CALL = "call";

    private static final String ANSWER = "entity answer ";

    private EntityGraph() {}

    /** Returns the key of the task that holds the result of a call. */
    public static String answerTo(String idempotencyKey) {
        return ANSWER + idempotencyKey;
    }

    /**
     * Returns whether a task key identifies the result of a call. A client may wait for such a key before the task
     * exists.
     */
    public static boolean isAnswer(String key) {
        return key.startsWith(ANSWER);
    }

    /** Returns the initial task of an entity's graph. */
    public static Task<Object> start() {
        return next(Task.literal(List.of()), List.of());
    }

    private static Task<Object> next(Task<List<?>> changed, List<?> before) {
        return Task.flatMap(
                EntityGraph::accept, Task.awaiting(CALL, Object.class), changed, Task.<List<?>>literal(before));
    }

    /**
     * Returns the tasks that process one request and then wait for the next request.
     *
     * @param changed the state after the previous call, or an empty list if that call failed
     * @param before the state before the previous call
     */
    public static Task<Object> accept(Object request, List<?> changed, List<?> before) {
        List<?> state = changed.isEmpty() ? before : changed;
        List<?> fields = (List<?>) request;
        Task<Parts<Object>> call = Task.call(EntityGraph::invoke, fields, state).impure();
        Task<Object> answer =
                Task.part(call, 1).withKey(answerTo((String) fields.getFirst())).checkpointed();
        return next(
                Task.<Object, Object, List<?>>combine(EntityGraph::stateAfter, Task.part(call, 0), answer)
                        .checkpointed()
                        .recover(Throwable.class, EntityGraph::unchanged),
                state);
    }

    /** Runs a request on a copy of the state, and returns the new state and the call's result as two parts. */
    @SuppressWarnings({"unchecked", "NullAway"
    }) // the entity's methods have checked the types, and an answer may be null
    public static Parts<Object> invoke(List<?> request, List<?> state) throws Exception {
        TaskCodec codec = TaskCodec.current();
        Object object = state.isEmpty()
                ? ((Portable<Operation0<?>>) request.get(1)).get().apply()
                : codec.copy(state.getFirst());
        Optional<CallDigest> digest = CallDigest.ofRequest(request);
        Object answer = request.size() == (digest.isPresent() ? 4 : 3)
                ? ((Portable<Operation1<Object, ?>>) request.get(2)).get().apply(object)
                : ((Portable<Operation2<Object, Object, ?>>) request.get(2))
                        .get()
                        .apply(object, codec.copy(request.get(3)));
        Object result = codec.copy(digest.isPresent() ? digest.get().attachTo(answer) : answer);
        return Parts.of(Arrays.asList(List.of(codec.copy(object)), result));
    }

    /** Returns the state. The call's result is a parameter only so that it is recorded before the next call starts. */
    public static List<?> stateAfter(Object state, Object answer) {
        return (List<?>) state;
    }

    /** Returns a task with an empty list, which indicates that a failed call left the state unchanged. */
    public static Task<List<?>> unchanged(Throwable failure) {
        return Task.literal(List.of());
    }
}

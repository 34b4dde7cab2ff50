package io.akkord.api;

import java.util.Arrays;
import java.util.List;

/**
 * For runtimes: the graph of an {@link Entity}: a loop that takes one call as a signal, runs it, and waits for the next. It names no
 * code of the user's, so every program submits the same graph. A request is a list of the key, the constructor, the method and its
 * argument. A state is a list with the object, or an empty one if there is none. Stored graphs name these operations.
 */
public final class EntityGraph {

    /** The name of the signals. */
    public static final String CALL = "call";

    private static final String ANSWER = "entity answer ";

    private EntityGraph() {}

    /** The key of the task that has the answer to a call. */
    public static String answerTo(String idempotencyKey) {
        return ANSWER + idempotencyKey;
    }

    /** Whether a key is that of an answer, which a client waits for although its task does not exist yet. */
    public static boolean isAnswer(String key) {
        return key.startsWith(ANSWER);
    }

    public static Task<Object> start() {
        return next(Task.literal(List.of()), List.of());
    }

    private static Task<Object> next(Task<List<?>> changed, List<?> before) {
        return Task.flatMap(
                EntityGraph::accept, Task.awaiting(CALL, Object.class), changed, Task.<List<?>>literal(before));
    }

    /** @param changed the state that the last call has left; empty if that call has failed */
    public static Task<Object> accept(Object request, List<?> changed, List<?> before) {
        List<?> state = changed.isEmpty() ? before : changed;
        List<?> fields = (List<?>) request;
        Task<Parts<Object>> call = Task.call(EntityGraph::invoke, fields, state).impure();
        Task<Object> answer =
                Task.part(call, 1).withKey(answerTo((String) fields.get(0))).checkpointed();
        return next(
                Task.<Object, Object, List<?>>combine(EntityGraph::stateAfter, Task.part(call, 0), answer)
                        .checkpointed()
                        .recover(Throwable.class, EntityGraph::unchanged),
                state);
    }

    /** Gives the next state and the answer. */
    @SuppressWarnings({"unchecked", "NullAway"
    }) // the entity's methods have checked the types, and an answer may be null
    public static Parts<Object> invoke(List<?> request, List<?> state) throws Exception {
        TaskCodec codec = TaskCodec.current();
        Object object = state.isEmpty()
                ? ((Portable<Operation0<?>>) request.get(1)).get().apply()
                : codec.copy(state.get(0));
        Object answer = request.size() == 3
                ? ((Portable<Operation1<Object, ?>>) request.get(2)).get().apply(object)
                : ((Portable<Operation2<Object, Object, ?>>) request.get(2))
                        .get()
                        .apply(object, codec.copy(request.get(3)));
        return Parts.of(Arrays.asList(List.of(codec.copy(object)), codec.copy(answer)));
    }

    /** The answer is an input so that it is recorded before the next call begins. */
    public static List<?> stateAfter(Object state, Object answer) {
        return (List<?>) state;
    }

    public static Task<List<?>> unchanged(Throwable failure) {
        return Task.literal(List.of());
    }
}

package io.akkord.api;

import java.util.List;

/**
 * A durable object that any client, and any task, calls by its name. Its methods run on the workers, one at a time and in the order in
 * which the calls were acknowledged. Each call changes the state once, whatever is killed. A call that throws changes nothing, and
 * its caller gets a {@link TaskFailedException}. The object is a value like the result of a task. Safe for use by several threads.
 *
 * @param <S> class of the object
 * @see Session#entity
 */
public final class Entity<S> {

    private final Session session;
    private final GraphId id;
    private final Operation0<S> constructor;

    Entity(Session session, String name, Operation0<S> constructor) {
        this.session = session;
        this.id = StandingGraphs.entity(name);
        this.constructor = constructor;
    }

    /** The graph that holds the entity. {@linkplain Session#delete Deleting} it deletes the entity. */
    public GraphId id() {
        return id;
    }

    /** Calls a method and waits for its answer. */
    public <R> R call(Operation1<S, R> method) {
        return callOnce(session.randomUUID().toString(), method);
    }

    /** Calls a method with a value and waits for its answer. */
    public <A, R> R call(Operation2<S, A, R> method, A argument) {
        return callOnce(session.randomUUID().toString(), method, argument);
    }

    /** As {@link #call(Operation1)}, but only the first call with this key runs. Later ones get its answer. */
    public <R> R callOnce(String idempotencyKey, Operation1<S, R> method) {
        return send(idempotencyKey, List.of(idempotencyKey, Portable.of(constructor), Portable.of(method)));
    }

    /** As {@link #call(Operation2, Object)}, but only the first call with this key runs. Later ones get its answer. */
    public <A, R> R callOnce(String idempotencyKey, Operation2<S, A, R> method, A argument) {
        return send(
                idempotencyKey,
                List.of(
                        idempotencyKey,
                        Portable.of(constructor),
                        Portable.of(method),
                        Task.literal(argument).literalValue().orElseThrow()));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the method says what it returns
    private <R> R send(String key, List<Object> request) {
        if (key.length() > 200 || key.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "the idempotency key has " + key.length() + " characters; give at most 200, and no NUL");
        }
        GraphHandle<Object> graph = session.submit(id.value(), EntityGraph.start());
        session.signal(id, EntityGraph.CALL, request, key);
        return (R) Results.await(graph.result(EntityGraph.answerTo(key)));
    }

    @Override
    public String toString() {
        return "Entity[" + id + "]";
    }
}

package io.akkord.api;

import io.akkord.api.internal.CallDigest;
import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.GeneratedKeys;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.StandingGraphs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Represents a durable object that any client or task can call by name. Its methods run on the workers one at a time,
 * in the order in which the calls were acknowledged.
 *
 * <pre>{@code
 * static class Account {
 *   long cents;
 *
 *   long deposit(long amount) { return cents += amount; }
 * }
 *
 * Entity<Account> account = akkord.entity("account-7", Account::new);
 * long balance = account.callOnce("payment-1", Account::deposit, 100L);
 * }</pre>
 *
 * <p>Each call changes the state exactly once, even if processes crash. A call that throws leaves the state unchanged,
 * and the caller receives a {@link TaskFailedException}. The object must be serializable in the same way as a task
 * result. This class is thread-safe.
 *
 * <p>An entity keeps only its latest states and the answers to its last 4,000 calls. It remembers
 * all keys of {@code callOnce}, so the repetition of a call whose answer is gone does not run, but throws a
 * {@link GraphNotFoundException}.
 *
 * @param <S> the type of the object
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

    /**
     * Returns the id of the graph that stores this entity. {@linkplain Session#delete Deleting} that graph deletes the
     * entity.
     */
    public GraphId id() {
        return id;
    }

    /**
     * Calls a method of the entity and blocks until its result is available.
     *
     * <p>Each invocation counts as a new call. Use {@code callOnce} if a client may repeat the request, for example
     * after a crash.
     *
     * @param method a function that receives the entity's object on a worker and may modify it
     * @throws TaskFailedException if the method throws, in which case the state is unchanged
     */
    public <R> R call(Operation1<S, R> method) {
        return answerIn(send(GeneratedKeys.next(session), method, List.of()));
    }

    /**
     * Calls a method of the entity with a non-null argument and blocks until its result is available.
     *
     * <p>Each invocation counts as a new call. Use {@code callOnce} if a client may repeat the request, for example
     * after a crash.
     *
     * @param method a function that receives the entity's object on a worker and may modify it
     * @param argument the non-null second argument of the method
     * @throws TaskFailedException if the method throws, in which case the state is unchanged
     * @throws IllegalArgumentException if the argument is null
     */
    public <A, R> R call(Operation2<S, A, R> method, A argument) {
        return answerIn(send(GeneratedKeys.next(session), method, only(argument)));
    }

    /**
     * Calls a method of the entity unless a call with the same key was already made, and blocks until the result is
     * available. A repeated call returns the result of the first call.
     *
     * <p>A call with a known key never runs. If the first call has failed, its failure is thrown again.
     *
     * @param idempotencyKey the identifier of the call, with at most 200 characters and no NUL character
     * @param method a function that receives the entity's object on a worker and may modify it
     * @throws TaskFailedException if the method throws, in which case the state is unchanged
     * @throws GraphRejectedException if the key belongs to a successful call with another method or other arguments
     * @throws IllegalArgumentException if the key is invalid
     */
    public <R> R callOnce(String idempotencyKey, Operation1<S, R> method) {
        return sendOnce(idempotencyKey, method, List.of());
    }

    /**
     * Calls a method of the entity unless a call with the same key was already made, and blocks until the result is
     * available. A repeated call returns the result of the first call.
     *
     * <p>A call with a known key never runs. If the first call has failed, its failure is thrown again.
     *
     * @param idempotencyKey the identifier of the call, with at most 200 characters and no NUL character
     * @param method a function that receives the entity's object on a worker and may modify it
     * @param argument the non-null second argument of the method
     * @throws TaskFailedException if the method throws, in which case the state is unchanged
     * @throws GraphRejectedException if the key belongs to a successful call with another method or other arguments
     * @throws IllegalArgumentException if the key is invalid or the argument is null
     */
    public <A, R> R callOnce(String idempotencyKey, Operation2<S, A, R> method, A argument) {
        return sendOnce(idempotencyKey, method, only(argument));
    }

    private static List<Object> only(Object argument) {
        return List.of(Task.literal(argument).literalValue().orElseThrow());
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // the method says what it returns
    private <R> R sendOnce(String key, Operation method, List<Object> arguments) {
        if (key.length() > 200 || key.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("the idempotency key has " + key.length()
                    + " characters; it must have at most 200, and no NUL character");
        }
        if (!Recorded.mayAdd("the digest of the call " + key + " of " + id)) {
            return answerIn(send(key, method, arguments));
        }
        // The digest is recorded, because a deploy may change the method or the argument's class before a replay.
        CallDigest digest = new CallDigest(Recorded.value(
                "a call of " + id, () -> RuntimeSession.of(session).digest(method, arguments)));
        Object result = send(
                key,
                method,
                Stream.concat(arguments.stream(), Stream.of(digest)).toList());
        if (!CallDigest.ofResult(result).orElse(digest).equals(digest)) {
            throw new GraphRejectedException("the idempotency key \"" + key + "\" of " + id
                    + " belongs to a call with another method or other arguments, so this call was not run;"
                    + " give each call its own key");
        }
        return answerIn(result);
    }

    private Object send(String key, Operation method, List<Object> rest) {
        List<Object> request = new ArrayList<>(List.of(
                key, Portable.of(constructor).impure(), Portable.of(method).impure()));
        request.addAll(rest);
        GraphHandle<Object> graph = session.submit(id.value(), EntityGraph.start());
        session.signal(id, EntityGraph.CALL, List.copyOf(request), key);
        return Results.await(graph.result(EntityGraph.answerTo(key)));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"}) // the method says what it returns
    private static <R> R answerIn(Object result) {
        return (R) CallDigest.answerIn(result);
    }

    @Override
    public String toString() {
        return "Entity[" + id + "]";
    }
}

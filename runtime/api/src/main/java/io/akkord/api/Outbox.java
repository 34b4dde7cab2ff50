package io.akkord.api;

/**
 * Starts workflows and sends signals as part of a database transaction of the application. A request takes effect once
 * if the transaction commits, even if the process dies right afterwards, and never if it is rolled back. Get an outbox from
 * {@link Session#inTransaction}, or inject it in a Spring application. It is as thread-safe as its connection.
 *
 * <p>The methods return no handle, because the graph does not exist before the commit. After the commit,
 * {@link Session#attach(String, Class)} finds it in any session. The requests for one graph are delivered in order.
 *
 * <p>A request can still be refused after the commit, for example if its name belongs to a different graph, or if the
 * receiver of a signal has ended. The coordinator then logs an error and keeps the request for
 * {@code akkord journal outbox}.
 *
 * <p>Each method throws {@link IllegalStateException} if no transaction is active, or if it is called by a task that is not
 * an {@linkplain Task#effect effect}. It throws {@link GraphRejectedException} if the journal is not in the database of the
 * transaction, if a permission is missing, or if the request exceeds 4 MiB. Any other database error is the cause of an
 * {@link AkkordException}. Roll the transaction back in all these cases.
 */
@Experimental
public interface Outbox {

    /** Starts a named graph when the transaction commits, as {@link Session#submit(String, Task)} does immediately. */
    default void submit(String name, Task<?> task) {
        submit(task, GraphOptions.DEFAULT.withId(name));
    }

    /**
     * Starts a graph with the given options when the transaction commits.
     *
     * @throws IllegalArgumentException if the options have no name, or have {@link Durability#NONE}
     */
    void submit(Task<?> task, GraphOptions options);

    /**
     * Sends a signal to the named graph when the transaction commits.
     *
     * @throws IllegalStateException if the caller is a step, which may run again and must therefore give a key
     */
    void signal(String graph, String name, Object value);

    /** Sends a signal when the transaction commits, unless the graph has received one with the same name and key. */
    void signal(String graph, String name, Object value, String idempotencyKey);
}

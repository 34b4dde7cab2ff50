package io.akkord.api;

/**
 * Provides the named locks, variables, queues and events that all programs and tasks of a cluster share. Each kind of
 * object has its own namespace, names have 1 to 100 characters, and objects do not have to be created before use.
 *
 * <pre>{@code
 * SharedVariable<Integer> visits = akkord.coordination().variable("visits", Integer.class);
 * int updated = visits.update(0, n -> n + 1);
 * }</pre>
 *
 * <p>A change is recorded in the journal before its method returns, and is applied exactly once even if the request had
 * to be resent. If a method throws {@link ClusterUnavailableException} or is interrupted, the change may or may not
 * have been applied. An inline session keeps all objects in memory.
 *
 * <p>A value can have any type that a task can return. It must not be null or exceed 16 KiB when serialized. Mark tasks
 * that use these objects as {@link Task#impure()}. A task keeps its worker slot while it waits for one of these
 * objects. This interface and the objects that it returns are thread-safe.
 */
public interface Coordination {

    /** Returns the cluster-wide lock with the given name, without acquiring it. */
    FencedLock lock(String name);

    /** Returns the shared variable with the given name, whose value is read as the given type. */
    <T> SharedVariable<T> variable(String name, Class<T> type);

    /** Returns the shared queue with the given name, whose items are read as the given type. */
    <T> SharedQueue<T> queue(String name, Class<T> type);

    /** Returns the shared event with the given name. */
    SharedEvent event(String name);
}

package io.akkord.api;

/**
 * What the programs and tasks of one cluster share by name: locks, variables, queues and events. Each kind has names of its own, of 1 to
 * 100 characters; nothing has to be created. A change is in the journal when its method returns, and happens once however often it had to
 * be sent. An inline session keeps all of it in memory. Safe for use by several threads, as is all that it gives.
 *
 * <p>Values are what tasks may return, but not null, and have at most 16 KiB encoded. A method that throws {@link
 * ClusterUnavailableException}, or is interrupted, may or may not have made its change.
 *
 * <p>A task that uses these is not pure: mark it {@link Task#impure()}. It keeps its slot while it waits here.
 */
public interface Coordination {

    FencedLock lock(String name);

    <T> SharedVariable<T> variable(String name, Class<T> type);

    <T> SharedQueue<T> queue(String name, Class<T> type);

    SharedEvent event(String name);
}

package io.akkord.api.internal;

/**
 * Names the environment that holds a worker's query engines. It is the worker's own, except in a sweep, where starting
 * an engine would take longer than a run. Sharing hides no loss there, because an engine keeps no rows between tasks.
 */
public record EngineOwner(WorkerEnvironment environment) implements AutoCloseable {
    public static WorkerEnvironment of(WorkerEnvironment worker) {
        return worker.shared(EngineOwner.class, () -> new EngineOwner(worker)).environment();
    }

    @Override
    public void close() {}
}

package io.akkord.table.internal.engine;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** A worker's engines, one for each setup. Safe for use by several threads. */
final class Engines implements AutoCloseable {
    private final WorkerEnvironment environment;
    private final MemoryBudget budget;
    private final Map<String, Engine> bySetup = new HashMap<>();
    private volatile boolean isClosed;

    private Engines(WorkerEnvironment environment) {
        this.environment = environment;
        this.budget = MemoryBudget.of(environment);
    }

    static Engines of(WorkerEnvironment environment) {
        return environment.shared(Engines.class, () -> new Engines(environment));
    }

    /** Started if there is none that can be used. */
    synchronized Engine get(String setup) throws SQLException {
        if (isClosed) {
            throw new SQLException("the worker has stopped");
        }
        Engine engine = bySetup.get(setup);
        if (engine != null && engine.isUsable()) {
            return engine;
        }
        if (engine != null) {
            engine.close();
        }
        engine = Engine.start(environment, budget, setup);
        bySetup.put(setup, engine);
        return engine;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public synchronized void close() throws SQLException {
        isClosed = true;
        for (Engine engine : bySetup.values()) {
            engine.close();
        }
    }
}

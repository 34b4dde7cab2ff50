package io.akkord.table.internal.engine;

import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.api.internal.memory.RunningTask;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;

/**
 * Counts an engine's memory in the worker's budget. The engine's own limit never changes, because spilling can change the
 * order of rows. Nothing is measured while no other collection runs.
 */
final class EngineMemory {
    /** The statements of all slots share one measurement for this long. */
    private static final long FRESH_NANOS = 40_000_000;

    private final DuckDBConnection engine;
    private final MemoryBudget budget;
    private long reported;
    private long measuredNanos = System.nanoTime() - FRESH_NANOS;

    EngineMemory(DuckDBConnection engine, MemoryBudget budget) {
        this.engine = engine;
        this.budget = budget;
    }

    /** Is called while a statement runs, and ends its task if that is to make room. */
    synchronized void check() {
        if (System.nanoTime() - measuredNanos >= FRESH_NANOS) {
            report();
        }
        RunningTask task = RunningTask.current();
        if (budget.isOverdrawn(this) && task != null && task.mayBeDisplaced()) {
            throw new OutOfMemory.Displaced();
        }
    }

    /** A workspace or the engine was closed. */
    synchronized void released() {
        if (reported > 0) {
            report();
        }
    }

    private void report() {
        reported = budget.needsReports() ? measure() : 0;
        measuredNanos = System.nanoTime();
        budget.report(this, reported);
    }

    private long measure() {
        try (Connection connection = engine.duplicate();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT sum(memory_usage_bytes)::BIGINT FROM duckdb_memory()")) {
            row.next();
            return row.getLong(1);
        } catch (SQLException fullOrClosed) {
            return EngineErrors.isOutOfMemory(fullOrClosed) ? reported : 0;
        }
    }
}

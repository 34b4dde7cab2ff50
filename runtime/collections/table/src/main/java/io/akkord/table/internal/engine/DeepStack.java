package io.akkord.table.internal.engine;

import io.akkord.api.internal.TaskCodec;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Threads for code that recurses over a query. An overflow of the stack in native code would end the process. */
public final class DeepStack {
    public static final String TOO_DEEP =
            "the query is nested more deeply than the limit of 1,000 levels, where each operator,"
                    + " subquery, join or WITH entry in a chain takes one or two; store an intermediate"
                    + " result, for example with cache()";

    /**
     * A query within the depth limit needs a few MiB. DuckDB also recurses over a chain of joins or unions before it
     * checks that limit. Only the pages that are touched take memory.
     */
    private static final long BYTES = 256L << 20;

    public interface Work<T> {
        T run() throws SQLException, IOException;
    }

    private DeepStack() {}

    /** Runs the work in such a thread, with the caller's task environment and codec, and passes an interrupt on to it. */
    public static <T> T call(Work<T> work) throws SQLException, IOException {
        return call("akkord-planner", work);
    }

    static <T> T call(String name, Work<T> work) throws SQLException, IOException {
        ScopedValue.Carrier environment = WorkerEnvironment.current().bind(WorkerEnvironment.holds());
        ScopedValue.Carrier values = OutageWaits.bind(environment, OutageWaits.ofThisThread());
        ScopedValue.Carrier codec = TaskCodec.bind(TaskCodec.ofThisThread());
        FutureTask<T> result = new FutureTask<>(() -> {
            try {
                return values.call(() -> codec.call(work::run));
            } catch (StackOverflowError e) {
                throw new TableException(TOO_DEEP);
            }
        });
        Thread thread = newThread(result, name);
        thread.start();
        try {
            return await(result, thread);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw EngineErrors.unwrap(e);
        }
    }

    private static <T> T await(FutureTask<T> result, Thread thread) throws ExecutionException {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return result.get();
                } catch (InterruptedException e) {
                    isInterrupted = true;
                    thread.interrupt();
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static Thread newThread(Runnable work, String name) {
        Thread thread = new Thread(null, work, name, BYTES, false);
        thread.setDaemon(true);
        return thread;
    }
}

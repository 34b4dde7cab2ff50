package io.akkord.persistence.results;

import io.akkord.api.internal.Redaction;
import io.akkord.persistence.postgres.JournalPool;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Uses at most half of a coordinator's connections, so that large results do not hold up the commits of events. */
final class PoolShare implements RowConnections {

    private static final int PATIENCE_SECONDS = 10;

    private final JournalPool pool;
    private final Semaphore turns;

    PoolShare(JournalPool pool, int poolSize) {
        this.pool = pool;
        this.turns = new Semaphore(Math.max(1, poolSize / 2), true);
    }

    @Override
    public <T> T call(JournalPool.Work<T> work) throws IOException {
        try {
            if (!turns.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("no connection has become free in " + PATIENCE_SECONDS + " s");
            }
            return pool.submit(work)
                    .whenComplete((result, error) -> turns.release())
                    .toCompletableFuture()
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(
                    Redaction.message(String.valueOf(
                            Objects.requireNonNullElse(e.getCause(), e).getMessage())),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait was interrupted", e);
        }
    }
}

package io.akkord.execution.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that tells its client's runtime before a thread blocks on it, as do all futures that are derived from it. */
class ClientFuture<T> extends CompletableFuture<T> {
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final ClientRuntime runtime;

    ClientFuture(ClientRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ClientFuture<>(runtime);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        runtime.beforeBlocking(this, FOREVER);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        return super.get(
                runtime.beforeBlocking(this, Duration.ofNanos(unit.toNanos(timeout)))
                        .toNanos(),
                TimeUnit.NANOSECONDS);
    }

    @Override
    public T join() {
        try {
            runtime.beforeBlocking(this, FOREVER);
            return super.join();
        } catch (InterruptedException e) {
            try {
                return join();
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }
}

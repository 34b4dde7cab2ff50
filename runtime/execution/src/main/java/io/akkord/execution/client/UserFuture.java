package io.akkord.execution.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future that a session gives its user. Answers arrive on the threads of actors, which wake a waiting thread at once but must
 * not run the user's callbacks. Therefore {@code outcome} is what can be seen and waited for, while this future, to which the
 * callbacks are attached, follows it on another thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What settles a future throws nothing.
final class UserFuture<T> extends ClientFuture<T> {
    private final CompletableFuture<T> outcome;

    UserFuture(CompletionStage<T> answer, ClientRuntime runtime) {
        super(runtime);
        this.outcome = new ClientFuture<>(runtime);
        answer.whenComplete((value, error) -> {
            if (error == null) {
                outcome.complete(value);
            } else {
                outcome.completeExceptionally(error);
            }
        });
        // Nothing can be attached yet, so an answer that is already there needs no other thread.
        outcome.whenCompleteAsync(this::follow, outcome.isDone() ? Runnable::run : runtime.callbacks());
    }

    private void follow(T value, @Nullable Throwable error) {
        if (error == null) {
            super.complete(value);
        } else {
            super.completeExceptionally(error);
        }
    }

    @Override
    public boolean complete(T value) {
        return outcome.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable error) {
        return outcome.completeExceptionally(error);
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        executor.execute(() -> {
            try {
                complete(supplier.get());
            } catch (RuntimeException | Error e) {
                completeExceptionally(e);
            }
        });
        return this;
    }

    @Override
    public void obtrudeValue(T value) {
        outcome.obtrudeValue(value);
        super.obtrudeValue(value);
    }

    @Override
    public void obtrudeException(Throwable error) {
        outcome.obtrudeException(error);
        super.obtrudeException(error);
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return outcome.cancel(mayInterruptIfRunning);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        return outcome.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        return outcome.get(timeout, unit);
    }

    @Override
    public T join() {
        try {
            return outcome.join();
        } catch (CompletionException e) {
            // That one has the lines of the thread that brought the answer.
            throw new CompletionException(e.getCause());
        }
    }

    @Override
    public T getNow(T otherwise) {
        return outcome.getNow(otherwise);
    }

    @Override
    public boolean isDone() {
        return outcome.isDone();
    }

    @Override
    public boolean isCompletedExceptionally() {
        return outcome.isCompletedExceptionally();
    }

    @Override
    public boolean isCancelled() {
        return outcome.isCancelled();
    }
}

package io.akkord.actors.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a session gives its user. Answers come in threads of actors, often the supervisor's own: whoever waits is woken by them
 * at once, but what the user has attached runs in threads of its own, where it may take long, block, and ask for more.
 *
 * <p>So there are two futures: {@code outcome} is what can be seen and waited for, and this one, on which everything depends that
 * is attached, follows it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What settles a future throws nothing.
final class UserFuture<T> extends CompletableFuture<T> {

    /** So many callbacks may block at a time. */
    private static final int THREADS = 64;

    /** Who waits there for another future is replaced meanwhile. */
    private static final ForkJoinPool CALLBACKS = new ForkJoinPool(THREADS, UserFuture::thread, null, true);

    private final CompletableFuture<T> outcome = new CompletableFuture<>();

    private UserFuture(CompletionStage<T> answer) {
        answer.whenComplete((value, error) -> {
            if (error == null) {
                outcome.complete(value);
            } else {
                outcome.completeExceptionally(error);
            }
        });
        // Nothing can be attached yet, so an answer that is already there needs no other thread.
        outcome.whenCompleteAsync(this::follow, outcome.isDone() ? Runnable::run : CALLBACKS);
    }

    static <T> CompletionStage<T> of(CompletionStage<T> answer) {
        return new UserFuture<>(answer);
    }

    private static ForkJoinWorkerThread thread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
        thread.setName("akkord-callback-" + thread.getPoolIndex());
        thread.setContextClassLoader(UserFuture.class.getClassLoader());
        return thread;
    }

    private void follow(T value, @Nullable Throwable error) {
        if (error == null) {
            super.complete(value);
        } else {
            super.completeExceptionally(error);
        }
    }

    /** By the user, or by a timeout of his. */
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

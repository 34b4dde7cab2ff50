package io.akkord.api.internal.concurrent;

import io.akkord.api.internal.memory.HeapReserve;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The timed methods of {@link CompletableFuture}, without the common pool and its timer thread, which the application may block.
 * A timer that is due while the heap is full fires afterwards. This class is thread-safe.
 */
public final class Delays {

    private static final int THREADS = 4;

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, named("akkord-timer"));
    static final ThreadPoolExecutor WORK = new ThreadPoolExecutor(
            THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named("akkord-delayed"));

    static {
        TIMER.setRemoveOnCancelPolicy(true);
        WORK.allowCoreThreadTimeOut(true);
    }

    private Delays() {}

    /** These threads outlive whoever happens to start them, so they inherit nothing. */
    private static ThreadFactory named(String name) {
        return work -> {
            Thread thread = new Thread(null, work, name, 0, false);
            thread.setDaemon(true);
            thread.setContextClassLoader(Delays.class.getClassLoader());
            return thread;
        };
    }

    /** Returns an executor that runs short pieces of work after a delay. */
    public static Executor executor(long delay, TimeUnit unit) {
        return executor(delay, unit, WORK);
    }

    /** Returns an executor that passes its work to another one after a delay. */
    public static Executor executor(long delay, TimeUnit unit, Executor executor) {
        return work -> {
            Future<?> _ = schedule(() -> executor.execute(work), delay, unit);
        };
    }

    /** Completes the future with a value unless it is done in time, and returns it. */
    public static <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, @Nullable T value, long timeout, TimeUnit unit) {
        return unlessDone(future, () -> future.complete(value), timeout, unit);
    }

    /** Fails the future with a {@link TimeoutException} unless it is done in time, and returns it. */
    public static <T extends @Nullable Object> CompletableFuture<T> orTimeout(
            CompletableFuture<T> future, long timeout, TimeUnit unit) {
        return unlessDone(future, () -> future.completeExceptionally(new TimeoutException()), timeout, unit);
    }

    private static <T extends @Nullable Object> CompletableFuture<T> unlessDone(
            CompletableFuture<T> future, Runnable action, long timeout, TimeUnit unit) {
        if (!future.isDone()) {
            Future<?> timer = schedule(action, timeout, unit);
            Future<?> _ = future.whenComplete((_, _) -> timer.cancel(false));
        }
        return future;
    }

    private static Future<?> schedule(Runnable action, long delay, TimeUnit unit) {
        return TIMER.schedule(() -> HeapReserve.retry(action), delay, unit);
    }
}

package io.akkord.table.internal.engine;

import io.akkord.api.internal.TaskLocals;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.table.schema.TableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One statement, which runs in a thread with a {@link DeepStack}. The task's thread waits, watches its progress and runs
 * the Java functions that it calls. So the task can end even if DuckDB never returns.
 */
final class Execution {
    private static final Duration LOOK = Duration.ofMillis(50);
    private static final int LOOKS_PER_SAMPLE = 10;

    /** A cancelled statement that has not ended after this time is abandoned. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** The stall limit is so many times longer where a slow disk or a starved thread cannot be recognised. */
    private static final int BLIND_FACTOR = 10;

    private static final Executor THREADS = Executors.newCachedThreadPool(Execution::newThread);
    private static final ScopedValue<Execution> CURRENT = ScopedValue.newInstance();

    private final CompletableFuture<Statement> result = new CompletableFuture<>();
    private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
    private volatile @Nullable Statement statement;
    private volatile @Nullable ThreadActivity activity;

    private Execution() {}

    static Execution start(Connection connection, String sql, @Nullable Object[] parameters) {
        Execution execution = new Execution();
        THREADS.execute(() -> execution.run(connection, sql, parameters));
        return execution;
    }

    private static Thread newThread(Runnable work) {
        Thread thread = DeepStack.newThread(work, "akkord-engine");
        // That of the first task would keep its program's classes.
        thread.setContextClassLoader(Execution.class.getClassLoader());
        return thread;
    }

    private void run(Connection connection, String sql, @Nullable Object[] parameters) {
        try {
            activity = ThreadActivity.ofThisThread();
            result.complete(ScopedValue.where(CURRENT, this)
                    .call(() ->
                            parameters.length == 0 ? direct(connection, sql) : prepared(connection, sql, parameters)));
        } catch (Throwable failure) {
            result.completeExceptionally(failure);
        } finally {
            callbacks.add(() -> {});
        }
    }

    /** DuckDB would bind and optimize a prepared statement that reads files twice. */
    private Statement direct(Connection connection, String sql) throws SQLException {
        Statement direct = connection.createStatement();
        statement = direct;
        direct.execute(sql);
        return direct;
    }

    private Statement prepared(Connection connection, String sql, @Nullable Object[] parameters) throws SQLException {
        PreparedStatement prepared = connection.prepareStatement(sql);
        for (int i = 0; i < parameters.length; i++) {
            prepared.setObject(i + 1, parameters[i]);
        }
        statement = prepared;
        prepared.execute();
        return prepared;
    }

    static void callBack(Runnable function) {
        Execution execution = TaskLocals.valueOf(CURRENT);
        if (execution == null) {
            function.run();
            return;
        }
        // Only the task's thread cancels, so the function never runs once this wait is over.
        CompletableFuture<?> called = CompletableFuture.runAsync(function, execution.callbacks::add);
        CompletableFuture.anyOf(called, execution.cancelled).join();
        if (!called.isDone()) {
            throw new TableException(EngineErrors.INTERRUPTED);
        }
    }

    /**
     * Returns the executed statement, which the caller closes.
     *
     * @param mayContinue is asked several times a second
     */
    Statement await(Duration stallLimit, BooleanSupplier mayContinue) throws SQLException {
        try {
            watch(stallLimit, mayContinue);
            return result.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException(EngineErrors.INTERRUPTED);
        } catch (CompletionException e) {
            throw EngineErrors.unwrap(e);
        } finally {
            if (!result.isDone()) {
                cancel();
            }
        }
    }

    private void watch(Duration stallLimit, BooleanSupplier mayContinue) throws InterruptedException, SQLException {
        StallDetector detector = new StallDetector(LOOK.multipliedBy(LOOKS_PER_SAMPLE));
        long nextLook = System.nanoTime() + LOOK.toNanos();
        for (long looks = 0; !result.isDone(); ) {
            Runnable callback = callbacks.poll(nextLook - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (callback != null) {
                callback.run();
                detector.reset();
            }
            if (System.nanoTime() - nextLook >= 0) {
                nextLook = System.nanoTime() + LOOK.toNanos();
                if (!mayContinue.getAsBoolean()) {
                    throw new SQLException(EngineErrors.INTERRUPTED);
                } else if (++looks % LOOKS_PER_SAMPLE == 0) {
                    requireProgress(detector, stallLimit);
                }
            }
        }
    }

    private void requireProgress(StallDetector detector, Duration stallLimit) {
        ThreadActivity thread = activity;
        if (thread != null) {
            Duration limit = stallLimit.multipliedBy(thread.isDetailed() ? 1 : BLIND_FACTOR);
            if (detector.isStalled(thread.sample(), limit)) {
                throw new TableException(EngineErrors.stalled(limit));
            }
        }
    }

    /** A further thread cancels, because the driver's call blocks while the statement is being planned. */
    private void cancel() {
        cancelled.complete(true);
        THREADS.execute(this::cancelUntilEnded);
        Delays.completeOnTimeout(
                        result.handle((ended, failure) -> true), false, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** DuckDB forgets a cancel that comes just before a statement begins. */
    private void cancelUntilEnded() {
        for (long pause = LOOK.toNanos(); !result.isDone(); pause = Math.min(2 * pause, GRACE.toNanos())) {
            Statement running = statement;
            try {
                if (running != null) {
                    running.cancel();
                }
            } catch (SQLException closed) {
                // It has ended by itself.
            }
            LockSupport.parkNanos(pause);
        }
    }

    boolean hasEnded() {
        return result.isDone();
    }

    /** Closes what an abandoned statement uses, if it ever ends. Nobody is left to be told of a failure. */
    void closeWhenEnded(AutoCloseable resources) {
        CompletableFuture<?> _ = result.whenComplete((ended, failure) -> {
            try {
                resources.close();
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        });
    }
}

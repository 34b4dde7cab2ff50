package io.akkord.jdbc;

import io.akkord.api.internal.concurrent.Delays;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Stops one execution of a statement. It interrupts the thread that waits for a graph, which then cancels that graph. */
final class Cancellation {

    interface Work<R> {
        R run() throws SQLException;
    }

    private final int timeoutSeconds;
    private @Nullable Thread waiting;
    private volatile @Nullable SQLException reason;

    /** @param timeoutSeconds for each call of {@link #run}, or 0 for no limit */
    Cancellation(int timeoutSeconds) {
        this.timeoutSeconds = timeoutSeconds;
    }

    <R> R run(Work<R> work) throws SQLException {
        CompletableFuture<SQLException> timer = new CompletableFuture<>();
        begin();
        try (DriverLoader loader = new DriverLoader()) {
            if (timeoutSeconds > 0) {
                SQLException late = new SQLTimeoutException(
                        "the query was cancelled after its timeout of " + timeoutSeconds + " s", "HYT00");
                Delays.completeOnTimeout(timer, late, timeoutSeconds, TimeUnit.SECONDS)
                        .minimalCompletionStage()
                        .thenAccept(this::stop);
            }
            return work.run();
        } catch (SQLException | RuntimeException failure) {
            check();
            throw failure;
        } finally {
            timer.cancel(false);
            end();
        }
    }

    void check() throws SQLException {
        SQLException stopped = reason;
        if (stopped != null) {
            throw stopped;
        }
    }

    void cancel() {
        stop(new SQLException("the query was cancelled", "HY008"));
    }

    /** Returns when the other thread has cancelled its graph, for which it needs the session. */
    synchronized void cancelAndWait() {
        cancel();
        try {
            while (waiting != null) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void stop(SQLException why) {
        if (reason == null) {
            reason = why;
            Optional.ofNullable(waiting).ifPresent(Thread::interrupt);
        }
    }

    private synchronized void begin() throws SQLException {
        check();
        waiting = Thread.currentThread();
    }

    private synchronized void end() {
        waiting = null;
        if (reason != null) {
            Thread.interrupted();
        }
        notifyAll();
    }
}

package io.akkord.persistence.postgres;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.database.PostgresDriver;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.LeaseFence;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of a coordinator to its journal, and the threads that use them. Connections that lead nowhere, or to
 * a server that has become a standby, are given up together, so that a failover costs one wait and not one for each.
 *
 * <p>No more tasks run than there are connections, so a wait for a connection means that the server is away. Safe for use
 * by several threads.
 */
public final class JournalPool implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JournalPool.class);
    private static final int MAX_WAITING = 10_000;
    private static final long LEASE_POLL_MILLIS = 20;

    /** Something to do with a connection. */
    public interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    private final HikariDataSource source;

    /**
     * A cached pool reuses the thread that became idle last, and HikariCP gives a thread the connection that it had last.
     * So consecutive commits use one warm server process, whose connection needs no validation.
     */
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "akkord-journal");
                thread.setDaemon(true);
                return thread;
            });

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final AtomicLong connectFailures = new AtomicLong();
    private volatile BooleanSupplier hasLease = () -> true;
    private int running;

    /** @param config all settings of a coordinator */
    public JournalPool(Config config) {
        this.source = new HikariDataSource(PoolSettings.of(config));
    }

    void fenceBy(LeaseFence fence) {
        hasLease = fence::isOpen;
    }

    /** Counts the times that no connection could be opened. */
    public long connectFailures() {
        return connectFailures.get();
    }

    boolean isClosed() {
        return source.isClosed();
    }

    int size() {
        return source.getMaximumPoolSize();
    }

    /** Does the work on a thread of the pool. The stage fails with the exception of the work itself. */
    public <T> CompletionStage<T> submit(Work<T> work) {
        if (isFull()) {
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException(MAX_WAITING + " statements are waiting for the database"));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(() -> {
            try {
                result.complete(call(work));
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private synchronized boolean isFull() {
        return waiting.size() >= MAX_WAITING;
    }

    /** Runs a task that may use {@link #call}. The task must not throw. */
    void execute(Runnable task) {
        synchronized (this) {
            if (running == size()) {
                waiting.add(task);
                return;
            }
            running++;
        }
        HeapReserve.retry(() -> threads.execute(() -> runFrom(task)));
    }

    /** A thread that ended early would keep its place in the pool for good. */
    private void runFrom(Runnable first) {
        for (Runnable next = first; next != null; next = nextTask()) {
            try {
                HeapReserve.awaitRoom();
                next.run();
            } catch (OutOfMemoryError _) {
                HeapReserve.backOff();
            }
        }
    }

    private synchronized @Nullable Runnable nextTask() {
        if (waiting.isEmpty()) {
            running--;
        }
        return waiting.poll();
    }

    /** Does the work on the calling thread. */
    public <T> T call(Work<T> work) throws SQLException {
        try (Connection connection = connection()) {
            Runnable cancellation = PostgresDriver.cancellation(connection);
            try {
                return work.with(connection);
            } catch (SQLException e) {
                if (e.getCause() instanceof SocketTimeoutException) {
                    threads.execute(cancellation);
                }
                if (PostgresProblems.isReadOnly(e)) {
                    source.evictConnection(connection);
                    dropAll();
                }
                throw e;
            }
        }
    }

    /** Borrows a connection, which the caller must close. */
    public Connection connection() {
        if (source.isClosed()) {
            throw new RejectedExecutionException("the journal is closed, because its actor system has stopped");
        }
        try {
            return underLease(borrow());
        } catch (SQLException e) {
            connectFailures.incrementAndGet();
            SQLException cause = PostgresProblems.redacted(e, Redaction::message);
            throw new JournalUnavailableException("no database connection is available: " + cause.getMessage(), cause);
        }
    }

    /** After an outage, a coordinator that may have been replaced must not take its graphs back from its successor. */
    private Connection underLease(Connection connection) throws SQLException {
        for (long waited = 0; !hasLease.getAsBoolean(); waited += LEASE_POLL_MILLIS) {
            if (waited > source.getConnectionTimeout() || source.isClosed()) {
                connection.close();
                throw new SQLTransientConnectionException(LeaseFence.CLOSED);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LEASE_POLL_MILLIS));
        }
        return connection;
    }

    /** Each dead connection takes a part of the time that there is; the second try finds none. */
    private Connection borrow() throws SQLException {
        try {
            return source.getConnection();
        } catch (SQLTransientConnectionException e) {
            LOG.debug("all idle connections to the database are closed", Redaction.exception(e, Redaction::message));
            dropAll();
            return source.getConnection();
        }
    }

    private void dropAll() {
        source.getHikariPoolMXBean().softEvictConnections();
    }

    /** Idle threads end. Waiting and later tasks still run and find no connection, so every stage completes. */
    @Override
    public void close() {
        threads.setKeepAliveTime(0, TimeUnit.SECONDS);
        source.close();
    }
}

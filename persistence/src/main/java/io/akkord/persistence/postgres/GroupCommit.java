package io.akkord.persistence.postgres;

import io.akkord.persistence.store.HistoryChangedException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Appends the writes of many histories. A write starts at once if a connection is free for it, and the writes that
 * arrive while none is free share the next statement. A write never fails because another one was refused.
 *
 * <p>Safe for use by several threads.
 */
final class GroupCommit {

    private static final int MAX_BATCH_WRITES = 128;

    /** A batch takes no further write once it has this size. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private static final int MAX_WAITING = 100_000;

    private static final CompletableFuture<Void> DONE = CompletableFuture.allOf();

    private record Pending(ChainedWrite write, CompletableFuture<Void> committed) {}

    private final JournalPool pool;
    private final ChainedInsert insert;
    private final int maxWriters;

    /** The latest unfinished write of each history. */
    private final Map<String, CompletableFuture<Void>> inProgress = new ConcurrentHashMap<>();

    private final Queue<Pending> waiting = new ArrayDeque<>();
    private int writers;

    GroupCommit(JournalPool pool, ChainedInsert insert) {
        this.pool = pool;
        this.insert = insert;
        this.maxWriters = Math.max(2, pool.size() / 2);
    }

    /** See {@link PostgresDatabase#append}. */
    CompletionStage<Void> append(ChainedWrite write) {
        Pending pending = new Pending(write, new CompletableFuture<>());
        CompletionStage<Void> earlier = inProgress.put(write.persistenceId(), pending.committed());
        if (earlier == null) {
            enqueue(pending);
        } else {
            earlier.whenComplete((done, error) -> enqueue(pending));
        }
        return pending.committed().copy();
    }

    /** Completes when all present writes of a history have succeeded or failed. */
    CompletionStage<?> settled(String persistenceId) {
        return inProgress.getOrDefault(persistenceId, DONE).handle((done, error) -> true);
    }

    private void enqueue(Pending pending) {
        if (offer(pending)) {
            startWriter();
        } else {
            finish(pending, new RejectedExecutionException(MAX_WAITING + " writes are waiting for the database"));
        }
    }

    private synchronized boolean offer(Pending pending) {
        return waiting.size() < MAX_WAITING && waiting.add(pending);
    }

    private void startWriter() {
        synchronized (this) {
            if (waiting.isEmpty() || writers == maxWriters) {
                return;
            }
            writers++;
        }
        pool.execute(this::writeBatch);
    }

    /** The next batch queues behind the pool's other work, so that reads are not starved. */
    private void writeBatch() {
        List<Pending> batch = takeBatch();
        try {
            if (!batch.isEmpty()) {
                write(batch);
            }
        } catch (Throwable e) {
            batch.forEach(pending -> finish(pending, e));
        } finally {
            synchronized (this) {
                writers--;
            }
            startWriter();
        }
    }

    private synchronized List<Pending> takeBatch() {
        List<Pending> batch = new ArrayList<>();
        long bytes = 0;
        while (!waiting.isEmpty() && batch.size() < MAX_BATCH_WRITES && bytes < MAX_BATCH_BYTES) {
            Pending next = waiting.remove();
            batch.add(next);
            bytes += next.write().bytes();
        }
        return batch;
    }

    /** A statement that the server refused has written nothing. After an outage that is unknown, so nothing is repeated. */
    private void write(List<Pending> batch) throws SQLException {
        List<ChainedWrite> writes = new ArrayList<>(batch.size());
        batch.forEach(pending -> writes.add(pending.write()));
        Set<String> appended;
        try {
            appended = pool.call(connection -> insert.together(connection, writes));
        } catch (SQLException e) {
            if (PostgresProblems.isOutage(e)) {
                throw e;
            }
            batch.forEach(this::writeAlone);
            return;
        }
        for (Pending pending : batch) {
            if (appended.contains(pending.write().persistenceId())) {
                finish(pending, null);
            } else if (pending.write().beginsHistory()) {
                finish(pending, refusal(pending.write()));
            } else {
                writeAlone(pending);
            }
        }
    }

    private void writeAlone(Pending pending) {
        ChainedWrite write = pending.write();
        pool.submit(connection -> insert.alone(connection, write)).whenComplete((accepted, error) -> {
            boolean isRefused =
                    error == null ? !accepted : write.beginsHistory() && PostgresProblems.isDuplicate(error);
            finish(pending, isRefused ? refusal(write) : error);
        });
    }

    private static RuntimeException refusal(ChainedWrite write) {
        return write.beginsHistory()
                ? new HistoryChangedException(write.persistenceId(), 0)
                : new LostEndException(write.persistenceId(), write.first() - 1);
    }

    private void finish(Pending pending, @Nullable Throwable error) {
        inProgress.remove(pending.write().persistenceId(), pending.committed());
        if (error == null) {
            pending.committed().complete(null);
        } else {
            pending.committed().completeExceptionally(error);
        }
    }
}

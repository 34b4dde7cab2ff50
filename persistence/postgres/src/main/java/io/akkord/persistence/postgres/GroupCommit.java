package io.akkord.persistence.postgres;

import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.timeline.TimelineWatch;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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

    /** A write is valid only while the timeline has had this number of changes. */
    private record Pending(ChainedWrite write, long changes, CompletableFuture<Void> committed) {}

    private final JournalPool pool;
    private final ChainedInsert insert;
    private final TimelineWatch timeline;
    private final int maxWriters;

    /** The latest unfinished write of each history. */
    private final Map<String, CompletableFuture<Void>> inProgress = new ConcurrentHashMap<>();

    private final Queue<Pending> waiting = new ArrayDeque<>();
    private int writers;

    GroupCommit(JournalPool pool, ChainedInsert insert, TimelineWatch timeline) {
        this.pool = pool;
        this.insert = insert;
        this.timeline = timeline;
        this.maxWriters = Math.max(2, pool.size() / 2);
    }

    /** See {@link PostgresDatabase#append}. */
    CompletionStage<Void> append(ChainedWrite write) {
        Pending pending = new Pending(write, timeline.changesKnownTo(write.persistenceId()), new CompletableFuture<>());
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
            OptionalLong fence = timeline.fence();
            batch.removeIf(this::failIfOutdated);
            if (!batch.isEmpty()) {
                write(batch, fence);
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
    private void write(List<Pending> batch, OptionalLong fence) throws SQLException {
        List<ChainedWrite> writes = new ArrayList<>(batch.size());
        batch.forEach(pending -> writes.add(pending.write()));
        Set<String> appended;
        try {
            appended = pool.call(connection -> insert.together(connection, writes, fence));
        } catch (SQLException e) {
            if (PostgresProblems.isOutage(e)) {
                throw e;
            }
            batch.forEach(pending -> writeAlone(pending, fence));
            return;
        }
        for (Pending pending : batch) {
            if (appended.contains(pending.write().persistenceId())) {
                finish(pending, null);
            } else if (pending.write().beginsHistory()) {
                refuse(pending, fence);
            } else {
                writeAlone(pending, fence);
            }
        }
    }

    private void writeAlone(Pending pending, OptionalLong fence) {
        ChainedWrite write = pending.write();
        pool.submit(connection -> insert.alone(connection, write, fence)).whenComplete((accepted, error) -> {
            boolean isRefused =
                    error == null ? !accepted : write.beginsHistory() && PostgresProblems.isDuplicate(error);
            if (isRefused) {
                refuse(pending, fence);
            } else {
                finish(pending, error);
            }
        });
    }

    /** A refusal says something about the history only if the timeline still lasts. */
    private void refuse(Pending pending, OptionalLong fence) {
        if (fence.isEmpty()) {
            finish(pending, refusal(pending.write()));
            return;
        }
        pool.submit(connection -> {
                    timeline.refresh(connection);
                    return true;
                })
                .whenComplete((done, error) -> {
                    if (!failIfOutdated(pending)) {
                        finish(pending, error == null ? refusal(pending.write()) : error);
                    }
                });
    }

    /** A write that passes this check belongs to the timeline of a fence that was read before it. */
    private boolean failIfOutdated(Pending pending) {
        boolean isOutdated = pending.changes() != timeline.changes();
        if (isOutdated) {
            finish(
                    pending,
                    new SQLTransientConnectionException("the database was restarted, restored or replaced, so "
                            + pending.write().persistenceId() + " is read again before it is written"));
        }
        return isOutdated;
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

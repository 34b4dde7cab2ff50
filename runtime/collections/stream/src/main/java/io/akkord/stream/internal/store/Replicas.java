package io.akkord.stream.internal.store;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.HeapReserve;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The replicas of a worker that no task is using. It is safe for use by several threads. */
public final class Replicas implements AutoCloseable {

    /** A worker is not told when a partition moves or its stream is deleted. An idle stream touches its replicas in every round. */
    private static final Duration KEPT_UNUSED = Duration.ofMinutes(30);

    /** Works with a replica. */
    public interface Use<T> {
        T with(Replica replica) throws Exception;
    }

    private record Idle(Replica replica, long sinceNanos) {}

    private final Map<PartitionId, Idle> idle = new HashMap<>();
    private final ScheduledExecutorService sweeper = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "akkord-state-sweeper");
        thread.setDaemon(true);
        thread.setContextClassLoader(null);
        return thread;
    });
    private final Future<?> sweeps =
            sweeper.scheduleWithFixedDelay(() -> HeapReserve.retry(this::closeUnused), 1, 1, TimeUnit.MINUTES);
    private boolean isClosed;

    public static Replicas ofWorker() {
        return WorkerEnvironment.current().shared(Replicas.class, Replicas::new);
    }

    /** Lends a replica of this version. A task that runs at the same time gets another one. */
    public <T> T use(PartitionId id, StateVersion version, Use<T> use) throws Exception {
        Replica replica = take(id);
        List<Replica> surplus = List.of(replica);
        try {
            replica.moveTo(version);
            T result = use.with(replica);
            surplus = keep(id, replica);
            return result;
        } finally {
            surplus.forEach(Replica::close);
        }
    }

    /** Notes that the partition is still placed on this worker. */
    public synchronized void touch(PartitionId id) {
        idle.computeIfPresent(id, (same, kept) -> new Idle(kept.replica(), System.nanoTime()));
    }

    private synchronized Replica take(PartitionId id) {
        Idle kept = idle.remove(id);
        return kept == null ? new Replica(id) : kept.replica();
    }

    /** Returns the replicas that have to be closed. */
    private synchronized List<Replica> keep(PartitionId id, Replica replica) {
        if (isClosed) {
            return List.of(replica);
        }
        Idle replaced = idle.put(id, new Idle(replica, System.nanoTime()));
        return Stream.ofNullable(replaced).map(Idle::replica).toList();
    }

    private void closeUnused() {
        long now = System.nanoTime();
        remove(entry -> now - entry.getValue().sinceNanos() > KEPT_UNUSED.toNanos())
                .forEach(Replica::close);
    }

    private synchronized List<Replica> remove(Predicate<Map.Entry<PartitionId, Idle>> which) {
        List<Replica> removed = idle.entrySet().stream()
                .filter(which)
                .map(entry -> entry.getValue().replica())
                .toList();
        idle.entrySet().removeIf(which);
        return removed;
    }

    void evict(StateFolder folder) {
        remove(entry -> entry.getKey().folder().equals(folder)).forEach(Replica::close);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        sweeps.cancel(false);
        sweeper.shutdown();
        remove(entry -> true).forEach(Replica::close);
    }
}

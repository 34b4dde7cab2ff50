package io.akkord.samples.chaos.client;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Entity;
import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.NodeReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;

/**
 * Calls entities on all coordinators through one client, and takes a lock through a separate client of each coordinator, so that
 * both sides of a partition are asked.
 */
public final class HistoryClients implements AutoCloseable {

    private static final int ENTITIES = 8;
    private static final Duration INSIDE_LOCK = Duration.ofMillis(200);

    /** The state of an entity. */
    public static final class Counter {
        private long count;

        public long increment() {
            return ++count;
        }
    }

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3 * ENTITIES);
    private final List<ClusterAccess> clients = new ArrayList<>();
    private final ClientHistory history;
    private final DoubleSupplier seconds;

    public HistoryClients(ClientHistory history, DoubleSupplier seconds) {
        this.history = history;
        this.seconds = seconds;
    }

    /** Starts two concurrent callers of each entity. */
    public void callEntities(Session session) {
        for (int caller = 0; caller < 2 * ENTITIES; caller++) {
            Entity<Counter> entity = session.entity("counter-" + caller / 2, Counter::new);
            repeat(4, () -> increment(entity));
        }
    }

    /** Takes over a client that knows only this coordinator. */
    public void watch(String coordinator, ClusterAccess client) {
        clients.add(client);
        repeat(1, () -> lock(coordinator, client));
    }

    private void repeat(int pauseSeconds, Runnable request) {
        var _ = threads.scheduleWithFixedDelay(
                () -> {
                    try {
                        request.run();
                    } catch (RuntimeException e) {
                        history.failed("a client met " + e);
                    }
                },
                0,
                pauseSeconds,
                TimeUnit.SECONDS);
    }

    private void increment(Entity<Counter> entity) {
        String key = UUID.randomUUID().toString();
        double began = seconds.getAsDouble();
        while (!Thread.currentThread().isInterrupted()) {
            try {
                long value = entity.callOnce(key, Counter::increment);
                history.incremented(new ClientHistory.Call(entity.id().value(), began, seconds.getAsDouble(), value));
                return;
            } catch (ClusterUnavailableException unknown) {
                // The key makes the repetition safe.
            }
        }
    }

    private void lock(String coordinator, ClusterAccess client) {
        double began = seconds.getAsDouble();
        try {
            Set<String> members = new TreeSet<>(members(client));
            client.session().coordination().lock("history").run(Duration.ofSeconds(5), fence -> {
                double entered = seconds.getAsDouble();
                LockSupport.parkNanos(INSIDE_LOCK.toNanos());
                history.locked(new ClientHistory.Call("lock", entered, seconds.getAsDouble(), fence.token()));
            });
            members.addAll(members(client));
            history.served(new ClientHistory.Service(coordinator, began, seconds.getAsDouble(), members));
        } catch (AkkordException notServed) {
            // The coordinator is cut off, or the lock was not granted in time.
        }
    }

    private static List<String> members(ClusterAccess client) {
        return client.admin().nodes().stream()
                .filter(NodeReport::isCoordinator)
                .map(NodeReport::address)
                .toList();
    }

    /** Starts no more requests, and returns whether all open ones were answered in time. */
    public boolean finish(int patienceSeconds) throws InterruptedException {
        threads.shutdown();
        return threads.awaitTermination(patienceSeconds, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.forEach(ClusterAccess::close);
    }
}

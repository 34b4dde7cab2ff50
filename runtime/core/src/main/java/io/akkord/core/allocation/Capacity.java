package io.akkord.core.allocation;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.WorkerLoad;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The workers, and what is free on each. */
final class Capacity {

    /** A worker that is registered, or that a graph says it has tasks on. */
    static final class Worker {
        final long key;
        private final long arrival;
        private final Occupancy used = new Occupancy();
        private @Nullable WorkerInfo info;
        private int slots;
        private int blocked;

        /** The graph that got the last grant here. */
        @Nullable
        Claimant resident;

        private Worker(long key, long arrival) {
            this.key = key;
            this.arrival = arrival;
        }

        long freeSlots() {
            return Math.max(0, (long) (slots - blocked) * Want.WHOLE - used.slots());
        }

        long free(String resource) {
            Map<String, Integer> has = Objects.requireNonNull(info).resources();
            return has.containsKey(WorkerInfo.UNRESTRICTED)
                    ? Long.MAX_VALUE
                    : (long) has.getOrDefault(resource, 0) * Want.WHOLE - used.of(resource);
        }

        int slots() {
            return slots;
        }

        boolean allows(SlotShape shape) {
            return info != null
                    && (shape.only() == SlotShape.ANY || shape.only() == key)
                    && !shape.excluded().contains(key)
                    && shape.suits(info);
        }

        private double fullness() {
            return 1 - (double) freeSlots() / Math.max(1, slots) / Want.WHOLE;
        }
    }

    private final Map<Long, Worker> workers = new LinkedHashMap<>();
    private final TreeSet<Worker> free =
            new TreeSet<>(Comparator.comparingDouble(Worker::fullness).thenComparingLong(worker -> worker.arrival));
    private Occupancy total = new Occupancy();
    private long freeSlots;
    private long arrivals;
    private int workerCount;

    void follow(List<WorkerLoad> present) {
        workerCount = present.size();
        free.clear();
        freeSlots = 0;
        total = new Occupancy();
        for (Worker worker : workers.values()) {
            worker.info = null;
            worker.slots = 0;
        }
        for (WorkerLoad load : present) {
            Worker worker = worker(SlotShape.keyOf(load.info().workerId()));
            worker.info = load.info();
            worker.slots = load.info().slots();
            worker.blocked = load.report().blockedSlots();
            Map<String, Long> resources = new TreeMap<>();
            load.info().resources().forEach((name, amount) -> resources.put(name, (long) amount * Want.WHOLE));
            total.add(new Holding(worker.key, worker.slots * Want.WHOLE, resources), 1);
            list(worker);
        }
        workers.values().removeIf(worker -> worker.info == null && worker.used.isEmpty());
    }

    private Worker worker(long key) {
        return workers.computeIfAbsent(key, any -> new Worker(key, arrivals++));
    }

    void add(Holding holding, int sign) {
        Worker worker = worker(holding.worker());
        free.remove(worker);
        freeSlots -= worker.freeSlots();
        worker.used.add(holding, sign);
        list(worker);
    }

    private void list(Worker worker) {
        if (worker.freeSlots() > 0) {
            free.add(worker);
            freeSlots += worker.freeSlots();
        }
    }

    /** Returns the emptiest worker with a free slot after the given one, or after none. */
    @Nullable
    Worker nextFree(@Nullable Worker after) {
        if (after != null) {
            return free.higher(after);
        }
        return free.isEmpty() ? null : free.first();
    }

    boolean anyAllows(SlotShape shape) {
        Worker only = workers.get(shape.only());
        return shape.only() == SlotShape.ANY
                ? workers.values().stream().anyMatch(worker -> worker.allows(shape))
                : only != null && only.allows(shape);
    }

    long freeSlots() {
        return freeSlots;
    }

    Occupancy total() {
        return total;
    }

    int workerCount() {
        return workerCount;
    }
}

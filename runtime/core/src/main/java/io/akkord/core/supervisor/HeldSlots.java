package io.akkord.core.supervisor;

import io.akkord.core.allocation.Holding;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.allocation.Want;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Estimates what a graph occupies on each worker. Tasks that are taken to be short count as fractions until they are overdue. When
 * nothing has happened on a worker for seconds, only the tasks that it reports as running count, so that a task which waits there
 * for a store or a lost input keeps no slot from other graphs.
 */
final class HeldSlots {
    private static final long OVERDUE_NANOS = 300_000_000;
    private static final long QUIET_NANOS = 2_500_000_000L;

    /** Keeps a claim below the size of a frame. */
    private static final int MOST_WORKERS = 4_000;

    private static final class Entry {
        final long key;
        int size = Want.WHOLE;
        long grantedNanos;
        long quietFromNanos;
        boolean mayHaveWaiting = true;

        Entry(String workerId, long nowNanos) {
            key = SlotShape.keyOf(workerId);
            grantedNanos = nowNanos;
            quietFromNanos = nowNanos;
        }
    }

    private final GraphView state;
    private final WorkLedger ledger;
    private final int window;
    private final BitSet active = new BitSet();
    private final Map<Integer, Entry> byWorker = new TreeMap<>();

    HeldSlots(GraphView state, WorkLedger ledger, int window) {
        this.state = state;
        this.ledger = ledger;
        this.window = window;
    }

    /** A task has come to a worker, has become ready there, or has left. */
    void touch(int worker) {
        active.set(worker);
    }

    /** A task is about to be dispatched on a grant. */
    void granted(WorkerSession session, int size, long fetchMicros, long nowNanos) {
        int worker = session.worker;
        Entry entry = byWorker.computeIfAbsent(worker, any -> new Entry(session.info.workerId(), nowNanos));
        entry.size = ledger.ready(worker) == 0 ? size : Math.max(entry.size, size);
        entry.grantedNanos = nowNanos;
        entry.quietFromNanos = Math.max(entry.quietFromNanos, nowNanos + 10 * fetchMicros * 1_000);
        entry.mayHaveWaiting = true;
    }

    /** The graph has begun or ceased to need grants. */
    void reset() {
        byWorker.keySet().forEach(active::set);
        byWorker.clear();
    }

    private Entry entry(int worker, long nowNanos) {
        return byWorker.computeIfAbsent(worker, any -> new Entry(state.workers().id(worker), nowNanos));
    }

    List<Holding> holdings(WorkerSessions sessions, long nowNanos) {
        active.stream()
                .mapToObj(worker -> entry(worker, nowNanos))
                .forEach(entry -> entry.quietFromNanos = Math.max(entry.quietFromNanos, nowNanos));
        active.clear();
        byWorker.keySet().removeIf(worker -> state.workers().inFlight(worker) == 0);
        List<Holding> all = new ArrayList<>();
        byWorker.forEach((worker, entry) -> {
            entry.size = nowNanos - entry.grantedNanos >= OVERDUE_NANOS ? Want.WHOLE : entry.size;
            WorkerSession session = sessions.get(worker);
            Holding holding =
                    session == null ? holding(worker, entry, ledger.load(worker)) : holding(session, entry, nowNanos);
            if ((holding.slots() > 0 || !holding.resources().isEmpty()) && all.size() < MOST_WORKERS) {
                all.add(holding);
            }
        });
        return all;
    }

    private Holding holding(WorkerSession session, Entry entry, long nowNanos) {
        boolean isQuiet = nowNanos - entry.quietFromNanos >= QUIET_NANOS;
        Holding all = holding(
                session.worker,
                entry,
                isQuiet ? running(session) : ledger.load(session.worker).minus(session.polling));
        return new Holding(entry.key, Math.min(all.slots(), session.info.slots() * Want.WHOLE), all.resources());
    }

    private Holding holding(int worker, Entry entry, Load load) {
        long work = ledger.inFlight(worker) >= window
                ? Long.MAX_VALUE
                : Math.max(Want.LEAST, (long) ledger.inFlight(worker) * entry.size);
        Holding sum = new Holding(entry.key, 0, Map.of());
        for (Load.Part part : load.parts()) {
            int whole = Math.min(part.count(), window) * Want.WHOLE;
            sum = sum.plus(part.footprint(), part.footprint().step() ? whole : (int) Math.min(whole, work));
        }
        return sum;
    }

    private Load running(WorkerSession session) {
        Load load = Load.NONE;
        for (int i = 0; i < session.executing.tasks().length; i++) {
            int task = session.executing.tasks()[i];
            if (state.isAttemptAt(task, session.executing.attempts()[i], session.worker)) {
                load = load.plus(Footprint.of(ledger.isStep(task), state.graph().options(task)), 1);
            }
        }
        return load;
    }

    /** Counts the steps, and the slots of all tasks that may run at any moment. */
    int againstQuota() {
        return byWorker.keySet().stream()
                .flatMap(worker -> ledger.load(worker).parts().stream())
                .mapToInt(part -> part.count() * Math.max(1, part.footprint().slots()))
                .sum();
    }

    /** Whether time alone has changed what the graph holds. */
    boolean isDue(long nowNanos) {
        return byWorker.entrySet().stream()
                .anyMatch(each -> nowNanos - each.getValue().grantedNanos >= OVERDUE_NANOS
                        && (each.getValue().size < Want.WHOLE || hasWaiting(each.getKey(), each.getValue())));
    }

    private boolean hasWaiting(int worker, Entry entry) {
        return entry.mayHaveWaiting && ledger.inFlight(worker) > ledger.ready(worker);
    }

    /** Returns the tasks that still wait for inputs although their grants have run out. They would later start without one. */
    TasksByWorker takeOverdue(long nowNanos) {
        BitSet workers = new BitSet();
        byWorker.forEach((worker, entry) -> {
            if (nowNanos - entry.grantedNanos >= OVERDUE_NANOS && hasWaiting(worker, entry)) {
                entry.mayHaveWaiting = false;
                workers.set(worker);
            }
        });
        TasksByWorker overdue = new TasksByWorker();
        TaskTable tasks = state.tasks();
        for (int task = 0; !workers.isEmpty() && task < state.counts().dispatchedEnd(); task++) {
            if (tasks.has(task, TaskTable.DISPATCHED)
                    && tasks.openInputs(task) > 0
                    && workers.get(tasks.worker(task))) {
                overdue.add(tasks.worker(task), task);
            }
        }
        return overdue;
    }
}

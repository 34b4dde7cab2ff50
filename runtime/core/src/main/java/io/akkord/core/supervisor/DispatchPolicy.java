package io.akkord.core.supervisor;

import io.akkord.core.collection.IntHeap;
import io.akkord.core.collection.IntList;
import io.akkord.core.supervisor.event.StateWatcher;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;

/**
 * What the dispatcher knows beside the truth: expected costs, ranks, which tasks can go, what is with each worker. Made
 * from the truth when a life needs it for the first time, and kept up to date by what the truth tells. Never recorded.
 */
final class DispatchPolicy implements StateWatcher {

    private final GraphView state;
    private final Gate gate;
    final Balancer balancer;
    final HeldSlots held;
    final ExpectedCosts costs;
    final WorkLedger ledger;
    final MemoryPressure pressure;
    final ExchangeSources exchanges;
    private final CostDrift drift;
    final RankTable ranks;
    final DispatchOrder order;
    /** Tasks that wait for the worker that a strategy insists on, by candidate. */
    final WaitingTasks byWorker;
    /** Tasks that wait for one of the workers that their options allow, by set. */
    final WaitingTasks bySet;

    /** Steps that wait until one of the workers that their options allow takes more, by set. */
    final WaitingTasks steps;

    final LiveCandidates candidates;
    /** Tasks that must be dispatched again, smallest number first; some may not have to any more. */
    final IntHeap queued = new IntHeap((task, other) -> task < other);

    private boolean someUnqueued;

    DispatchPolicy(GraphView state, SchedulerSettings settings, Gate gate, Balancer balancer) {
        this.balancer = balancer;
        this.gate = gate;
        this.state = state;
        this.costs = new ExpectedCosts(state, settings);
        this.ledger = new WorkLedger(state, costs);
        this.held = new HeldSlots(state, ledger, settings.window());
        this.pressure = new MemoryPressure(state, costs, settings);
        this.exchanges = new ExchangeSources(state);
        this.drift = new CostDrift(state, costs);
        this.ranks = new RankTable(state, costs, settings);
        this.order = new DispatchOrder(
                state,
                ranks,
                pressure,
                task -> EffectInputs.is(state, task)
                        || gate.guards(task)
                        || state.graph().exchanges().contains(task)
                        || state.graph().exchanges().ranges(task) > 0
                        || costs.runMicros(task) > settings.horizonMicros(),
                ledger::isStep);
        this.byWorker = new WaitingTasks(state, order, ranks);
        this.bySet = new WaitingTasks(state, order, ranks);
        this.steps = new WaitingTasks(state, order, ranks);
        this.candidates = new LiveCandidates(state, settings, costs, ledger, byWorker);
        candidates.avoid(task -> state.retries().failedOn(task).stream()
                .mapToInt(Integer::intValue)
                .filter(worker -> order.isNew(task) && balancer.failing().avoids(task, worker)));
        appended(0);
        for (int task = 0; task < state.counts().dispatchedEnd(); task++) {
            if (state.tasks().has(task, TaskTable.DISPATCHED)) {
                ledger.dispatched(task, state.tasks().worker(task));
                held.touch(state.tasks().worker(task));
                pressure.dispatched(task);
                if (state.copies().workerOf(task) != TaskTable.NO_WORKER) {
                    ledger.copied(task, state.copies().workerOf(task));
                    pressure.copied(task);
                }
                continue;
            }
            if (state.tasks().worker(task) != TaskTable.NO_WORKER) {
                pressure.held(task);
            }
            if (state.tasks().has(task, TaskTable.QUEUED)) {
                queued.add(task);
            }
        }
    }

    /** Takes in who came and went, and what was learnt; whether anybody came or went: then tasks that waited for a place
     * are in the order again. */
    boolean refresh(WorkerSessions sessions) {
        ledger.grow();
        if (drift.isNew()) {
            ledger.revalue();
            candidates.touchAll();
        }
        boolean changed = candidates.refresh(sessions);
        if (changed) {
            order.putBack(byWorker.drain());
            order.putBack(bySet.drain());
            order.putBack(steps.drain());
            pressure.memory(sessions.memoryBytes());
        }
        if (ranks.refresh()) {
            reorder();
        }
        if (someUnqueued) {
            someUnqueued = false;
            order.unblock();
        }
        order.putBack(gate.drainOpened());
        return changed;
    }

    /** The tasks of a worker have changed. */
    void touch(int worker) {
        candidates.touch(worker);
        held.touch(worker);
    }

    private void reorder() {
        order.reorder();
        byWorker.reorder();
        bySet.reorder();
        steps.reorder();
    }

    /** Tasks of a row of the options table that wait for a worker which may run them. */
    int[] waitingFor(int row) {
        IntList all = new IntList();
        int set = candidates.setOfRow(row);
        for (int[] some : new int[][] {bySet.tasks(set), queued.toArray()}) {
            for (int task : some) {
                if (state.graph().optionsRow(task) == row) {
                    all.add(task);
                }
            }
        }
        all.sort();
        return all.toArray();
    }

    @Override
    public void appended(int first) {
        costs.grow();
        ledger.grow();
        pressure.grow();
        if (ranks.grow(first)) {
            reorder();
        }
        order.grow(first);
        gate.appended(first);
    }

    @Override
    public void dispatched(int task, int worker) {
        exchanges.moved(task);
        ledger.dispatched(task, worker);
        pressure.dispatched(task);
        touch(worker);
        if (state.tasks().attempt(task) == 1) {
            order.dispatched(task);
        }
    }

    @Override
    public void copied(int task, int worker) {
        ledger.copied(task, worker);
        pressure.copied(task);
        touch(worker);
    }

    @Override
    public void attemptEnded(int task, int worker) {
        exchanges.moved(task);
        ledger.ended(task, worker);
        pressure.ended(task);
        gate.attemptEnded(task, worker);
        balancer.attemptEnded(task, worker);
        touch(worker);
        someUnqueued |= state.tasks().has(task, TaskTable.FIRM);
    }

    @Override
    public void ready(int task) {
        if (state.tasks().has(task, TaskTable.DISPATCHED)) {
            int worker = state.tasks().worker(task);
            ledger.becameReady(task, worker);
            touch(worker);
        } else {
            order.becameReady(task);
            gate.ready(task);
        }
    }

    @Override
    public void held(int task, int worker) {
        exchanges.moved(task);
        pressure.held(task);
    }

    @Override
    public void letGo(int task, int worker) {
        exchanges.moved(task);
        pressure.letGo(task);
    }

    @Override
    public void queued(int task) {
        order.undefer(task);
        exchanges.moved(task);
        queued.add(task);
    }

    @Override
    public void unqueued(int task) {
        someUnqueued = true;
    }

    @Override
    public void revived(int task) {
        gate.revived(task);
        if (order.undefer(task)) {
            queued.add(task);
        }
        if (order.neverDispatched(task) == 0) {
            order.putBack(new int[] {task});
        }
    }
}

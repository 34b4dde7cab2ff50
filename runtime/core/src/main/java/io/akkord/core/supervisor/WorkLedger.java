package io.akkord.core.supervisor;

import io.akkord.core.collection.CostClass;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What is with each worker, by worker number: how many of its tasks can run, how many wait, and the expected work of
 * all. Kept as tasks come and go; a task is taken off with what it was counted with. One whose body waits has lent its
 * place, and counts for nothing. Declared steps take no slots, so they are counted apart from all that.
 * Policy, not truth.
 */
final class WorkLedger {

    private record Place(int task, int worker) {}

    private final GraphView state;
    private final ExpectedCosts costs;
    private final Set<Place> lent = new HashSet<>();
    private final BitSet stepOperations = new BitSet();

    /** By worker, the ready tasks and the steps that need resources. */
    private final Map<Integer, Load> withResources = new HashMap<>();

    private int knownOperations;
    private int knownOptions;
    private boolean hasResources;
    private boolean hasLimits;
    private int[] steps = {};
    private byte[] counted = {};
    private int[] ready = {};
    private int[] waiting = {};
    private long[] micros = {};
    private long[] readyMicros = {};

    WorkLedger(GraphView state, ExpectedCosts costs) {
        this.state = state;
        this.costs = costs;
    }

    /** Makes room for all tasks and workers of the graph. */
    void grow() {
        for (; knownOptions < state.graph().optionsCount(); knownOptions++) {
            hasResources |= !state.graph().optionsAt(knownOptions).resources().isEmpty();
            hasLimits |= !state.graph().optionsAt(knownOptions).limits().isEmpty();
        }
        for (; knownOperations < state.graph().operationCount(); knownOperations++) {
            stepOperations.set(
                    knownOperations, state.graph().operationAt(knownOperations).isStep());
        }
        if (state.tasks().capacity() > counted.length) {
            counted = Arrays.copyOf(counted, state.tasks().capacity());
        }
        growWorkers(state.workers().count());
    }

    /** Makes room for the workers with numbers below a limit, which the journal need not name. */
    void growWorkers(int limit) {
        if (limit > ready.length) {
            int length = Math.max(limit, ready.length * 2);
            ready = Arrays.copyOf(ready, length);
            steps = Arrays.copyOf(steps, length);
            waiting = Arrays.copyOf(waiting, length);
            micros = Arrays.copyOf(micros, length);
            readyMicros = Arrays.copyOf(readyMicros, length);
        }
    }

    boolean hasSteps() {
        return !stepOperations.isEmpty();
    }

    boolean isStep(int task) {
        return !stepOperations.isEmpty()
                && stepOperations.get(state.graph().operationRow(task))
                && state.graph().options(task).slots() == 1;
    }

    void dispatched(int task, int worker) {
        counted[task] = CostClass.of(costs.runMicros(task));
        count(task, worker);
    }

    private void count(int task, int worker) {
        if (isStep(task)) {
            countReady(task, worker, 1);
            return;
        }
        boolean isReady = state.tasks().openInputs(task) == 0;
        addCost(task, worker, isReady);
        if (isReady) {
            countReady(task, worker, 1);
        } else {
            waiting[worker]++;
        }
    }

    private void countReady(int task, int worker, int change) {
        (isStep(task) ? steps : ready)[worker] += change;
        if (hasResources && !state.graph().options(task).resources().isEmpty()) {
            Footprint footprint = Footprint.of(isStep(task), state.graph().options(task));
            withResources.put(
                    worker, withResources.getOrDefault(worker, Load.NONE).plus(footprint, change));
        }
    }

    boolean hasLimits() {
        return hasLimits;
    }

    /** Whether any task of the graph needs resources. */
    boolean hasResources() {
        return hasResources;
    }

    /** Returns the worker's ready tasks and its steps. */
    Load load(int worker) {
        Load special = withResources.getOrDefault(worker, Load.NONE);
        Load all = special.plus(Footprint.SLOT, ready[worker]).plus(Footprint.STEP, steps[worker]);
        for (Load.Part part : special.parts()) {
            all = all.plus(part.footprint().step() ? Footprint.STEP : Footprint.SLOT, -part.count());
        }
        return all;
    }

    /** Counts what is under way with what it is expected to cost now. */
    void revalue() {
        Arrays.fill(micros, 0);
        Arrays.fill(readyMicros, 0);
        for (int task = 0; task < state.counts().dispatchedEnd(); task++) {
            if (state.tasks().has(task, TaskTable.DISPATCHED)) {
                boolean isReady = state.tasks().openInputs(task) == 0;
                counted[task] = CostClass.of(costs.runMicros(task));
                addCost(task, state.tasks().worker(task), isReady);
                int second = state.copies().workerOf(task);
                if (second != TaskTable.NO_WORKER) {
                    addCost(task, second, isReady);
                }
            }
        }
    }

    private void addCost(int task, int worker, boolean isReady) {
        long cost = isLent(task, worker) || isStep(task) ? 0 : CostClass.value(counted[task]);
        micros[worker] += cost;
        readyMicros[worker] += isReady ? cost : 0;
    }

    /** A second attempt counts as the first one did, so that each is taken off again exactly. */
    void copied(int task, int worker) {
        addCost(task, worker, true);
        countReady(task, worker, 1);
    }

    void setLent(int task, int worker, boolean isLent) {
        Place place = new Place(task, worker);
        if (isLent && lent.add(place)) {
            takeOff(task, worker);
        } else if (!isLent && lent.remove(place)) {
            count(task, worker);
        }
    }

    boolean isLent(int task, int worker) {
        return !lent.isEmpty() && lent.contains(new Place(task, worker));
    }

    void ended(int task, int worker) {
        if (lent.isEmpty() || !lent.remove(new Place(task, worker))) {
            takeOff(task, worker);
        }
    }

    private void takeOff(int task, int worker) {
        if (isStep(task)) {
            countReady(task, worker, -1);
            return;
        }
        long cost = CostClass.value(counted[task]);
        micros[worker] -= cost;
        if (state.tasks().openInputs(task) == 0) {
            countReady(task, worker, -1);
            readyMicros[worker] -= cost;
        } else {
            waiting[worker]--;
        }
    }

    /** The last input of a task that the worker has is recorded. */
    void becameReady(int task, int worker) {
        if (isLent(task, worker) || isStep(task)) {
            return;
        }
        waiting[worker]--;
        countReady(task, worker, 1);
        readyMicros[worker] += CostClass.value(counted[task]);
    }

    /** What a task under way was counted with. */
    long countedMicros(int task) {
        return CostClass.value(counted[task]);
    }

    /** Tasks of the worker whose inputs are all recorded: they run, or could. */
    int ready(int worker) {
        return ready[worker];
    }

    /** Those of all workers, and their steps. */
    int ready() {
        return Arrays.stream(ready).sum() + Arrays.stream(steps).sum();
    }

    int steps(int worker) {
        return steps[worker];
    }

    int inFlight(int worker) {
        return ready[worker] + waiting[worker];
    }

    /** Expected run times of those of its tasks that run or could. */
    long readyMicros(int worker) {
        return readyMicros[worker];
    }

    /** Expected run times of all its unfinished tasks. */
    long micros(int worker) {
        return micros[worker];
    }
}

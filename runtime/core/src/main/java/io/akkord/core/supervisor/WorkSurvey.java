package io.akkord.core.supervisor;

import io.akkord.core.load.RunTimes;
import io.akkord.core.scaling.Demand;
import io.akkord.core.scaling.LongestRuns;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Where the tasks of a graph stand, and what they ask of workers. Each task is in one of the five counts; one that runs again is
 * not among the completed.
 *
 * @param waiting for inputs, a time, a signal or another graph
 * @param ready for a worker, or for a place of a limit
 * @param dispatched with a worker, running or waiting there
 * @param failed or cancelled, and those that do not run because of them
 * @param heldAlone results of the completed that are still needed, and that only a worker has
 */
public record WorkSurvey(
        int waiting, int ready, int dispatched, int completed, int failed, int heldAlone, Demand demand) {
    /**
     * Looks at every task once, and changes nothing.
     *
     * @param awaits whether a task waits for something outside of its graph
     * @param guesses the run times of operations that the graph has not completed yet, by row; 0 if nothing is known
     */
    public static WorkSurvey of(
            GraphView state, SchedulerSettings settings, IntPredicate awaits, IntToLongFunction guesses) {
        Count count = new Count(state, settings, awaits, guesses);
        for (int task = 0; task < state.tasks().count(); task++) {
            count.add(task);
        }
        return count.result();
    }

    /**
     * Guesses run times by what other graphs have shown, and by how long tasks have been running. Without the latter, long tasks
     * would ask for no worker before the first has ended.
     *
     * @param runningSince when each running task of this graph began
     */
    public static IntToLongFunction guesses(
            GraphView state, Map<Integer, Long> runningSince, RunTimes ended, LongestRuns running, long nowNanos) {
        Map<Integer, Long> longest = new HashMap<>();
        runningSince.forEach(
                (task, since) -> longest.merge(state.graph().operationRow(task), (nowNanos - since) / 1000, Math::max));
        Map<Integer, Long> found = new HashMap<>();
        return operation -> found.computeIfAbsent(operation, row -> {
            String key = RunTimes.key(state.graph(), row);
            long own = longest.getOrDefault(row, 0L);
            Optional<RunTimes.Estimate> known = ended.of(key);
            long least =
                    known.filter(RunTimes.Estimate::isReliable).isPresent() ? own : running.longest(key, own, nowNanos);
            return Math.max(least, known.map(RunTimes.Estimate::meanMicros).orElse(0L));
        });
    }

    private static final class Count {

        /** Declared steps take no slots, but a worker runs only so many. They count as this fraction of a task. */
        private static final int STEPS_A_SLOT = 100;

        private final GraphView state;
        private final TaskTable tasks;
        private final ExpectedCosts costs;
        private final IntPredicate awaits;
        private final IntToLongFunction guesses;
        private int waiting;
        private int ready;
        private int dispatched;
        private int completed;
        private int failed;
        private int heldAlone;
        private int runnable;
        private int runnableSteps;
        private boolean someAtLimit;
        private double workMicros;

        Count(GraphView state, SchedulerSettings settings, IntPredicate awaits, IntToLongFunction guesses) {
            this.state = state;
            this.tasks = state.tasks();
            this.costs = new ExpectedCosts(state, settings);
            this.awaits = awaits;
            this.guesses = guesses;
            costs.grow();
        }

        void add(int task) {
            if (tasks.has(task, TaskTable.DISPATCHED)) {
                addDispatched(task);
            } else if (tasks.isRerun(task) || !tasks.isFinal(task)) {
                addUndispatched(task);
            } else if (tasks.isRecorded(task)) {
                completed++;
                heldAlone += tasks.worker(task) >= 0 && state.isHeldAlone(task, tasks.worker(task)) ? 1 : 0;
            } else {
                failed++;
            }
        }

        private void addDispatched(int task) {
            dispatched++;
            if (tasks.openInputs(task) == 0 && !waitsForCall(task)) {
                addRunnable(task);
            }
            addWork(task);
        }

        private void addRunnable(int task) {
            if (state.graph().operation(task).isStep()) {
                runnableSteps++;
            } else {
                runnable += state.graph().options(task).slots();
            }
        }

        private void addWork(int task) {
            int operation = state.graph().operationRow(task);
            boolean isKnown = state.costs().runMicros(operation, -1) >= 0
                    || state.graph().options(task).expectedRun().isPresent();
            long guess = isKnown ? 0 : guesses.applyAsLong(operation);
            long micros = guess > 0 ? guess : costs.runMicros(task);
            workMicros += state.graph().operation(task).isStep()
                    ? micros / (double) STEPS_A_SLOT
                    : (double) micros * state.graph().options(task).slots();
        }

        private boolean waitsForCall(int task) {
            return !state.calls().isEmpty()
                    && state.calls()
                            .computedBy(task)
                            .map(state.calls()::answer)
                            .anyMatch(answer -> answer < 0 || !tasks.isFinal(answer));
        }

        private void addUndispatched(int task) {
            addWork(task);
            if (tasks.openInputs(task) > 0 || awaits.test(task)) {
                waiting++;
                return;
            }
            ready++;
            if (state.graph().options(task).limits().isEmpty()) {
                addRunnable(task);
            } else {
                someAtLimit = true;
            }
        }

        /** How many places a limit has left is not known here: those before it ask for one slot more than they have. */
        WorkSurvey result() {
            int forSteps = (runnableSteps + STEPS_A_SLOT - 1) / STEPS_A_SLOT;
            Demand demand = new Demand((long) workMicros, runnable + forSteps + (someAtLimit ? 1 : 0));
            return new WorkSurvey(waiting, ready, dispatched, completed, failed, heldAlone, demand);
        }
    }
}

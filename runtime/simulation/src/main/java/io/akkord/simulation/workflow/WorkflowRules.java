package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.Awaited;
import io.akkord.api.EffectToken;
import io.akkord.core.await.Arrival;
import io.akkord.core.await.Given;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Value;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Runs the tasks of a {@link Workflow}, and checks what the outside sees of them. A wait returns the signal or shared result that has
 * arrived, a handler or a list passes that on, and all else returns 0.
 */
public final class WorkflowRules {
    private final Workflow tasks;
    private final SignalLedger signals = new SignalLedger();
    private final Map<String, EffectToken> tokens = new HashMap<>();
    private final Map<CallId, Integer> firstTasks = new HashMap<>();
    private final Map<Integer, Long> timers = new HashMap<>();
    private final Map<Integer, Long> sharedResults = new HashMap<>();
    private final BitSet limitedCalls = new BitSet();
    private final Set<Long> runs = new HashSet<>();
    private long lastDue;

    public WorkflowRules(Workflow tasks) {
        this.tasks = tasks;
    }

    public SignalLedger signals() {
        return signals;
    }

    /** A fact is durable. */
    public void accept(GraphEvent event) {
        if (event instanceof GraphEvent.TasksCalled called) {
            firstTasks.put(called.call(), tasks.append(SegmentCodec.decode(called.tasks())));
        } else if (event instanceof GraphEvent.TypedSignalReceived typed) {
            signals.recorded((int) Value.number(typed.signal().value().inline()));
        } else if (event instanceof GraphEvent.TasksCompleted completed) {
            completed(completed.completions());
        } else if (event instanceof GraphEvent.TimersSet set) {
            for (int i = 0; i < set.tasks().length; i++) {
                int task = set.tasks()[i];
                require(
                        Invariant.TIME_IS_KEPT,
                        timers.put(task, set.dueMillis()[i]) == null,
                        () -> "the timer of task " + task + " is set twice");
            }
        } else if (event instanceof GraphEvent.CallLimited limited) {
            require(
                    Invariant.TIME_IS_KEPT,
                    !limitedCalls.get(limited.call()),
                    () -> "call " + limited.call() + " is given a second limit");
            limitedCalls.set(limited.call());
        } else if (event instanceof GraphEvent.RunDue due) {
            require(
                    Invariant.RUN_IS_ONCE,
                    due.dueMillis() > lastDue && (lastDue == 0 || runs.contains(lastDue)),
                    () -> "a run is due at " + due.dueMillis() + " after the one at " + lastDue + "; submitted are "
                            + runs);
            lastDue = due.dueMillis();
        }
    }

    /** The digest of a small number is that number. */
    private void completed(Completions completions) {
        for (int row = 0; row < completions.count(); row++) {
            int task = completions.tasks()[row];
            if (tasks.does(task, Steps.HANDLE)
                    || (tasks.waits(task) && tasks.callOf(task).isEmpty())) {
                signals.delivered(completions.digests()[row], tasks.callOf(task).orElse(task));
            }
        }
    }

    /** A run of the schedule is submitted. Its name makes it one graph, however often that happens. */
    public void runSubmitted(long dueMillis) {
        require(
                Invariant.RUN_IS_ONCE,
                dueMillis <= lastDue,
                () -> "the run at " + dueMillis + " is submitted before it is recorded");
        runs.add(dueMillis);
    }

    /**
     * A task begins, or a body goes on.
     *
     * @param read the largest of its inputs, or the answer to its call
     * @return its result
     */
    public long run(TaskRow row, long read, long wallMillis) {
        int task = row.task();
        if (row.waited != null) {
            signals.delivered(read, firstTasks.getOrDefault(row.waited.call, -1));
            return 0;
        }
        if (row.options().effect()) {
            String step = tasks.operation(task).methodName();
            EffectToken first = tokens.computeIfAbsent(step, isNew -> row.effectToken());
            require(
                    Invariant.ONE_TOKEN,
                    first.equals(row.effectToken()),
                    () -> step + " runs under the tokens " + first + " and " + row.effectToken());
        }
        if (tasks.waits(task)) {
            return arrival(row, wallMillis);
        }
        return tasks.does(task, Steps.HANDLE) || tasks.operation(task).kind() == OperationSpec.Kind.GATHER ? read : 0;
    }

    private long arrival(TaskRow row, long wallMillis) {
        int task = row.task();
        Given given =
                Arrival.in(LiteralBlock.decode(row.literals())).orElseThrow().given();
        if (!given.hasValue()) {
            require(
                    Invariant.TIME_IS_KEPT,
                    wallMillis >= timers.getOrDefault(task, Long.MAX_VALUE),
                    () -> "task " + task + " stops waiting before its time, and nothing has arrived");
            return 0;
        }
        long value = Value.number(given.inline());
        if (tasks.awaited(task) instanceof Awaited.Signal signal) {
            signals.arrived(value, signal.name());
        } else {
            require(
                    Invariant.RESULT_IS_RIGHT,
                    sharedResults.computeIfAbsent(task, isNew -> value) == value,
                    () -> "task " + task + " has read two values of a shared result");
        }
        return value;
    }

    /** The graph has completed. A signal that an abandoned call holds was given up by the operator, and counts as delivered. */
    public void checkEnd(GraphView state) {
        for (int task = 0; task < state.tasks().count(); task++) {
            int call = state.calls().of(task);
            if (call != CallTable.NONE
                    && state.marks().isAbandoned(call)
                    && state.waits().holdsSignal(task)) {
                Given held = Arrival.in(LiteralBlock.decode(state.waits().literals(task)))
                        .orElseThrow()
                        .given();
                signals.delivered(
                        Value.number(held.inline()), tasks.callOf(task).orElseThrow());
            }
        }
        signals.checkEnd(state.waits().untakenSignals());
    }
}

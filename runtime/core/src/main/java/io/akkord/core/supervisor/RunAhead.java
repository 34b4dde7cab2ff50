package io.akkord.core.supervisor;

import io.akkord.api.TaskOptions;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.Markers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which decisions are carried out before their events are committed, and holds these events until the next commit. It is
 * only for a graph whose single worker shares the supervisor's process. Two cases qualify: a small, pure graph whose caller waits
 * for nothing but its result, and the completion of a short task that lets only pure tasks continue.
 *
 * <p>The worker treats held events as recorded. They must therefore last as long as the process: a supervisor that stops passes
 * them to its successor. Not safe for use by several threads.
 */
public final class RunAhead {

    /** Held events are committed after this time. A task that has run for longer is not worth the risk of running it again. */
    public static final Duration LIMIT = Duration.ofMillis(10);

    /** More tasks than this share their commits anyway. */
    private static final int MOST_TASKS = 64;

    private final GraphView state;
    private final List<GraphEvent> held = new ArrayList<>();
    private int operationsSeen;
    private boolean usesLibrary;

    /** The tasks that may continue because of the decision that is being examined. */
    private final IntList continuing = new IntList();

    public RunAhead(GraphView state) {
        this.state = state;
    }

    /** Whether nothing outside of this process can see a decision that was just made. */
    public boolean allows(Decision decision) {
        if (!state.isSubmitted() || state.isEnded() || !state.isSealed() || held.size() > MOST_TASKS || usesLibrary()) {
            return false;
        }
        continuing.clear();
        boolean isNew = state.eventNumber() == held.size() + decision.events().size();
        if (isNew && !includeAllTasks()) {
            return false;
        }
        for (GraphEvent event : decision.events()) {
            if (!(event instanceof GraphEvent.TasksCompleted completed
                    ? mayHold(completed.completions())
                    : isNew && isOpening(event))) {
                return false;
            }
        }
        for (Instruction instruction : decision.instructions()) {
            if (!(instruction instanceof Instruction.Send send
                    ? maySend(send.message(), isNew)
                    : isNew && instruction instanceof Instruction.OpenLink)) {
                return false;
            }
        }
        return (isHolding() || !continuing.isEmpty()) && onlyPureTasksContinue();
    }

    /** The libraries' pure tasks write files under names that impure tasks have chosen, and rely on the journal to know them. */
    private boolean usesLibrary() {
        for (; !usesLibrary && operationsSeen < state.graph().operationCount(); operationsSeen++) {
            OperationSpec operation = state.graph().operationAt(operationsSeen);
            usesLibrary = operation.belongsToLibrary();
        }
        return usesLibrary;
    }

    private boolean includeAllTasks() {
        for (int task = 0; task < state.tasks().count(); task++) {
            if (!include(task)) {
                return false;
            }
        }
        return true;
    }

    /** Later dispatches are always committed, so that a task which ends its process can be blamed for that. */
    private static boolean isOpening(GraphEvent event) {
        return switch (event) {
            case GraphEvent.EpochStarted _,
                    GraphEvent.GraphPart _,
                    GraphEvent.GraphSubmitted _,
                    GraphEvent.TimelineEntered _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.TasksDispatched _ -> true;
            case GraphEvent.EventsLost _,
                    GraphEvent.GraphExtended _,
                    GraphEvent.GraphSealed _,
                    GraphEvent.RetryScheduled _,
                    GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.WorkerLost _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> false;
        };
    }

    /**
     * Returned tasks could get other numbers after a crash, a client waits for an output, and a body acts on another graph as soon as
     * its marker has completed. The readers of a pure result need no check, because they never wait for its commit.
     */
    private boolean mayHold(Completions completions) {
        if (completions.count() > MOST_TASKS) {
            return false;
        }
        for (int row = 0; row < completions.count(); row++) {
            int task = completions.tasks()[row];
            if (1000L * completions.runMicros()[row] > LIMIT.toNanos()
                    || state.grows(task)
                    || (state.tasks().has(task, TaskTable.OUTPUT)
                            && state.calls().of(task) == CallTable.NONE)
                    || Markers.isAction(state.graph().operation(task))
                    || (state.graph().options(task).impure() && !includeReadersOf(task))) {
                return false;
            }
        }
        return true;
    }

    private boolean maySend(ToWorker message, boolean isNew) {
        return switch (message) {
            case ToWorker.Answer answer ->
                answer.failure().isEmpty()
                        && answer.result() >= 0
                        && !Markers.isAction(state.graph().operation(answer.result()))
                        && include(answer.call().task());
            case ToWorker.Recorded _, ToWorker.Release _, ToWorker.RemainingWork _ -> true;
            case ToWorker.MayLeave _ -> false;
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.Dispatch _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.CloseGraph _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> isNew;
        };
    }

    /** The worker passes pure results on by itself, so the readers of a continuing task continue too. */
    private boolean onlyPureTasksContinue() {
        for (int index = 0; index < continuing.size(); index++) {
            int task = continuing.get(index);
            TaskOptions options = state.graph().options(task);
            if (options.impure()
                    || !options.limits().isEmpty()
                    || state.deaths().count(task) > 0
                    || !includeReadersOf(task)) {
                return false;
            }
        }
        return true;
    }

    private boolean includeReadersOf(int task) {
        CompiledGraph graph = state.graph();
        for (int edge = graph.firstDependent(task); edge >= 0; edge = graph.nextDependent(edge)) {
            int reader = graph.dependent(edge);
            if (state.tasks().has(reader, TaskTable.DISPATCHED) && !include(reader)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if there are too many. */
    private boolean include(int task) {
        for (int index = 0; index < continuing.size(); index++) {
            if (continuing.get(index) == task) {
                return true;
            }
        }
        continuing.add(task);
        return continuing.size() <= MOST_TASKS;
    }

    /** Keeps events that are applied to the state until the next commit. */
    public void hold(List<GraphEvent> events) {
        held.addAll(events);
    }

    public boolean isHolding() {
        return !held.isEmpty();
    }

    /** The events that the worker relies on, and whose commit is not confirmed. */
    public List<GraphEvent> held() {
        return List.copyOf(held);
    }

    /** The decision as it has to be committed, with the held events before its own. */
    public Decision withHeld(Decision decision) {
        if (held.isEmpty()) {
            return decision;
        }
        List<GraphEvent> events = new ArrayList<>(held);
        events.addAll(decision.events());
        return new Decision(events, decision.instructions());
    }

    /** The journal has confirmed what {@link #withHeld} returned. */
    public void committed() {
        held.clear();
    }
}

package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Completions;
import io.akkord.core.message.FailureTypes;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Checks what the tries of methods are told, what they expose, and what they do to other graphs. */
final class MethodRules {
    private record Try(int task, int attempt) {}

    private final Workflow tasks;
    private final JournalRules journal;
    private final NamedGraphs graphs;

    /** By call, the answer that a recorded later call rests on: the number of its result or the type of its failure. */
    private final Map<CallId, Object> answers = new HashMap<>();

    /** The answers that each try has got. */
    private final Map<Try, Map<CallId, Object>> told = new HashMap<>();

    /** By action, the marker that it was carried out under, which is its idempotency key. */
    private final Map<String, CallId> markers = new HashMap<>();

    private final Map<String, Long> exposed = new HashMap<>();
    private final Map<Try, Long> lastExposed = new HashMap<>();
    private boolean isDeployed;

    MethodRules(Workflow tasks, JournalRules journal, NamedGraphs graphs) {
        this.tasks = tasks;
        this.journal = journal;
        this.graphs = graphs;
    }

    /** From now on a replay may run other code than an earlier try. */
    void deployed() {
        isDeployed = true;
    }

    boolean isDeployed() {
        return isDeployed;
    }

    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.ValueExposed(var name, var value) -> {
                long steps = Value.number(value);
                long before = exposed.getOrDefault(name, 0L);
                require(
                        Invariant.EXPOSED_IS_LATEST,
                        isDeployed || steps >= before,
                        () -> name + " shows step " + steps + " after step " + before);
                exposed.put(name, steps);
            }
            case GraphEvent.TasksCompleted completed -> {
                Completions columns = completed.completions();
                IntStream.range(0, columns.count())
                        .forEach(row -> completed(new Try(columns.tasks()[row], columns.attempts()[row])));
            }
            case GraphEvent.TasksCalled(var call, var _) ->
                told.getOrDefault(new Try(call.task(), call.attempt()), Map.of())
                        .forEach(this::keep);
            case GraphEvent.GraphResumed _ ->
                answers.entrySet().removeIf(each -> each.getValue() instanceof String && !isCompensated(each.getKey()));
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.CallLimited _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.GraphCompleted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void completed(Try ended) {
        Long last = lastExposed.get(ended);
        String name = nameOf(ended.task());
        require(
                Invariant.EXPOSED_IS_LATEST,
                last == null || last.equals(exposed.get(name)),
                () -> name + " has ended at step " + last + " and shows step " + exposed.get(name));
    }

    /** Whether the method has run an effect after this call. */
    private boolean isCompensated(CallId call) {
        CallTable calls = tasks.vertices().calls();
        return calls.by(call.task()).filter(later -> later > calls.find(call)).anyMatch(this::hasRunEffect);
    }

    boolean hasRunEffect(int call) {
        return tasks.vertices()
                .calls()
                .tasks(call)
                .anyMatch(task -> tasks.options(task).effect() && journal.attempt(task) > 0);
    }

    private void keep(CallId call, Object outcome) {
        Object first = answers.computeIfAbsent(call, isNew -> outcome);
        require(
                Invariant.ANSWER_IS_KEPT,
                first.equals(outcome),
                () -> call + " is answered with " + first + " and with " + outcome);
    }

    /**
     * A failure may still be replaced by the cancellation of the method, until a try has gone on from it.
     *
     * @param wasTold whether this try has been told of its cancellation
     */
    void answered(TaskRow row, ToWorker.Answer answer, boolean wasTold) {
        Object outcome =
                answer.failure().<Object>map(failure -> failure.cause().type()).orElse(answer.result());
        told.computeIfAbsent(new Try(row.task(), row.attempt()), isNew -> new LinkedHashMap<>())
                .put(answer.call(), outcome);
        if (row.attempt() == journal.attempt(row.task())
                && (answer.failure().isEmpty() || answers.containsKey(answer.call()))) {
            keep(answer.call(), outcome);
        }
        require(
                Invariant.CLEAN_UP_IS_DONE,
                !wasTold
                        || answer.failure()
                                .filter(failure -> FailureTypes.isCancellation(failure.cause()))
                                .isEmpty(),
                () -> answer.call() + " is cancelled although it cleans up");
    }

    void diverges(ToSupervisor.Diverged report) {
        require(
                Invariant.ANSWER_IS_KEPT,
                isDeployed,
                () -> "a replay of task " + report.question().task() + " " + report.instead()
                        + ", although its code is the same");
    }

    /** @param isLeftOut whether the replay takes it that an earlier try has carried it out */
    void acts(Statement action, CallId marker, boolean isLeftOut, long wallMillis) {
        String name = action.form() + " " + action.path();
        if (isLeftOut) {
            require(
                    Invariant.ACTION_IS_ONCE,
                    markers.containsKey(name),
                    () -> name + " is left out, and no try has carried it out");
            return;
        }
        CallId first = markers.computeIfAbsent(name, isNew -> marker);
        require(
                Invariant.ACTION_IS_ONCE,
                first.equals(marker),
                () -> name + " is carried out under " + first + " and " + marker);
        if (action.form() == Statement.Form.SUBMIT) {
            graphs.submit(action.path(), wallMillis);
        }
    }

    /** A method exposes how many of its steps are done. */
    ToSupervisor.Exposed exposes(TaskRow row, long steps) {
        return new ToSupervisor.Exposed(
                row.task(), row.attempt(), nameOf(row.task()), new Value(steps, Long.BYTES).encode(Long.BYTES));
    }

    void returns(TaskRow row, long steps) {
        if (!isDeployed) {
            lastExposed.put(new Try(row.task(), row.attempt()), steps);
        }
    }

    private static String nameOf(int task) {
        return "task " + task;
    }
}

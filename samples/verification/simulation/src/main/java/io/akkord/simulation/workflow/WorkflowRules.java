package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.Awaited;
import io.akkord.core.await.Arrival;
import io.akkord.core.await.Given;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.workflow.Steps.Verb;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Runs the tasks of a {@link Workflow}, and checks what the outside sees of them. A wait returns what has arrived, and all else returns 0. */
public final class WorkflowRules {
    private final Workflow tasks;
    private final JournalRules journal;
    private final SimRandom dice;
    private final SignalLedger signals;
    private final MethodRules methods;
    private final ChoiceRules choices;
    private final TimeRules times = new TimeRules();
    private final Map<String, EffectToken> tokens = new HashMap<>();
    private final Map<Integer, Long> sharedResults = new HashMap<>();

    /** The waits that have taken a signal or a result, or have given up on it. */
    private final BitSet served = new BitSet();

    private int resumptions;
    private boolean hasNewFailure;
    private boolean isTerminated;

    public WorkflowRules(Workflow tasks, JournalRules journal, NamedGraphs graphs, SimRandom dice) {
        this.tasks = tasks;
        this.journal = journal;
        this.dice = dice;
        this.signals = new SignalLedger(tasks);
        this.methods = new MethodRules(tasks, journal, graphs);
        this.choices = new ChoiceRules(tasks, journal);
    }

    public SignalLedger signals() {
        return signals;
    }

    public TimeRules times() {
        return times;
    }

    /** How often the graph has been resumed after a failure. */
    public int resumptions() {
        return resumptions;
    }

    /** From now on a method may run with the new code. */
    public void deployed() {
        methods.deployed();
    }

    /** A fact is durable. */
    public void accept(GraphEvent event, long wallMillis) {
        if (event instanceof GraphEvent.ChoiceMade made) {
            choices.check(made.decision(), task -> served.get(task) || times.isDue(task, wallMillis));
        }
        int firstNew = tasks.count();
        tasks.accept(event);
        choices.accept(event, firstNew);
        methods.accept(event);
        signals.accept(event);
        times.accept(event);
        note(event);
    }

    private void note(GraphEvent event) {
        switch (event) {
            case GraphEvent.SignalTaken(var task) -> served.set(task);
            case GraphEvent.ResultTaken(var task, var _) -> served.set(task);
            case GraphEvent.SignalReturned(var task) -> served.clear(task);
            case GraphEvent.GraphResumed _ -> {
                resumptions++;
                hasNewFailure = false;
            }
            case GraphEvent.GraphCompleted(var outcome, var _, var _)
            when outcome == GraphStatus.State.FAILED ->
                require(
                        Invariant.OUTCOME_IS_RIGHT,
                        hasNewFailure,
                        () -> "the graph fails, and no task has failed since it began or was resumed");
            case GraphEvent.TimersSet _,
                    GraphEvent.SignalReceived _,
                    GraphEvent.TypedSignalReceived _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.GraphCompleted _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
        hasNewFailure |= event instanceof GraphEvent.TaskFailed;
        isTerminated |= event instanceof GraphEvent.GraphCancelled;
    }

    /** A task begins, or a method goes on; gives its result. */
    public long begin(TaskRow row, long wallMillis) {
        int task = row.task();
        if (row.waited != null) {
            ToWorker.Answer answer = Objects.requireNonNull(row.waited.answer);
            if (answer.failure().isEmpty() && !journal.isRecorded(answer.result())) {
                signals.givenAhead(answer.result());
            } else if (answer.failure().isEmpty()) {
                signals.delivered(answer.result());
            }
            ((SimMethod) row.waited.body).answered(answer, wallMillis);
        } else if (row.options().effect()) {
            String step = tasks.operation(task).methodName();
            EffectToken first = tokens.computeIfAbsent(step, isNew -> row.effectToken());
            require(
                    Invariant.ONE_TOKEN,
                    first.equals(row.effectToken()),
                    () -> step + " runs under the tokens " + first + " and " + row.effectToken());
            Arrays.stream(row.inputs()).forEach(signals::delivered);
        }
        return tasks.is(task, OperationSpec.Kind.AWAIT) ? arrival(row, wallMillis) : 0;
    }

    private long arrival(TaskRow row, long wallMillis) {
        int task = row.task();
        Given given =
                Arrival.in(LiteralBlock.decode(row.literals())).orElseThrow().given();
        if (!given.hasValue()) {
            require(
                    Invariant.TIME_IS_KEPT,
                    times.isDue(task, wallMillis),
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

    /**
     * What has begun comes to its end, or to its next wait.
     *
     * @param upgraded whether it runs with the new code
     */
    public Ending end(TaskRow row, boolean upgraded, Consumer<ToSupervisor> tell) {
        if (tasks.does(row.task(), Verb.METHOD)) {
            return (row.waited == null
                            ? new SimMethod(tasks, row, upgraded, methods, dice)
                            : (SimMethod) row.waited.body)
                    .proceed(tell);
        }
        return tasks.thrownBy(row.task(), resumptions > 0)
                .map(type -> Ending.failing(Failure.of(type.getName(), "task " + row.task()), true))
                .orElse(Ending.RETURNS);
    }

    /** All facts of a decision are durable. */
    public void checkDecided(GraphView state) {
        if (!state.isEnded()) {
            choices.checkDecided(state);
        }
    }

    /**
     * The graph has ended for good.
     *
     * @param mayBeTerminated whether a client asks for its end without clean-up
     */
    public void checkEnd(GraphView state, boolean mayBeTerminated) {
        if ((isTerminated && mayBeTerminated)
                || (state.outcome() == GraphStatus.State.FAILED
                        && state.options().failFast())) {
            return;
        }
        // A replay that has stopped cannot clean up when its graph is cancelled.
        boolean mayHaveStopped = methods.isDeployed() && state.outcome() == GraphStatus.State.CANCELLED;
        choices.checkEnd(
                state, task -> !mayHaveStopped && state.calls().by(task).anyMatch(methods::hasRunEffect));
        List<OptionalInt> outputs = tasks.segments().getFirst().outputNames().stream()
                .map(this::valueOf)
                .toList();
        boolean hasAll = outputs.stream().allMatch(OptionalInt::isPresent);
        if (state.outcome() == GraphStatus.State.COMPLETED) {
            require(Invariant.OUTCOME_IS_RIGHT, hasAll, () -> "the graph has completed with the outputs " + outputs);
            outputs.forEach(output -> signals.delivered(output.orElseThrow()));
            state.lateTasks().cleanUps().forEach(signals::delivered);
            signals.checkEnd(state);
        } else if (state.outcome() == GraphStatus.State.FAILED) {

            require(
                    Invariant.OUTCOME_IS_RIGHT,
                    !hasAll || state.lateTasks().cleanUps().anyMatch(choices::hasFailed),
                    () -> "the graph has failed with all of its outputs, and no clean-up has failed");
        }
    }

    private OptionalInt valueOf(String output) {
        return tasks.vertices().find(output) instanceof NamedTask.Known known && journal.isRecorded(known.task())
                ? OptionalInt.of(known.task())
                : OptionalInt.empty();
    }
}

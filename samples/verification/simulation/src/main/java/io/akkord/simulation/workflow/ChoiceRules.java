package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.JournalRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Checks the choices and the clean-ups in a journal. */
final class ChoiceRules {
    private final Workflow tasks;
    private final JournalRules journal;

    /** The beginnings of the paths of the parts whose clean-ups have begun. */
    private final List<String> cleanedUp = new ArrayList<>();

    /** Whether the graph has been resumed, which runs a clean-up again that has failed, also after the one around it. */
    private boolean wasResumed;

    /** The vertices of the calls that a replay has left out. They are not cleaned up if they have had no effect, or while a retry may ask for them. */
    private final Set<Integer> suspended = new HashSet<>();

    private boolean isSuspending;

    /** Effects whose last try has failed or was recalled by a pause, and whose next one has not been dispatched. */
    private final BitSet betweenTries = new BitSet();

    ChoiceRules(Workflow tasks, JournalRules journal) {
        this.tasks = tasks;
        this.journal = journal;
    }

    /** A choice is about to be added to the graph. A wait that is over wins a race before it has run. */
    void check(Decided decision, IntPredicate isOver) {
        int[] inputs = tasks.vertices().inputs(decision.vertex()).toArray();
        boolean isRace = !tasks.vertices()
                .lateTasks()
                .choice(decision.vertex())
                .orElseThrow()
                .grows();
        if (decision.input() >= 0) {
            int input = inputs[decision.input()];
            require(
                    Invariant.CHOICE_IS_RIGHT,
                    hasValue(input) || (isRace && input >= 0 && isOver.test(input)),
                    () -> "choice " + decision.vertex() + " takes " + input + ", which has not ended");
        } else if (decision.input() == Decided.FAILED) {
            require(
                    Invariant.CHOICE_IS_RIGHT,
                    hasFailed(inputs[0]),
                    () -> "choice " + decision.vertex() + " recovers, and nothing has failed");
        }
    }

    private boolean hasValue(int vertex) {
        return vertex >= 0 && journal.isRecorded(vertex) && !tasks.vertices().grows(vertex);
    }

    /** Whether a vertex has failed, or lacks a value because of a failure. */
    boolean hasFailed(int vertex) {
        return (vertex >= 0 && journal.hasFailed(vertex))
                || (!hasValue(vertex) && tasks.vertices().inputs(vertex).anyMatch(this::hasFailed));
    }

    /** @param firstNew the first task that the fact has added to the graph, if it has added any */
    void accept(GraphEvent event, int firstNew) {
        switch (event) {
            case GraphEvent.ChoiceMade(var decision)
            when decision.input() == Decided.CANCELLED -> cleanUpBegins(tasks.path(firstNew) + Parts.GUARDED);
            case GraphEvent.TasksDispatched dispatched ->
                Arrays.stream(dispatched.tasks()).forEach(this::dispatched);
            case GraphEvent.TaskCancelled(var task, var skipped)
            when isSuspending -> {
                suspended.add(task);
                Arrays.stream(skipped).forEach(suspended::add);
            }
            case GraphEvent.RetryScheduled retry -> betweenTries.set(retry.task());
            case GraphEvent.TasksRetracted retracted
            when journal.isPaused() -> Arrays.stream(retracted.tasks()).forEach(betweenTries::set);
            case GraphEvent.EffectsRecalled recalled ->
                Arrays.stream(recalled.tasks()).forEach(betweenTries::set);
            case GraphEvent.TasksRevived revived ->
                Arrays.stream(revived.tasks()).forEach(suspended::remove);
            case GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.TaskCancelled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ChoiceMade _,
                    GraphEvent.TasksSkipped _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
        wasResumed |= event instanceof GraphEvent.GraphResumed;
        isSuspending = event instanceof GraphEvent.CallSuspended mark && mark.suspended();
    }

    private void cleanUpBegins(String part) {
        cleanedUp.add(part);
        for (int task = 0; task < tasks.count(); task++) {
            int effect = task;
            require(
                    Invariant.CLEAN_UP_IS_LAST,
                    !isEffectOf(task, part)
                            || journal.attempt(task) == 0
                            || betweenTries.get(task)
                            || journal.isRecorded(task)
                            || journal.hasFailed(task),
                    () -> "the clean-up of " + part + " begins while its effect " + effect + " is under way");
        }
    }

    private void dispatched(int task) {
        betweenTries.clear(task);
        for (String part : cleanedUp) {
            require(
                    Invariant.CLEAN_UP_IS_LAST,
                    !isEffectOf(task, part)
                            || (wasResumed && tasks.path(task).indexOf(Parts.CLEAN_UP, part.length()) >= 0),
                    () -> "effect " + task + " is dispatched after the clean-up of " + part);
        }
    }

    private boolean isEffectOf(int task, String part) {
        return tasks.options(task).effect() && tasks.path(task).startsWith(part);
    }

    /** After a decision no open choice has an input with a value. */
    void checkDecided(GraphView state) {
        for (int vertex : state.lateTasks().all()) {
            require(
                    Invariant.CHOICE_IS_RIGHT,
                    state.lateTasks().choice(vertex).isEmpty()
                            || state.halt(vertex) != 0
                            || state.inputs(vertex).noneMatch(this::hasValue),
                    () -> "choice " + vertex + " is still open, although one of its inputs has a value");
        }
    }

    /**
     * The graph has ended after all that it had to clean up.
     *
     * @param mustBeTold whether a task is a method that learns of its cancellation
     */
    void checkEnd(GraphView state, IntPredicate mustBeTold) {
        boolean mayResume = state.outcome() == GraphStatus.State.FAILED;
        for (int vertex : state.lateTasks().all()) {
            boolean isOpenGuard = state.lateTasks().choice(vertex).equals(Optional.of(OperationSpec.Kind.ON_CANCEL));
            require(
                    Invariant.CLEAN_UP_IS_DONE,
                    !isOpenGuard || hasFailed(vertex) || suspended.contains(vertex),
                    () -> "the cancelled part " + vertex + " has not been cleaned up");
        }
        state.lateTasks()
                .cleanUps()
                .forEach(cleanUp -> require(
                        Invariant.CLEAN_UP_IS_DONE,
                        hasValue(cleanUp) || hasFailed(cleanUp),
                        () -> "the clean-up " + cleanUp + " has not ended"));
        IntStream.range(0, tasks.count())
                .filter(mustBeTold)
                .forEach(task -> require(
                        Invariant.CLEAN_UP_IS_DONE,
                        journal.isRecorded(task)
                                || journal.hasFailed(task)
                                || state.cleanUps().isInterrupted(task)
                                || (mayResume && suspended.contains(task)),
                        () -> "method " + task + " has had an effect, and was stopped without being told"));
    }
}

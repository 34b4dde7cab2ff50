package io.akkord.execution.sweep;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphStatus;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.inline.ClusterListener;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks in one run that recorded outcomes never change, and that no effect gets two tokens. */
final class Promises {
    /** An effect without its token. Effects with the same operation and literals are counted together. */
    private record Effect(String graph, String name, int arguments) {}

    /** What the journal has of one graph. */
    private static final class Recorded {
        final Map<Integer, Integer> impureResults = new HashMap<>();
        GraphStatus.@Nullable State outcome;
    }

    private final Consumer<String> broken;
    private final Map<String, Recorded> graphs = new HashMap<>();
    private final Map<Effect, Set<EffectToken>> tokens = new LinkedHashMap<>();

    /** The failures, timeouts and timers, after each of which a program may repeat an effect on purpose. */
    private int reasonsToRepeat;

    Promises(Consumer<String> broken) {
        this.broken = broken;
    }

    void begins(ClusterListener.Attempt attempt, String name) {
        TaskRow row = attempt.row();
        if (!row.isGone() && recorded(row.graphId()).impureResults.containsKey(row.task())) {
            broken.accept(name + " ran again after its result had been recorded");
        }
        if (row.options().effect() && !attempt.operation().belongsToLibrary()) {
            int arguments = 31 * Arrays.hashCode(row.literals())
                    + Arrays.hashCode(attempt.operation().captured());
            tokens.computeIfAbsent(new Effect(row.graphId(), name, arguments), effect -> new LinkedHashSet<>())
                    .add(row.effectToken());
        }
    }

    /** A retry or a handler would hide the error from the program. */
    void assertionFailed(String task, Throwable error) {
        broken.accept("an assertion in " + task + " has failed: " + error.getMessage());
    }

    private Recorded recorded(String graph) {
        return graphs.computeIfAbsent(graph, any -> new Recorded());
    }

    void committed(ClusterListener.Commit commit) {
        for (GraphEvent event : commit.events()) {
            if (event instanceof GraphEvent.GraphSubmitted
                    && graphs.remove(commit.graph().value()) != null) {
                // The graph has a further run, or the program has deleted it and uses its name again.
                reasonsToRepeat++;
            }
            switch (event) {
                case GraphEvent.TaskFailed _,
                        GraphEvent.TaskCancelled _,
                        GraphEvent.TimersSet _,
                        GraphEvent.SignalTaken _ -> reasonsToRepeat++;
                case GraphEvent.RetryScheduled _,
                        GraphEvent.TasksDispatched _,
                        GraphEvent.TasksCompleted _,
                        GraphEvent.TasksRetracted _,
                        GraphEvent.EffectsRecalled _,
                        GraphEvent.TasksRevived _,
                        GraphEvent.RetriesExpedited _,
                        GraphEvent.SignalReceived _,
                        GraphEvent.TypedSignalReceived _,
                        GraphEvent.SignalReturned _,
                        GraphEvent.ResultTaken _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfCall _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfEnd _,
                        GraphEvent.OfSchedule _,
                        GraphEvent.OfHistory _ -> {}
            }
            check(commit, event);
        }
    }

    private void check(ClusterListener.Commit commit, GraphEvent event) {
        String graph = commit.graph().value();
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> check(commit, completions);
            case GraphEvent.ResultsRecomputed(var _, var completions) -> check(commit, completions);
            case GraphEvent.TaskFailed failed
            when recorded(graph).impureResults.containsKey(failed.task()) ->
                broken.accept("the recorded success of " + Wording.task(commit.state(), failed.task())
                        + " became a failure: " + failed.failure().message());
            case GraphEvent.GraphResumed _ -> recorded(graph).outcome = null;
            case GraphEvent.GraphCompleted(var outcome, var _, var _) -> {
                GraphStatus.State before = recorded(graph).outcome;
                if (before != null && before != outcome) {
                    broken.accept("graph " + graph + " ended as " + before + " and then as " + outcome);
                }
                recorded(graph).outcome = outcome;
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void check(ClusterListener.Commit commit, Completions completions) {
        for (int row = 0; row < completions.count(); row++) {
            int task = completions.tasks()[row];
            if (commit.state().graph().options(task).impure()) {
                Integer before = recorded(commit.graph().value())
                        .impureResults
                        .put(task, completions.digests()[row]);
                if (before != null && before != completions.digests()[row]) {
                    broken.accept("the recorded result of " + Wording.task(commit.state(), task) + " has changed");
                }
            }
        }
    }

    /** A program may ask for equal effects several times, so the undisturbed run says how many tokens each may have. */
    void compareTokens(Promises undisturbed) {
        if (reasonsToRepeat > undisturbed.reasonsToRepeat) {
            return;
        }
        tokens.forEach((effect, used) -> {
            int expected = undisturbed.tokens.getOrDefault(effect, used).size();
            if (used.size() > expected) {
                broken.accept(
                        effect.name() + " ran with " + used.size() + " tokens instead of " + expected + ": " + used);
            }
        });
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallHeader.Place;
import io.akkord.core.graph.growth.CallHeader.Role;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.replay.StartedSteps;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Stops the steps of a saga that is to be undone, and tells its body which of them had started once none is under way. */
final class SagaSteps {

    private final GraphView state;
    private final Recorder recorder;
    private final FutureChanges futures;
    private final CallOutcomes outcomes;
    private final Quiescence quiescence;
    private final TreeSet<Integer> settling = new TreeSet<>();

    SagaSteps(GraphView state, Recorder recorder, FutureChanges futures, CallOutcomes outcomes) {
        this.state = state;
        this.recorder = recorder;
        this.futures = futures;
        this.outcomes = outcomes;
        this.quiescence = new Quiescence(state);
        state.calls().with(Role.SETTLE).forEach(settling::add);
    }

    /** Takes a call that was just recorded. */
    void called(int call) {
        if (state.calls().is(call, Role.SETTLE)) {
            settling.add(call);
            for (Place step : state.calls().header(call).subjects()) {
                int ofStep = state.calls().find(step.call());
                outcomes.giveUp(ofStep);
                futures.cancelForGood(state.calledTasks().vertex(step));
            }
        }
    }

    void advance() {
        if (!settling.isEmpty()) {
            settling.removeIf(this::settles);
        }
    }

    private boolean settles(int call) {
        int choice = state.answerOf(call);
        if (state.lateTasks().choice(choice).isEmpty()) {
            return true;
        }
        List<Place> steps = state.calls().header(call).subjects();
        IntStream vertices = steps.stream()
                .flatMapToInt(step -> IntStream.of(
                        state.calledTasks().vertex(step),
                        state.answerOf(state.calls().find(step.call()))));
        if (state.halt(choice) != 0 || !quiescence.isQuiet(call, vertices)) {
            return false;
        }
        Map<CallId, Integer> started = new LinkedHashMap<>();
        for (Place step : steps) {
            int task = state.calledTasks().vertex(step);
            if (task >= 0 && state.mayHaveBegun(task)) {
                started.put(step.call(), task);
            }
        }
        recorder.record(new GraphEvent.ChoiceMade(Decided.giving(choice, StartedSteps.encode(started))));
        return true;
    }

    /** The steps that a saga waits for, and then the undos that have failed and are tried again. */
    IntStream blockingEffects() {
        return IntStream.concat(
                quiescence.blockingEffects(),
                state.retries().byTask().keySet().stream()
                        .mapToInt(Integer::intValue)
                        .filter(task -> !state.tasks().isFinal(task)
                                && state.calls().is(state.calls().of(task), Role.UNDO)));
    }
}

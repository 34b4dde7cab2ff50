package io.akkord.execution.call;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkflowSession;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallHeader.Place;
import io.akkord.core.graph.growth.CallHeader.Role;
import io.akkord.core.replay.Markers;
import io.akkord.core.replay.StartedSteps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** The calls by which one run of a body carries out its sagas. */
record SagaCalls(Caller caller, OwnGraph graph, Supplier<Session> outer) {

    private static final String RESULT = "result";

    /** @param action the task whose token identifies the step */
    private record Step<T>(SubmissionHandle<T> handle, Place action) implements WorkflowSession.Step<T> {

        @Override
        public boolean isAwaited() {
            return handle.isAwaited();
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the task says what it returns, which may be null
    <T> WorkflowSession.Step<T> start(Task<T> step, Task<?> action) {
        caller.requireRunning();
        CallNaming.Named named = caller.submit(step, Role.STEP);
        return new Step<>(
                new SubmissionHandle<>(
                        caller, outer, named.call(), List.of(RESULT), outputs -> (T) outputs.get(RESULT)),
                Objects.requireNonNull(named.places().get(action)));
    }

    List<WorkflowSession.Started> settle(List<WorkflowSession.Step<?>> steps) {
        List<Place> actions =
                steps.stream().map(step -> ((Step<?>) step).action()).toList();
        Call call = marker("undo", actions, Role.SETTLE, Role.SHIELDED);
        Map<CallId, Integer> started = StartedSteps.decode(call.id().task(), caller.answer(call, null));
        Set<Integer> seen = new HashSet<>();
        List<WorkflowSession.Started> undone = new ArrayList<>();
        for (WorkflowSession.Step<?> step : steps) {
            Integer task = started.get(((Step<?>) step).action().call());
            // Steps that share one Task object have happened once.
            if (task != null && seen.add(task)) {
                undone.add(0, new WorkflowSession.Started(step, graph.token(task)));
            }
        }
        return undone;
    }

    void undo(Task<?> undo) {
        caller.answer(caller.name(undo, false, Role.UNDO, Role.SHIELDED).call(), null);
    }

    void commit() {
        caller.answer(marker("commit", List.of(), Role.COMMIT), null);
    }

    private Call marker(String verb, List<Place> subjects, Role... roles) {
        caller.requireRunning();
        CallTasks tasks =
                CallTasks.of(Markers.action(caller.naming().compile("", Task.literal(true)), verb, "of a saga"));
        return caller.replay().orElseThrow().match(tasks).orElseGet(() -> caller.addMarker(tasks, subjects, roles));
    }
}

package io.akkord.core.supervisor.calls;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.LateTasks;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.replay.CallText;
import io.akkord.core.supervisor.decision.Instruction;
import io.akkord.core.supervisor.decision.RecordedProgress;
import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.decision.WorkerSession;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.core.supervisor.workers.TaskReports;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Stops a replay that would leave out a binding call, before anything new runs. The task then has no attempt. It gets another when
 * an operator has decided, or when a worker starts, which may have the former code again. That it has stopped is not recorded:
 * the next life of the supervisor finds it out by another replay.
 */
public final class Divergences {

    /**
     * @param expected the call that an earlier try made where the replay has diverged
     * @param binding the first binding call that is left out
     * @param shape as in {@link ToSupervisor.Diverged}
     */
    private record Stop(int expected, int binding, long shape, String text) {}

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final CallOutcomes outcomes;
    private final CallEffects effects;
    private final TreeMap<Integer, Stop> stopped = new TreeMap<>();

    /** By task, the shape of the one call that an operator has let go ahead. */
    private final Map<Integer, Long> permitted = new HashMap<>();

    private Set<String> workers = Set.of();

    Divergences(GraphView state, Recorder recorder, TaskReports reports, CallOutcomes outcomes) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.outcomes = outcomes;
        this.effects = RecordedProgress.effects(state);
    }

    void reported(WorkerSession session, ToSupervisor.Diverged report) {
        int task = report.question().task();
        int[] skipped = report.skipped().stream()
                .mapToInt(state.calls()::find)
                .filter(call -> call != CallTable.NONE)
                .toArray();
        OptionalInt binding = Arrays.stream(skipped).filter(this::isBinding).findFirst();
        boolean isPermitted = permitted.remove(task, report.shape());
        if (binding.isEmpty() || isPermitted) {
            Arrays.stream(skipped).filter(call -> !isBinding(call)).forEach(outcomes::suspend);
            outcomes.send(session, ToWorker.Answer.of(report.question(), CallFailure.CANCELLED));
            return;
        }
        String text = "the replay of task " + state.graph().key(task) + " has diverged: "
                + CallText.divergence(state.calls(), report.instead(), skipped[0], binding.getAsInt());
        Failure failure = Failure.of(
                GraphRejectedException.class.getName(),
                text
                        + ". Take times and random numbers from Session.current(), and read other external data in separate tasks");
        if (reports.failsWithoutOtherCode(
                session.worker, new ToSupervisor.Failed(task, report.attempt(), 1, failure))) {
            return;
        }
        stopped.put(task, new Stop(skipped[0], binding.getAsInt(), report.shape(), text));
        reports.stop(task, session.worker);
        recorder.instruct(new Instruction.Warn(text));
    }

    /** A cancellation is due at the call that was open. Thrown by another one, it might miss the {@code try} that cleans up. */
    private boolean isBinding(int call) {
        int task = state.calls().id(call).task();
        boolean isToThrow = state.cleanUps().isUntold(task) && state.calls().lastBy(task) == call;
        return !state.marks().isAbandoned(call) && (isToThrow || effects.isBinding(call) || hasCleanUp(call));
    }

    /** The tasks of a clean-up belong to the graph, but they are effects of the call that was cancelled. */
    private boolean hasCleanUp(int call) {
        LateTasks late = state.lateTasks();
        return Arrays.stream(late.all())
                .anyMatch(vertex -> late.call(vertex) == call
                        && (late.cleanUpOf(vertex).isPresent()
                                || state.cleanUps().due().contains(vertex)));
    }

    public boolean isStopped(int task) {
        return !stopped.isEmpty() && stopped.containsKey(task);
    }

    /** Takes the present list of registered workers. */
    public void registered(List<WorkerInfo> present) {
        Set<String> ids = present.stream().map(WorkerInfo::workerId).collect(Collectors.toUnmodifiableSet());
        if (!workers.containsAll(ids)) {
            stopped.clear();
        }
        workers = ids;
    }

    private Optional<Map.Entry<Integer, Stop>> first() {
        return stopped.entrySet().stream()
                .filter(each -> state.tasks().has(each.getKey(), TaskTable.QUEUED))
                .findFirst();
    }

    /** What the graph's status says; empty if no replay has stopped. */
    public Optional<String> message() {
        return first().map(Map.Entry::getValue)
                .map(stop -> stop.text()
                        + ". Nothing new has run. Start a worker with the previous code, cancel the graph"
                        + (state.cleanUps().cancellation().isPresent() ? " with --force" : "")
                        + ", or decide with: akkord resume GRAPH "
                        + (stop.shape() == 0 ? "--abandon-call" : "--same-call, or --abandon-call"));
    }

    /** Takes an operator's decision about the replay that the {@link #message} names; gives the refusal, if there is one. */
    public Optional<String> resolve(GraphHandle.Resolution resolution, String by, long wallMillis) {
        Map.Entry<Integer, Stop> first = state.isEnded() ? null : first().orElse(null);
        if (first == null) {
            return Optional.of("no replay of this graph has stopped, so there is nothing to resolve");
        }
        int task = first.getKey();
        Stop stop = first.getValue();
        if (resolution == GraphHandle.Resolution.ABANDON_CALL) {
            recorder.record(new GraphEvent.CallAbandoned(stop.binding(), by, wallMillis));
            permitted.put(task, stop.shape());
        } else if (stop.shape() == 0) {
            return Optional.of(
                    "the replay ends and makes no call that could be the same; abandon the call, or cancel the graph");
        } else {
            recorder.record(new GraphEvent.CallEquated(stop.expected(), stop.shape(), by, wallMillis));
        }
        stopped.remove(task);
        return Optional.empty();
    }
}

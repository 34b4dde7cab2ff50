package io.akkord.core.supervisor;

import io.akkord.api.GraphHandle.Resolution;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.replay.CallText;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
     * @param remedies the decisions that an operator may make
     */
    private record Stop(int expected, int binding, long shape, String text, List<Resolution> remedies) {}

    private final GraphView state;
    private final Recorder recorder;
    private final TaskReports reports;
    private final CallOutcomes outcomes;
    private final BindingCalls binding;
    private final TreeMap<Integer, Stop> stopped = new TreeMap<>();

    /** By task, the shape of the one call that an operator has let go ahead. */
    private final Map<Integer, Long> permitted = new HashMap<>();

    private Set<String> workers = Set.of();

    Divergences(GraphView state, Recorder recorder, TaskReports reports, CallOutcomes outcomes) {
        this.state = state;
        this.recorder = recorder;
        this.reports = reports;
        this.outcomes = outcomes;
        this.binding = new BindingCalls(state, RecordedProgress.effects(state));
    }

    void reported(WorkerSession session, ToSupervisor.Diverged report) {
        int task = report.question().task();
        int[] named = report.skipped().stream()
                .mapToInt(state.calls()::find)
                .filter(call -> call != CallTable.NONE)
                .toArray();
        boolean skips = report.how().skips();
        Optional<Stop> stop = skips ? ofSkipped(report, named) : ofOrder(report, named);
        boolean isPermitted = permitted.remove(task, report.shape());
        if (stop.isPresent() && !isPermitted) {
            stop(session, report, stop.get());
            return;
        }
        Arrays.stream(named).filter(call -> skips && !binding.isBinding(call)).forEach(outcomes::suspend);
        outcomes.send(session, ToWorker.Answer.of(report.question(), CallFailure.CANCELLED));
    }

    private Optional<Stop> ofSkipped(ToSupervisor.Diverged report, int[] skipped) {
        Optional<Integer> withEffect =
                Arrays.stream(skipped).filter(binding::isBinding).boxed().findFirst();
        List<Resolution> remedies = new ArrayList<>(report.shape() == 0 ? List.of() : List.of(Resolution.SAME_CALL));
        if (Arrays.stream(skipped).noneMatch(call -> state.calls().is(call, CallHeader.Role.SETTLE))) {
            remedies.add(Resolution.ABANDON_CALL);
        }
        String reason = withEffect.isPresent() ? "which may have had an effect" : "at which the workflow was waiting";
        return withEffect
                .or(() -> Arrays.stream(skipped)
                        .filter(call -> binding.isBrokenWithout(call, report.how()))
                        .boxed()
                        .findFirst())
                .map(call -> new Stop(
                        skipped[0],
                        call,
                        report.shape(),
                        CallText.divergence(state.calls(), report.instead(), skipped[0], call, reason),
                        remedies));
    }

    private Optional<Stop> ofOrder(ToSupervisor.Diverged report, int[] named) {
        Deviation how = report.how();
        List<Resolution> remedies = how == Deviation.SHIFTS
                ? List.of(Resolution.SAME_CALL)
                : List.of(Resolution.SAME_CALL, Resolution.ABANDON_CALL);
        return Arrays.stream(named)
                .filter(call -> how == Deviation.SHIFTS || !state.marks().isAbandoned(call))
                .filter(call -> binding.dependsOnOrder(report.question().task()))
                .mapToObj(call -> new Stop(call, call, report.shape(), "it " + report.instead(), remedies))
                .findFirst();
    }

    private void stop(WorkerSession session, ToSupervisor.Diverged report, Stop stop) {
        int task = report.question().task();
        Failure failure = Failure.of(
                GraphRejectedException.class.getName(),
                describe(task, stop)
                        + ". Take times and random numbers from Session.current(), and read other external data in separate tasks");
        if (!reports.failsWithoutOtherCode(
                session.worker, new ToSupervisor.Failed(task, report.attempt(), 1, failure))) {
            stopped.put(task, stop);
            reports.stop(task, session.worker);
            recorder.instruct(new Instruction.Warn(describe(task, stop)));
        }
    }

    private String describe(int task, Stop stop) {
        return "the replay of task " + state.graph().key(task) + " has diverged: " + stop.text();
    }

    void forget(int task) {
        stopped.remove(task);
        permitted.remove(task);
    }

    public boolean isStopped(int task) {
        return !stopped.isEmpty() && stopped.containsKey(task);
    }

    /** Takes the present list of registered workers. */
    public void registered(List<WorkerInfo> present) {
        Set<String> ids = new HashSet<>();
        for (WorkerInfo worker : present) {
            ids.add(worker.workerId());
        }
        if (!workers.containsAll(ids)) {
            stopped.clear();
        }
        workers = ids;
    }

    private Optional<Map.Entry<Integer, Stop>> first() {
        if (stopped.isEmpty()) {
            return Optional.empty();
        }
        return stopped.entrySet().stream()
                .filter(each -> state.tasks().has(each.getKey(), TaskTable.QUEUED))
                .findFirst();
    }

    /** What the graph's status says; empty if no replay has stopped. */
    public Optional<String> message() {
        return first().map(first -> describe(first.getKey(), first.getValue())
                + ". Nothing new has run. Start a worker with the previous code, "
                + (first.getValue().remedies().isEmpty() ? "or " : "")
                + "cancel the graph"
                + (state.cleanUps().cancellation().isPresent() ? " with --force" : "")
                + decisions(first.getValue()));
    }

    private static String decisions(Stop stop) {
        return stop.remedies().isEmpty()
                ? ""
                : stop.remedies().stream()
                        .map(remedy -> remedy == Resolution.SAME_CALL ? "--same-call" : "--abandon-call")
                        .collect(Collectors.joining(", or ", ", or decide with: akkord resume GRAPH ", ""));
    }

    /** Takes an operator's decision about the replay that the {@link #message} names; gives the refusal, if there is one. */
    public Optional<String> resolve(Resolution resolution, String by, long wallMillis) {
        Map.Entry<Integer, Stop> first = state.isEnded() ? null : first().orElse(null);
        if (first == null) {
            return Optional.of("no replay of this graph has stopped, so there is nothing to resolve");
        }
        int task = first.getKey();
        Stop stop = first.getValue();
        if (!stop.remedies().contains(resolution)) {
            return Optional.of(
                    resolution == Resolution.SAME_CALL
                            ? "the replay ends and makes no call that could be the same; abandon the call, or cancel the graph"
                            : "the call cannot be abandoned, because the replay repeats it or because a saga has undone its steps there; see the graph's status");
        }
        if (resolution == Resolution.ABANDON_CALL) {
            recorder.record(new GraphEvent.CallAbandoned(stop.binding(), by, wallMillis));
            permitted.put(task, stop.shape());
        } else {
            recorder.record(new GraphEvent.CallEquated(stop.expected(), stop.shape(), by, wallMillis));
        }
        stopped.remove(task);
        return Optional.empty();
    }
}

package io.akkord.execution.sweep;

import io.akkord.api.internal.RescheduleException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.RunEnd;
import io.akkord.execution.inline.ClusterListener;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.Fiber;
import io.akkord.execution.loop.LoopProcess;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns what the cluster does into the points of a run, and has each disturbance carried out at its point. */
final class PointCounter implements ClusterListener {
    /** The attempt in one fiber. */
    private static final class Running {
        final Attempt attempt;
        final String name;
        final int earlierCalls;
        int calls;

        Running(Attempt attempt, String name, int earlierCalls) {
            this.attempt = attempt;
            this.name = name;
            this.earlierCalls = earlierCalls;
        }
    }

    private record TaskId(String graph, int task) {}

    private final InlineCluster cluster;
    private final Disturber disturber;
    private final Promises promises;
    private final Story story;
    private final Runnable onProgress;
    private final Deque<SweepCase.Injection> injections;
    private final List<Point> points = new ArrayList<>();
    private final Map<String, GraphView> states = new HashMap<>();
    private final Map<Fiber, Running> fibers = new HashMap<>();
    private final Map<TaskId, Integer> callsMade = new HashMap<>();
    private final Map<TaskId, Integer> callsRecorded = new HashMap<>();
    private String lastWorker;
    private int timeSkips;

    PointCounter(
            InlineCluster cluster,
            SweepCase which,
            Disturber disturber,
            Promises promises,
            Story story,
            Runnable onProgress) {
        this.cluster = cluster;
        this.disturber = disturber;
        this.promises = promises;
        this.story = story;
        this.onProgress = onProgress;
        this.injections = new ArrayDeque<>(which.injections());
        this.lastWorker = cluster.workerNames().getFirst();
    }

    List<Point> points() {
        return points;
    }

    /** Counts the jumps of the clock too, because a loop that only sleeps has no points. */
    int length() {
        return points.size() + timeSkips;
    }

    @Override
    public void timeSkipped() {
        timeSkips++;
        onProgress.run();
    }

    void stopDisturbing() {
        injections.clear();
    }

    /** If a program is not deterministic, the planned point may not fit, and the next one that does is taken. */
    private void reach(Point point) {
        points.add(point);
        lastWorker = cluster.workerNames().contains(point.node()) ? point.node() : lastWorker;
        SweepCase.Injection next = injections.peek();
        if (next != null && next.point() <= points.size() && point.admits(next.disturbance())) {
            disturber.apply(injections.remove().disturbance(), point, lastWorker);
        }
        onProgress.run();
    }

    private Optional<Running> running() {
        return cluster.loop().currentFiber().map(fibers::get);
    }

    @Override
    public void begins(Attempt attempt) {
        TaskRow row = attempt.row();
        if (Wording.runsCode(attempt.operation())) {
            GraphView state = Objects.requireNonNull(states.get(row.graphId()));
            String name = row.task() < state.tasks().count()
                    ? Wording.task(state, row.task())
                    : attempt.operation().displayName();
            fibers.put(
                    cluster.loop().currentFiber().orElseThrow(),
                    new Running(attempt, name, callsRecorded.getOrDefault(new TaskId(row.graphId(), row.task()), 0)));
            promises.begins(attempt, name);
            story.add(name + " begins on " + attempt.worker().name()
                    + (row.options().effect() ? " with the token " + row.effectToken() : ""));
            reach(new Point("while " + name + " ran", attempt.worker().name(), row.graphId(), "", false));
        }
    }

    @Override
    public void ends(Attempt attempt, @Nullable Throwable failure) {
        running().ifPresent(task -> {
            if (failure instanceof AssertionError) {
                promises.assertionFailed(task.name, failure);
            }
            story.add(task.name
                    + (failure == null
                            ? " returns"
                            : failure instanceof RescheduleException
                                    ? " finds nothing to do"
                                    : failure instanceof RunEnd
                                            ? " continues as a new run"
                                            : " throws " + Wording.failure(failure)));
            reach(new Point(
                    "after " + task.name + " had run, before that was recorded",
                    attempt.worker().name(),
                    attempt.row().graphId(),
                    "",
                    false));
        });
    }

    @Override
    public void beforeCall() {
        running().filter(task -> !task.attempt.operation().belongsToLibrary()).ifPresent(task -> {
            if (++task.calls == task.earlierCalls && disturber.isCodeBroken()) {
                throw new NoClassDefFoundError("a class that the broken release lacks");
            }
            callsMade.put(
                    new TaskId(task.attempt.row().graphId(), task.attempt.row().task()), task.calls);
        });
    }

    @Override
    public void before(LoopProcess process, String resource, String action, boolean isWrite) throws IOException {
        disturber.requireAvailable(resource, process.name());
        Optional<Running> task = running();
        reach(new Point(
                "when " + task.map(own -> own.name).orElse(process.name()) + " was " + action,
                process.name(),
                task.map(own -> own.attempt.row().graphId()).orElse(""),
                resource,
                isWrite));
        disturber.requireAvailable(resource, process.name());
    }

    @Override
    public void afterWrite(LoopProcess process, String resource, String action) throws IOException {
        disturber.requireAnswer(resource, process.name());
    }

    @Override
    public void beforeCommit(Commit commit) throws IOException {
        states.put(commit.graph().value(), commit.state());
        if (!commit.graph().isTransient()) {
            String node = commit.coordinator().name();
            disturber.requireAvailable(InlineCluster.JOURNAL, node);
            reach(new Point(
                    "when " + Wording.commit(commit) + " was being recorded",
                    node,
                    commit.graph().value(),
                    InlineCluster.JOURNAL,
                    true));
            disturber.requireAvailable(InlineCluster.JOURNAL, node);
        }
    }

    @Override
    public void afterCommit(Commit commit) throws IOException {
        promises.committed(commit);
        for (GraphEvent event : commit.events()) {
            Wording.news(event).ifPresent(news -> story.add("graph " + commit.graph() + " " + news));
            switch (event) {
                case GraphEvent.GraphCompleted _, GraphEvent.RunBegan _ ->
                    callsRecorded
                            .keySet()
                            .removeIf(task -> task.graph().equals(commit.graph().value()));
                case GraphEvent.TasksCalled(var call, var _) -> {
                    TaskId caller = new TaskId(commit.graph().value(), call.task());
                    callsRecorded.put(
                            caller,
                            Math.min(callsRecorded.getOrDefault(caller, 0) + 1, callsMade.getOrDefault(caller, 0)));
                }
                case GraphEvent.CallLimited _,
                        GraphEvent.CallSuspended _,
                        GraphEvent.CallAbandoned _,
                        GraphEvent.WorkflowReset _,
                        GraphEvent.CallEquated _,
                        GraphEvent.CallInterrupted _,
                        GraphEvent.ValueExposed _,
                        GraphEvent.GraphResumed _,
                        GraphEvent.GraphCancelled _,
                        GraphEvent.ResultsCarried _,
                        GraphEvent.GraphRestated _,
                        GraphEvent.RunRequested _,
                        GraphEvent.RunInherited _,
                        GraphEvent.GraphPruned _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfAttempt _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfWait _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfSchedule _ -> {}
            }
        }
        onProgress.run();
        disturber.requireAnswer(InlineCluster.JOURNAL, commit.coordinator().name());
    }

    @Override
    public void log(System.Logger.Level level, String message) {
        if (level != System.Logger.Level.INFO) {
            story.add("the coordinator logs: " + message);
        }
    }
}

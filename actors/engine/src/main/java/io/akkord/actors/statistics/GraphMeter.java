package io.akkord.actors.statistics;

import akka.actor.typed.ActorSystem;
import io.akkord.actors.statistics.Statistics.AttemptEnd;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.explain.OperationNames;
import io.akkord.core.load.RunTimes;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.WorkSurvey;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.UsageMeter;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.trace.GraphSpans;
import io.akkord.execution.trace.Tracing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What one supervisor tells of its graph: the facts that it has recorded, and from time to time where the tasks stand. */
public final class GraphMeter {
    /** A larger graph is looked at less often, so that the looks take the same small share of its supervisor's time. */
    private static final int TASKS_A_SECOND = UsageMeter.TASKS_A_SECOND;

    private final Statistics statistics;
    private final GraphId id;
    private final GraphView state;
    private final GraphScheduler scheduler;
    private final SchedulerSettings settings;
    private final RunTimes runTimes;
    private final List<OperationTimes.@Nullable Times> byOperation = new ArrayList<>();
    private @Nullable WorkSurvey survey;

    /** Whether the journal has the graph's end or its passivation. The state may be ahead of it when a write fails. */
    private boolean rests;

    private int secondsToNext;

    /** When each running task began, once for each of its slots. Other threads read it. */
    private volatile Map<Integer, List<Long>> runningSince = new ConcurrentHashMap<>();

    public GraphMeter(
            ActorSystem<?> system,
            GraphId id,
            GraphView state,
            GraphScheduler scheduler,
            SchedulerSettings settings,
            RunTimes runTimes) {
        this.runTimes = runTimes;
        this.statistics = Statistics.get(system);
        this.state = state;
        this.scheduler = scheduler;
        this.settings = settings;
        this.id = id;
        this.survey = statistics.gaps.estimate(id.value()).orElse(null);
        noteRest();
    }

    private void noteRest() {
        rests = state.isEnded() || state.passivation().isPresent();
        if (rests) {
            statistics.gaps.close(id.value());
        }
    }

    public void recorded(List<GraphEvent> events) {
        if (statistics.isKept()) {
            noteRest();
            events.forEach(this::count);
        }
        for (GraphEvent event : events) {
            if (event instanceof GraphEvent.GraphCompleted end
                    && !state.schedule().isSet()) {
                GraphSpans.ended(
                        id,
                        state.graph(),
                        new Tracing.End(end.outcome(), end.message(), state.submittedMillis(), end.wallMillis()));
            }
        }
    }

    private void count(GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> count(AttemptEnd.COMPLETED, completions);
            case GraphEvent.ResultsRecomputed(var _, var completions) -> count(AttemptEnd.RECOMPUTED, completions);
            case GraphEvent.TaskFailed _ -> statistics.count(AttemptEnd.FAILED, 1);
            case GraphEvent.RetryScheduled _ -> statistics.count(AttemptEnd.RETRIED, 1);
            case GraphEvent.GraphPassivated(var untilMillis, var _) ->
                statistics.noteStatus(scheduler.status(id), untilMillis);
            case GraphEvent.WorkerLost(var _, var tasks, var _) -> statistics.count(AttemptEnd.LOST, tasks.length);
            case GraphEvent.GraphCompleted(var outcome, var _, var _) -> {
                stop();
                statistics.noteStatus(scheduler.status(id), 0);
                statistics.countEnd(outcome);
            }
            case GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.WorkerSeen _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.CancelRequested _,
                    GraphEvent.GraphPaused _,
                    GraphEvent.GraphUnpaused _,
                    GraphEvent.SharingSet _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void count(AttemptEnd end, Completions batch) {
        statistics.count(end, batch.count());
        statistics.operations().add(batch, this::timesOf);
        if (!runningSince.isEmpty()) {
            Arrays.stream(batch.tasks()).forEach(runningSince::remove);
        }
        statistics.busy.ended(
                IntStream.range(0, batch.count())
                        .mapMulti((row, slots) -> {
                            for (int slot = slotsOf(batch.tasks()[row]); slot > 0; slot--) {
                                slots.accept(row);
                            }
                        })
                        .mapToLong(row -> 1000L * batch.runMicros()[row]),
                AwakeClock.nanoTime());
    }

    private int slotsOf(int task) {
        return state.graph().operation(task).isStep()
                ? 0
                : state.graph().options(task).slots();
    }

    LongStream runningSince() {
        return runningSince.values().stream().flatMap(List::stream).mapToLong(Long::longValue);
    }

    private OperationTimes.Times timesOf(int task) {
        int row = state.graph().operationRow(task);
        while (byOperation.size() <= row) {
            byOperation.add(null);
        }
        OperationTimes.Times times = byOperation.get(row);
        if (times == null) {
            times = statistics.operations().named(OperationNames.of(state.graph(), row));
            byOperation.set(row, times);
        }
        return times;
    }

    public void eachSecond() {
        if (!statistics.isKept() || !state.isBegun() || state.isEnded()) {
            return;
        }
        Map<Integer, Long> running = scheduler.progress().runningSince();
        if (survey == null || --secondsToNext < 0) {
            survey = look(running);
            secondsToNext = state.tasks().count() / TASKS_A_SECOND;
        }
        Map<Integer, List<Long>> bySlot = new ConcurrentHashMap<>();
        running.forEach((task, since) -> bySlot.put(task, Collections.nCopies(slotsOf(task), since)));
        runningSince = bySlot;
        GraphStatus status = scheduler.status(id);
        statistics.noteStatus(status, 0);
        statistics.graphs.put(this, new GraphMetrics(status.state(), scheduler.condition(status), survey));
        statistics.gaps.close(id.value());
    }

    private WorkSurvey look(Map<Integer, Long> running) {
        return WorkSurvey.of(
                state,
                settings,
                scheduler.waits()::holds,
                WorkSurvey.guesses(state, running, runTimes, statistics.longestRuns, AwakeClock.nanoTime()));
    }

    public void stop() {
        GraphMetrics last = statistics.graphs.get(this);

        if (last != null
                && !rests
                && (last.demand().runnable() > 0 || last.tasks().heldAlone() > 0)) {
            statistics.gaps.interrupted(id.value(), last.tasks(), AwakeClock.nanoTime());
        }
        statistics.graphs.remove(this);
    }
}

package io.akkord.core.supervisor.state;

import io.akkord.core.await.ScheduleState;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What each event makes of the truth: one line an event says which applier it has. An event without one is refused, so that
 * none is forgotten without a word.
 */
final class EventAppliers {

    private final GraphTruth truth;
    private final Map<Class<? extends GraphEvent>, Consumer<GraphEvent>> appliers = new HashMap<>();
    private final Lineage lineage;
    private final SegmentApplier segments;
    private final RowApplier rows;
    private final ResultLocations locations;
    private final FailurePropagation failures;
    private final LifecycleApplier lifecycle;

    EventAppliers(GraphTruth truth) {
        this.truth = truth;
        this.locations = new ResultLocations(truth);
        this.failures = new FailurePropagation(truth, locations);
        this.lineage = new Lineage(truth, locations, failures);
        this.segments = new SegmentApplier(truth, lineage, failures);
        this.rows = new RowApplier(truth, locations, lineage, segments);
        this.lifecycle = new LifecycleApplier(truth);

        on(GraphEvent.EpochStarted.class, lifecycle::started);
        on(GraphEvent.GraphPart.class, segments::part);
        on(GraphEvent.GraphSubmitted.class, segments::submitted);
        on(GraphEvent.WorkerSeen.class, truth.workers::seen);
        on(GraphEvent.WorkerAdopted.class, truth.workers::adopted);
        on(GraphEvent.TasksDispatched.class, rows::dispatched);
        on(GraphEvent.TasksCompleted.class, rows::completed);
        on(GraphEvent.TasksCalled.class, called -> segments.call(called.call(), called.tasks()));
        on(GraphEvent.GraphCompleted.class, lifecycle::ended);
    }

    /** Most graphs are small and have none of these events, so they are registered on first use. */
    private void registerOthers() {
        Losses losses = new Losses(truth, locations, lineage);
        CompactionReplay compaction = new CompactionReplay(truth, segments);

        on(GraphEvent.EventsLost.class, lifecycle::lostEvents);
        on(GraphEvent.TimelineEntered.class, lifecycle::entered);
        on(GraphEvent.GraphPassivated.class, lifecycle::passivated);
        on(GraphEvent.GraphCancelled.class, lifecycle::cancelled);
        on(GraphEvent.GraphPruned.class, lifecycle::pruned);
        on(GraphEvent.RunBegan.class, lifecycle::runBegan);
        on(GraphEvent.RunInherited.class, lifecycle::inherited);
        on(GraphEvent.RunRequested.class, run -> truth.waits.requestRun(run.signal(), run.tasks()));

        on(GraphEvent.GraphExtended.class, segments::extended);

        on(GraphEvent.GraphSealed.class, segments::sealed);
        on(GraphEvent.CodeAccepted.class, accepted -> truth.code.accept(truth.graph, accepted));

        on(GraphEvent.ResultsRecomputed.class, rows::recomputed);
        on(GraphEvent.TaskFailed.class, failed -> failures.fail(failed, lineage));

        on(GraphEvent.TaskCancelled.class, cancelled -> failures.cancel(cancelled, lineage));
        on(GraphEvent.TasksRevived.class, new RevivalApplier(truth, locations, lineage)::revived);
        on(GraphEvent.TasksRetracted.class, losses::retract);
        on(
                GraphEvent.EffectsRecalled.class,
                recalled -> Arrays.stream(recalled.tasks()).forEach(truth.retries::recalled));
        on(GraphEvent.ResultsMissing.class, losses::miss);
        on(GraphEvent.ResultsAdopted.class, losses::adopt);
        on(GraphEvent.ExecutingDied.class, truth.deaths::record);

        on(GraphEvent.TimersSet.class, set -> truth.waits.setTimers(set.tasks(), set.dueMillis()));
        on(GraphEvent.SignalReceived.class, signal -> receive(signal, List.of()));
        on(GraphEvent.TypedSignalReceived.class, typed -> receive(typed.signal(), typed.types()));
        on(GraphEvent.SignalReturned.class, returned -> truth.waits.returnSignal(returned.task()));
        on(GraphEvent.RetryScheduled.class, losses::retry);
        on(GraphEvent.CallLimited.class, limited -> truth.marks.limit(limited.call(), limited.dueMillis()));
        on(GraphEvent.CallSuspended.class, mark -> truth.marks.suspend(mark.call(), mark.suspended()));
        on(GraphEvent.CallAbandoned.class, abandoned -> truth.marks.abandon(abandoned.call()));
        on(GraphEvent.CallEquated.class, equated -> truth.marks.equate(equated.call(), equated.shape()));
        on(GraphEvent.WorkflowReset.class, reset -> truth.reset(reset.call(), reset.request()));
        on(GraphEvent.ChoiceMade.class, made -> segments.decide(made.decision()));
        on(GraphEvent.TasksSkipped.class, skipped -> failures.skip(skipped.tasks(), lineage));
        on(
                GraphEvent.CleanUpsRequested.class,
                wanted -> Arrays.stream(wanted.tasks()).forEach(this::requestCleanUp));
        on(
                GraphEvent.CallInterrupted.class,
                told -> truth.cleanUps.interrupt(
                        told.call(), truth.calls().id(told.call()).task()));
        on(GraphEvent.CancelRequested.class, lifecycle::cancelRequested);
        on(GraphEvent.GraphPaused.class, lifecycle::paused);
        on(GraphEvent.GraphUnpaused.class, unpaused -> lifecycle.unpaused());
        on(GraphEvent.SharingSet.class, lifecycle::sharingSet);
        on(GraphEvent.RetriesExpedited.class, expedited -> truth.retries.expedite(expedited.wallMillis()));
        on(GraphEvent.CodeReplaced.class, replaced -> {
            truth.code.replace(truth.graph, replaced.hash());
            truth.workers.forgetBefore(truth.workers.count());
        });
        on(GraphEvent.GraphResumed.class, resumed -> lifecycle.resumed());
        on(GraphEvent.ValueExposed.class, exposed -> truth.exposed.put(exposed.name(), exposed.value()));
        on(GraphEvent.SignalTaken.class, taken -> truth.waits.takeSignal(taken.task()));
        on(GraphEvent.ResultTaken.class, taken -> truth.waits.take(taken.task(), taken.value()));
        registerSchedule(truth.schedule);

        on(GraphEvent.WorkerLeaving.class, truth.workers::leaving);
        on(GraphEvent.WorkerLost.class, losses::lose);

        on(GraphEvent.ResultsCarried.class, compaction::carry);
        on(GraphEvent.GraphRestated.class, compaction::restate);
    }

    private void registerSchedule(ScheduleState schedule) {
        on(GraphEvent.ScheduleSet.class, set -> schedule.set(set.times(), set.run(), set.wallMillis()));
        on(GraphEvent.RunDue.class, due -> schedule.due(due.dueMillis()));
        on(GraphEvent.RunSubmitted.class, run -> schedule.submitted(run.refusal()));
        on(GraphEvent.SchedulePoliciesSet.class, set -> schedule.setPolicies(set.overlap(), set.catchUpMillis()));
        on(GraphEvent.RunsQueued.class, runs -> schedule.queue(runs.dueMillis(), runs.catchUp(), runs.wallMillis()));
        on(
                GraphEvent.RunsRequested.class,
                runs -> schedule.request(runs.request(), runs.dueMillis(), runs.wallMillis()));
        on(GraphEvent.RunStarted.class, run -> schedule.start(run.dueMillis(), run.wallMillis()));
        on(
                GraphEvent.RunsDropped.class,
                runs -> schedule.drop(runs.cause(), runs.count(), runs.firstMillis(), runs.lastMillis()));
        on(GraphEvent.ScheduleRewound.class, rewound -> schedule.rewind(rewound.wallMillis()));
    }

    private <E extends GraphEvent> void on(Class<E> kind, Consumer<E> applier) {
        appliers.put(kind, event -> applier.accept(kind.cast(event)));
    }

    private void requestCleanUp(int vertex) {
        if (vertex >= 0 && truth.graph.options(vertex).effect()) {
            truth.cleanUps.giveUp(vertex);
        } else {
            truth.cleanUps.request(vertex);
        }
    }

    private void receive(GraphEvent.SignalReceived signal, List<String> types) {
        truth.waits.receive(signal.id(), signal.name(), signal.value(), types);
        // A first run forgets no signal, so that a stored journal replays to the state that it had.
        if (truth.inheritance.hasEarlierRuns()) {
            truth.waits.mayForget(signal.id(), types, signal.wallMillis());
        }
    }

    /** Applies the next event; one that is refused does not count. */
    void apply(GraphEvent event) {
        Consumer<GraphEvent> applier = applierOf(event.getClass());
        if (applier == null) {
            throw new IllegalStateException("no applier is registered for " + event.getClass() + ": add it to "
                    + EventAppliers.class.getSimpleName());
        }
        truth.eventNumber++;
        try {
            applier.accept(event);
        } catch (IllegalArgumentException refused) {
            truth.eventNumber--;
            throw refused;
        }
    }

    /** Whether there is an applier for this kind of event. */
    boolean knows(Class<?> kind) {
        return applierOf(kind) != null;
    }

    private @Nullable Consumer<GraphEvent> applierOf(Class<?> kind) {
        if (!appliers.containsKey(kind)) {
            registerOthers();
        }
        return appliers.get(kind);
    }

    Lineage lineage() {
        return lineage;
    }

    SegmentApplier segments() {
        return segments;
    }

    RowApplier rows() {
        return rows;
    }
}

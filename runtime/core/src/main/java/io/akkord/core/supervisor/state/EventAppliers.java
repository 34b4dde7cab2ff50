package io.akkord.core.supervisor.state;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Arrays;
import java.util.List;

/** Routes each event to the applier that changes the state for it. */
final class EventAppliers {

    private final GraphTruth truth;
    private final Lineage lineage;
    private final SegmentApplier segments;
    private final RowApplier rows;
    private final ResultLocations locations;
    private final FailurePropagation failures;
    private final LifecycleApplier lifecycle;
    private final Losses losses;
    private final CompactionReplay compaction;
    private final RevivalApplier revivals;

    EventAppliers(GraphTruth truth) {
        this.truth = truth;
        this.locations = new ResultLocations(truth);
        this.failures = new FailurePropagation(truth, locations);
        this.lineage = new Lineage(truth, locations, failures);
        this.segments = new SegmentApplier(truth, lineage, failures);
        this.rows = new RowApplier(truth, locations, lineage, segments);
        this.lifecycle = new LifecycleApplier(truth);
        this.losses = new Losses(truth, locations, lineage);
        this.compaction = new CompactionReplay(truth, segments);
        this.revivals = new RevivalApplier(truth, locations, lineage);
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
        truth.eventNumber++;
        try {
            dispatch(event);
        } catch (IllegalArgumentException refused) {
            truth.eventNumber--;
            throw refused;
        }
    }

    /** A switch tests its labels in order and loads all their classes, so each group has its own. */
    private void dispatch(GraphEvent event) {
        switch (event) {
            case GraphEvent.OfAttempt member -> dispatch(member);
            case GraphEvent.OfEpoch member -> dispatch(member);
            case GraphEvent.OfSubmission member -> dispatch(member);
            case GraphEvent.OfIntervention member -> dispatch(member);
            case GraphEvent.OfResult member -> dispatch(member);
            case GraphEvent.OfWorker member -> dispatch(member);
            case GraphEvent.OfCall member -> dispatch(member);
            case GraphEvent.OfChoice member -> dispatch(member);
            case GraphEvent.OfWait member -> dispatch(member);
            case GraphEvent.OfCode member -> dispatch(member);
            case GraphEvent.OfControl member -> dispatch(member);
            case GraphEvent.OfEnd member -> dispatch(member);
            case GraphEvent.OfSchedule member -> dispatch(member);
            case GraphEvent.OfHistory member -> dispatch(member);
        }
    }

    private void dispatch(GraphEvent.OfAttempt event) {
        switch (event) {
            case GraphEvent.TasksDispatched dispatched -> rows.dispatched(dispatched);
            case GraphEvent.TasksCompleted completed -> rows.completed(completed);
            case GraphEvent.TasksRetracted retracted -> losses.retract(retracted);
            case GraphEvent.TaskFailed failed -> failures.fail(failed, lineage);
            case GraphEvent.RetryScheduled scheduled -> losses.retry(scheduled);
        }
    }

    private void dispatch(GraphEvent.OfEpoch event) {
        switch (event) {
            case GraphEvent.EpochStarted started -> lifecycle.started(started);
            case GraphEvent.EventsLost lost -> lifecycle.lostEvents(lost);
            case GraphEvent.TimelineEntered entered -> lifecycle.entered(entered);
        }
    }

    private void dispatch(GraphEvent.OfSubmission event) {
        switch (event) {
            case GraphEvent.GraphPart part -> segments.part(part);
            case GraphEvent.GraphSubmitted submitted -> segments.submitted(submitted);
            case GraphEvent.GraphExtended extended -> segments.extended(extended);
            case GraphEvent.GraphSealed sealed -> segments.sealed(sealed);
        }
    }

    private void dispatch(GraphEvent.OfIntervention event) {
        switch (event) {
            case GraphEvent.EffectsRecalled recalled ->
                Arrays.stream(recalled.tasks()).forEach(truth.retries::recalled);
            case GraphEvent.TaskCancelled cancelled -> failures.cancel(cancelled, lineage);
            case GraphEvent.TasksRevived revived -> revivals.revived(revived);
            case GraphEvent.RetriesExpedited expedited -> truth.retries.expedite(expedited.wallMillis());
        }
    }

    private void dispatch(GraphEvent.OfResult event) {
        switch (event) {
            case GraphEvent.ResultsRecomputed recomputed -> rows.recomputed(recomputed);
            case GraphEvent.ResultsMissing missing -> losses.miss(missing);
            case GraphEvent.ResultsAdopted adopted -> losses.adopt(adopted);
        }
    }

    private void dispatch(GraphEvent.OfWorker event) {
        switch (event) {
            case GraphEvent.WorkerSeen seen -> truth.workers.seen(seen);
            case GraphEvent.WorkerAdopted adopted -> truth.workers.adopted(adopted);
            case GraphEvent.WorkerLost lost -> losses.lose(lost);
            case GraphEvent.ExecutingDied died -> truth.deaths.record(died);
            case GraphEvent.WorkerLeaving leaving -> truth.workers.leaving(leaving);
        }
    }

    private void dispatch(GraphEvent.OfCall event) {
        switch (event) {
            case GraphEvent.TasksCalled called -> segments.call(called.call(), called.tasks());
            case GraphEvent.CallLimited limited -> truth.marks.limit(limited.call(), limited.dueMillis());
            case GraphEvent.CallSuspended mark -> truth.marks.suspend(mark.call(), mark.suspended());
            case GraphEvent.CallAbandoned abandoned -> truth.marks.abandon(abandoned.call());
            case GraphEvent.WorkflowReset reset -> truth.reset(reset.call(), reset.request());
            case GraphEvent.CallEquated equated -> truth.marks.equate(equated.call(), equated.shape());
            case GraphEvent.CallInterrupted told ->
                truth.cleanUps.interrupt(
                        told.call(), truth.calls().id(told.call()).task());
            case GraphEvent.ValueExposed exposed -> truth.exposed.put(exposed.name(), exposed.value());
        }
    }

    private void dispatch(GraphEvent.OfChoice event) {
        switch (event) {
            case GraphEvent.ChoiceMade made -> segments.decide(made.decision());
            case GraphEvent.TasksSkipped skipped -> failures.skip(skipped.tasks(), lineage);
            case GraphEvent.CleanUpsRequested wanted ->
                Arrays.stream(wanted.tasks()).forEach(this::requestCleanUp);
        }
    }

    private void dispatch(GraphEvent.OfWait event) {
        switch (event) {
            case GraphEvent.TimersSet set -> truth.waits.setTimers(set.tasks(), set.dueMillis());
            case GraphEvent.SignalReceived signal -> receive(signal, List.of());
            case GraphEvent.TypedSignalReceived typed -> receive(typed.signal(), typed.types());
            case GraphEvent.SignalReturned returned -> truth.waits.returnSignal(returned.task());
            case GraphEvent.SignalTaken taken -> truth.waits.takeSignal(taken.task());
            case GraphEvent.ResultTaken taken -> truth.waits.take(taken.task(), taken.value());
        }
    }

    private void dispatch(GraphEvent.OfCode event) {
        switch (event) {
            case GraphEvent.CodeAccepted accepted -> truth.code.accept(truth.graph, accepted);
            case GraphEvent.CodeReplaced replaced -> {
                truth.code.replace(truth.graph, replaced.hash());
                truth.workers.forgetBefore(truth.workers.count());
            }
        }
    }

    private void dispatch(GraphEvent.OfControl event) {
        switch (event) {
            case GraphEvent.CancelRequested requested -> lifecycle.cancelRequested(requested);
            case GraphEvent.GraphPaused paused -> lifecycle.paused(paused);
            case GraphEvent.GraphUnpaused _ -> lifecycle.unpaused();
            case GraphEvent.SharingSet set -> lifecycle.sharingSet(set);
            case GraphEvent.GraphPassivated passivated -> lifecycle.passivated(passivated);
        }
    }

    private void dispatch(GraphEvent.OfEnd event) {
        switch (event) {
            case GraphEvent.GraphResumed _ -> lifecycle.resumed();
            case GraphEvent.GraphCancelled cancelled -> lifecycle.cancelled(cancelled);
            case GraphEvent.GraphCompleted completed -> lifecycle.ended(completed);
        }
    }

    private void dispatch(GraphEvent.OfSchedule event) {
        switch (event) {
            case GraphEvent.ScheduleSet set -> truth.schedule.set(set.times(), set.run(), set.wallMillis());
            case GraphEvent.RunDue due -> truth.schedule.due(due.dueMillis());
            case GraphEvent.SchedulePoliciesSet set -> truth.schedule.setPolicies(set.overlap(), set.catchUpMillis());
            case GraphEvent.RunsQueued runs ->
                truth.schedule.queue(runs.dueMillis(), runs.catchUp(), runs.wallMillis());
            case GraphEvent.RunsRequested runs ->
                truth.schedule.request(runs.request(), runs.dueMillis(), runs.wallMillis());
            case GraphEvent.RunStarted run -> truth.schedule.start(run.dueMillis(), run.wallMillis());
            case GraphEvent.RunsDropped runs ->
                truth.schedule.drop(runs.cause(), runs.count(), runs.firstMillis(), runs.lastMillis());
            case GraphEvent.ScheduleRewound rewound -> truth.schedule.rewind(rewound.wallMillis());
            case GraphEvent.RunSubmitted run -> truth.schedule.submitted(run.refusal());
        }
    }

    private void dispatch(GraphEvent.OfHistory event) {
        switch (event) {
            case GraphEvent.ResultsCarried carried -> compaction.carry(carried);
            case GraphEvent.GraphRestated restated -> compaction.restate(restated);
            case GraphEvent.RunBegan began -> lifecycle.runBegan(began);
            case GraphEvent.RunRequested run -> truth.waits.requestRun(run.signal(), run.tasks());
            case GraphEvent.RunInherited inherited -> lifecycle.inherited(inherited);
            case GraphEvent.GraphPruned pruned -> lifecycle.pruned(pruned);
        }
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

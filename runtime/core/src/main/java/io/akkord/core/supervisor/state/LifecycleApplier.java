package io.akkord.core.supervisor.state;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.await.Inheritance;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Optional;

/** Applies what happens to the graph as a whole: lives of its supervisor, its end, and that it is given up. */
final class LifecycleApplier {

    private final GraphTruth truth;

    LifecycleApplier(GraphTruth truth) {
        this.truth = truth;
    }

    /** Every worker is adopted anew in a new life. */
    void started(GraphEvent.EpochStarted started) {
        truth.epoch = started.epoch();
        truth.workers.giveUpAll();
        truth.passivation = Optional.empty();
    }

    void passivated(GraphEvent.GraphPassivated passivated) {
        truth.passivation = Optional.of(passivated);
    }

    void lostEvents(GraphEvent.EventsLost lost) {
        truth.message = lost.text();
    }

    void entered(GraphEvent.TimelineEntered entered) {
        truth.timeline = truth.timeline.after(entered);
        if (truth.hasLostEvents()) {
            truth.message = "";
        }
    }

    void cancelled(GraphEvent.GraphCancelled cancelled) {
        truth.message = cancelled.reason();
    }

    void paused(GraphEvent.GraphPaused paused) {
        truth.pausedMillis = paused.wallMillis();
        truth.pause = "paused by " + paused.by() + " at " + StatusReport.toSecond(paused.wallMillis())
                + (paused.reason().isEmpty() ? "" : " (" + paused.reason() + ")") + "; akkord resume continues it";
    }

    void sharingSet(GraphEvent.SharingSet set) {
        truth.options = set.applyTo(truth.options());
    }

    void unpaused() {
        truth.pause = "";
    }

    /** The clean-up must be able to run. */
    void cancelRequested(GraphEvent.CancelRequested request) {
        unpaused();
        truth.cleanUps.cancel(request.reason());
    }

    void ended(GraphEvent.GraphCompleted completed) {
        unpaused();
        truth.outcome = completed.outcome();
        truth.endedEpoch = truth.epoch;
        truth.message = completed.message().isEmpty() ? truth.message : completed.message();
        truth.endedMillis = completed.wallMillis();
    }

    void resumed() {
        truth.outcome = null;
        truth.endedEpoch = 0;
        truth.message = "";
        truth.endedMillis = 0;
    }

    /** As the first event of a history it leaves nothing but the count; behind others, they are still to be deleted. */
    void pruned(GraphEvent.GraphPruned gone) {
        truth.prunable = truth.eventNumber > 1;
        truth.eventNumber = gone.number();
        truth.epoch = gone.epoch();
    }

    /** The truth is empty at this point. */
    void runBegan(GraphEvent.RunBegan began) {
        truth.eventNumber = began.number();
        truth.epoch = began.epoch();
        truth.historyStart.set(began.number(), began.number());
    }

    void inherited(GraphEvent.RunInherited inherited) {
        truth.historyStart.add(inherited.piece());
        if (inherited.last()) {
            PackedReader in = new PackedReader(truth.historyStart.whole());
            truth.inherit(Inheritance.readFrom(in));
            truth.waits.readFrom(in);
            truth.exposed.readFrom(in);
        }
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.supervisor.decision.Recorder;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;

/** Begins the epoch of one life of a supervisor. Nothing may be recorded, and no worker told anything, before it has begun. */
final class Epochs {

    private final GraphView state;
    private final Recorder recorder;
    private final Submission submission;
    private String node = "";
    private long startedMillis;
    private long lastSeen;
    private Optional<GraphEvent.EventsLost> lost = Optional.empty();
    private boolean hasBegun;

    Epochs(GraphView state, Recorder recorder, Submission submission) {
        this.state = state;
        this.recorder = recorder;
        this.submission = submission;
    }

    void started(String onNode, long wallMillis) {
        node = onNode;
        startedMillis = wallMillis;
    }

    /** See {@link GraphScheduler#endLost}. */
    void endLost(long epoch, GraphEvent.EventsLost events) {
        lastSeen = epoch;
        lost = Optional.of(events);
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /** Records the epoch of this life, unless that is done. */
    void begin() {
        if (hasBegun) {
            return;
        }
        recorder.record(new GraphEvent.EpochStarted(Math.max(state.epoch(), lastSeen) + 1, node, startedMillis));
        lost.ifPresent(events -> {
            recorder.record(events);
            submission.endIfRenumbered(startedMillis);
        });
        hasBegun = true;
    }
}

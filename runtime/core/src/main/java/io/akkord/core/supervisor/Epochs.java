package io.akkord.core.supervisor;

import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.packed.Sha256;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;

/** Begins the epoch of one life of a supervisor. Nothing may be recorded, and no worker told anything, before it has begun. */
final class Epochs {

    private static final int MARK_BITS = 48;

    private final GraphView state;
    private final Recorder recorder;
    private String node = "";
    private long startedMillis;
    private long lastSeen;
    private Optional<GraphEvent.EventsLost> lost = Optional.empty();
    private boolean hasBegun;
    private JournalTimeline journal = JournalTimeline.FIRST;

    Epochs(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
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
        hasBegun = true;

        lost.filter(events -> !state.isEnded()).ifPresent(recorder::record);
        if (state.isSubmitted() && (knowsLoss() || (hasChanged() && !state.isEnded()))) {
            boolean keepsWork = journal.isIntact() && !knowsLoss();
            recorder.record(entry(state.tasks().count(), keepsWork, !keepsWork));
        }
    }

    void replayedIn(JournalTimeline timeline) {
        journal = timeline;
    }

    /** Whether there is a loss to record, even in a graph that rests. */
    boolean knowsLoss() {
        return lost.isPresent() || state.hasLostEvents();
    }

    private boolean hasChanged() {
        return journal.id() != 0 && journal.id() != state.timeline().id();
    }

    /** The same submission may have been lost before. Its own tasks are the same ones, but those that it added need not be. */
    void submitted() {
        if (knowsLoss() || hasChanged()) {
            recorder.record(entry(state.tasks().count(), false, knowsLoss()));
        }
    }

    /** Returns the event that follows the beginning of a further run. A lost run of that number may have had other tasks. */
    Optional<GraphEvent> ofNextRun() {
        return state.timeline().isFirst() && !hasChanged()
                ? Optional.empty()
                : Optional.of(entry(0, false, hasChanged()));
    }

    /** Begins another branch, so that a late result of the former code cannot pass for one that the new code has recorded. */
    void codeReplaced() {
        Timeline before = state.timeline();
        recorder.record(new GraphEvent.TimelineEntered(
                before.id(), newMark(), Timeline.NO_MARK, 0, before.hasLostWork(), before.loss()));
    }

    /** The time makes the mark unique even if a loss has not changed the journal's timeline. */
    private long newMark() {
        return Sha256.prefix(new PackedWriter()
                        .fixedLong(journal.id())
                        .fixedLong(startedMillis)
                        .unsigned(state.epoch())
                        .unsigned(state.eventNumber())
                        .toBytes())
                >>> (Long.SIZE - MARK_BITS);
    }

    private GraphEvent entry(int firstTask, boolean keepsBranch, boolean hasLostWork) {
        Timeline before = state.timeline();
        long mark = newMark();
        // A loss that only a worker has reported is the one whose events may already be named.
        String loss = lost.filter(events -> events.last() > 0 || before.loss().isEmpty())
                .map(GraphEvent.EventsLost::text)
                .orElse(before.loss().isEmpty() && state.hasLostEvents() ? state.message() : before.loss());
        return new GraphEvent.TimelineEntered(
                journal.id(),
                keepsBranch ? before.branch() : mark,
                firstTask,
                mark,
                hasLostWork || before.hasLostWork(),
                loss);
    }
}

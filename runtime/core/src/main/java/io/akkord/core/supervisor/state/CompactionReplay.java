package io.akkord.core.supervisor.state;

import io.akkord.core.supervisor.event.GraphEvent;

/** Applies compactions: as the first events of a history they make the truth, behind others they change next to nothing. */
final class CompactionReplay {

    private final GraphTruth truth;
    private final SegmentApplier segments;

    CompactionReplay(GraphTruth truth, SegmentApplier segments) {
        this.truth = truth;
        this.segments = segments;
    }

    void carry(GraphEvent.ResultsCarried event) {
        if (event.number() != truth.eventNumber) {
            truth.historyStart.gather();
        }
        truth.eventNumber = event.number();
        if (truth.historyStart.isGathering()) {
            return;
        }
        truth.historyStart.begin(event);
        for (int task : event.carried().tasks()) {
            truth.tasks.eventNumbers[task] = (int) event.number();
        }
        if (event.carried().last()) {
            dropOthers(event.cutBefore());
        }
    }

    /** Inline results that stood in events that go, and that nobody wants: pure ones can be made again. */
    private void dropOthers(long before) {
        for (int task = 0; task < truth.counts.dispatchedEnd; task++) {
            if (truth.tasks.isInlineBefore(task, before)) {
                truth.tasks.places[task] =
                        truth.tasks.workers[task] == TaskTable.NO_WORKER ? TaskTable.PLACE_NONE : TaskTable.PLACE_HELD;
            }
        }
    }

    void restate(GraphEvent.GraphRestated event) {
        if (truth.historyStart.isGathering()) {
            truth.historyStart.add(event.state());
            if (event.last()) {
                SnapshotReader.decode(truth.historyStart.whole(), truth, segments);
            }
        }
        truth.eventNumber = event.number();
    }
}

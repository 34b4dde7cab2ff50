package io.akkord.core.supervisor.state;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The truth about one graph: everything that follows from its events and from nothing else. Applying the same events gives
 * the same state, byte for byte in {@link #toSnapshot()}. Whoever has this may write; decisions are given its {@link
 * #view}. One writer; never sent as a message.
 */
public final class GraphState {

    private GraphTruth truth = new GraphTruth();
    private EventAppliers appliers = new EventAppliers(truth);

    /** What there is to read of the present run. It changes with the state until a further run begins. */
    public GraphView view() {
        return truth;
    }

    /** What is to be done about applied events once they are recorded. */
    public PendingReleases pending() {
        return truth.pending;
    }

    /**
     * Applies the next event.
     *
     * @throws IllegalArgumentException if a segment does not fit the graph; the state is then as before. What is
     *     recorded was tried before, so that this is met by decisions only.
     */
    public void apply(GraphEvent event) {
        if (event instanceof GraphEvent.RunBegan && truth.eventNumber > 0) {
            truth = new GraphTruth();
            appliers = new EventAppliers(truth);
        }
        appliers.apply(event);
    }

    /** Begins an event whose rows are applied one by one while they are decided, so that each sees those before it. */
    public void beginEvent() {
        truth.eventNumber++;
    }

    /** Applies one row of a dispatch. */
    public void dispatch(int task, int worker, int attempt) {
        appliers.rows().dispatch(task, worker, attempt);
    }

    /** Applies one row of first completions. */
    public void complete(int worker, Completions columns, int row) {
        appliers.rows().complete(worker, columns, row);
    }

    /** Applies one row of completions of tasks that ran again. */
    public void recompute(int worker, Completions columns, int row) {
        appliers.rows().recompute(worker, columns, row);
    }

    /** Finds what a crash between a loss and its consequences left: impure tasks whose results are gone and needed. */
    public void noteIrreplaceable() {
        appliers.lineage().noteIrreplaceable();
    }

    /** Number of the supervisor's last life; 0 before the first. */
    public long epoch() {
        return truth.epoch;
    }

    /** How many tasks the graph has by now. */
    public int taskCount() {
        return truth.tasks.count;
    }

    /** Number of the first event that is still needed; 0 if all are. */
    public long firstEvent() {
        return truth.historyStart.first();
    }

    /** Tasks whose results are in the checkpoint store, and values that were given, with their digests. */
    public Map<Integer, Integer> checkpointed() {
        Map<Integer, Integer> digests = truth.isEnded() ? new TreeMap<>() : new TreeMap<>(truth.waits.stored());
        for (int task = 0; task < truth.tasks.count; task++) {
            if (truth.tasks.places[task] == TaskTable.PLACE_CHECKPOINT) {
                digests.put(task, truth.tasks.digests[task]);
            }
        }
        return digests;
    }

    /** Whether a history that does not begin with the graph's first event has not yet said what the graph is. */
    public boolean isGathering() {
        return truth.historyStart.isGathering();
    }

    /** Whether the graph was given up, and the events before that are still to be deleted. */
    public boolean isPrunable() {
        return truth.prunable;
    }

    /** The whole state as bytes; equal states give equal bytes. */
    public byte[] toSnapshot() {
        return truth.toSnapshot();
    }

    /** The state that {@link #toSnapshot()} wrote. */
    public static GraphState fromSnapshot(byte[] bytes) {
        GraphState state = new GraphState();
        SnapshotReader.decode(bytes, state.truth, state.appliers.segments());
        return state;
    }

    /** Counts for people; live workers are not part of the truth and given by the caller. */
    public GraphStatus status(GraphId id, int liveWorkers) {
        return StatusReport.of(truth, id, liveWorkers, StatusReport.message(truth, Optional.empty()));
    }
}

package io.akkord.samples.drill;

import io.akkord.api.AkkordException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.GraphEvent.EpochStarted;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/**
 * What the journal of a dead cluster holds of the drill's graph.
 *
 * @param durable cells whose completion is recorded and whose result is in the journal or in the checkpoint store
 * @param byReference cells whose completion is recorded, and whose result died with its worker
 * @param ended whether the graph had come to its end
 * @param epoch of the supervisor's last life
 */
record Recorded(BitSet durable, BitSet byReference, boolean ended, long epoch) {

    /** Reads the journal below a node's directory; nobody may have it open. */
    static Recorded read(Path directory, String graph, DrillWork work) {
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            return read(journal, graph, work);
        }
    }

    static Recorded read(GraphJournal journal, String graph, DrillWork work) {
        Reading reading = new Reading(work);
        Optional<Damage> damage = journal.forEach("graph|" + graph, GraphEventSchema.INSTANCE, reading::next);
        damage.ifPresent(found -> {
            throw new AkkordException(found.message());
        });
        return reading.toRecorded();
    }

    /** Whether the completion of a cell is recorded. */
    boolean has(int cell) {
        return durable.get(cell) || byReference.get(cell);
    }

    /** Cells whose completion is recorded. */
    int count() {
        return durable.cardinality() + byReference.cardinality();
    }

    private static final class Reading {

        private final DrillWork work;
        private final RunRecord run = new RunRecord();
        private long epoch;

        Reading(DrillWork work) {
            this.work = work;
        }

        void next(StoredEvent<GraphEvent> stored) {
            run.apply(stored);
            if (stored.event() instanceof EpochStarted started) {
                epoch = started.epoch();
            }
        }

        /** The journal counts tasks in an order of its own. */
        Recorded toRecorded() {
            BitSet durable = new BitSet();
            BitSet byReference = new BitSet();
            for (int task = 0; task < run.graph().taskCount(); task++) {
                if (run.state(task) == RunRecord.TaskState.RECORDED
                        && run.graph().hasKey(task)
                        && work.leavesTrace(run.graph().key(task))) {
                    (run.place(task) == RunRecord.Place.NOWHERE ? byReference : durable)
                            .set(work.numberOf(run.graph().key(task)));
                }
            }
            return new Recorded(durable, byReference, !run.outcome().isEmpty(), epoch);
        }
    }
}

package io.akkord.samples.tpch;

import io.akkord.api.AkkordException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.BitSet;
import java.util.stream.IntStream;

/** What a graph's journal says of the tasks that had been recorded when its supervisor was killed. */
final class Repeats {
    private final RunRecord run = new RunRecord();
    private final BitSet durable = new BitSet();
    private final BitSet lost = new BitSet();
    private final BitSet dispatchedSince = new BitSet();

    private Repeats() {}

    static Repeats read(GraphJournal journal, String graph) {
        Repeats repeats = new Repeats();
        journal.forEach("graph|" + graph, GraphEventSchema.INSTANCE, repeats::next)
                .ifPresent(damage -> {
                    throw new AkkordException(damage.message());
                });
        return repeats;
    }

    private void next(StoredEvent<GraphEvent> stored) {
        if (stored.event() instanceof GraphEvent.EpochStarted && !hasEnded()) {
            IntStream.range(0, run.graph().taskCount())
                    .filter(task -> run.state(task) == RunRecord.TaskState.RECORDED)
                    .forEach(task -> (run.place(task) == RunRecord.Place.NOWHERE ? lost : durable).set(task));
        } else if (stored.event() instanceof GraphEvent.TasksDispatched dispatched) {
            IntStream.of(dispatched.tasks())
                    .filter(task -> durable.get(task) || lost.get(task))
                    .forEach(dispatchedSince::set);
        }
        run.apply(stored);
    }

    boolean hasEnded() {
        return !run.outcome().isEmpty();
    }

    /** Tasks whose results were in the journal or the checkpoint store. */
    long durableAtKill() {
        return durable.cardinality();
    }

    /** Those of them that were dispatched again. */
    long recordedRunAgain() {
        return durable.stream().filter(dispatchedSince::get).count();
    }

    /** Tasks that were dispatched again because their results had died with the workers. */
    long recomputedForLineage() {
        return lost.stream().filter(dispatchedSince::get).count();
    }
}

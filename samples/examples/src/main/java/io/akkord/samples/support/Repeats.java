package io.akkord.samples.support;

import io.akkord.api.AkkordException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.BitSet;
import java.util.stream.IntStream;

/** What a graph's journal says of the tasks that had been recorded when its supervisor was killed. */
public final class Repeats {
    private final RunRecord run = new RunRecord();
    private final BitSet durable = new BitSet();
    private final BitSet lost = new BitSet();
    private final BitSet durableRunAgain = new BitSet();
    private final BitSet lostRunAgain = new BitSet();

    private Repeats() {}

    public static Repeats read(GraphJournal journal, String graph) {
        Repeats repeats = new Repeats();
        journal.forEach("graph|" + graph, GraphEventSchema.INSTANCE, repeats::next)
                .ifPresent(damage -> {
                    throw new AkkordException(damage.message());
                });
        return repeats;
    }

    private void next(StoredEvent<GraphEvent> stored) {
        switch (stored.event()) {
            case GraphEvent.EpochStarted _
            when !hasEnded() ->
                IntStream.range(0, run.graph().taskCount())
                        .filter(task -> run.state(task) == RunRecord.TaskState.RECORDED)
                        .forEach(task -> (run.place(task) == RunRecord.Place.NOWHERE ? lost : durable).set(task));
            case GraphEvent.TasksDispatched dispatched -> {
                IntStream.of(dispatched.tasks()).filter(durable::get).forEach(durableRunAgain::set);
                IntStream.of(dispatched.tasks()).filter(lost::get).forEach(lostRunAgain::set);
            }
            case GraphEvent.EpochStarted _,
                    GraphEvent.EventsLost _,
                    GraphEvent.TimelineEntered _,
                    GraphEvent.RetryScheduled _,
                    GraphEvent.TasksCompleted _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
        run.apply(stored);
    }

    boolean hasEnded() {
        return !run.outcome().isEmpty();
    }

    /** Tasks whose results were in the journal or the checkpoint store. */
    public long durableAtKill() {
        return durable.cardinality();
    }

    /** Those of them that were dispatched again. */
    public long recordedRunAgain() {
        return durableRunAgain.cardinality();
    }

    /** Tasks that were dispatched again because their results had died with the workers. */
    public long recomputedForLineage() {
        return lostRunAgain.cardinality();
    }
}

package io.akkord.persistence.verify;

import io.akkord.core.await.Given;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.util.Map;
import java.util.TreeMap;

/** Which results the events of a graph say are in the checkpoint store, with their digests. */
public final class CheckpointLedger {

    private final TreeMap<Integer, Integer> digests = new TreeMap<>();

    /** The values that the graph had been given when it ended. It needs them again if it is resumed. */
    private final Map<Integer, Integer> given = new TreeMap<>();

    private final RestatedState state = new RestatedState();
    private final GraphState nextRun = new GraphState();

    /** Takes the next event. */
    public void apply(GraphEvent event) {
        if (event instanceof GraphEvent.TasksCompleted completed) {
            note(completed.completions());
        } else if (event instanceof GraphEvent.ResultsRecomputed again) {
            note(again.completions());
        } else if (event instanceof GraphEvent.ResultsMissing missing && missing.worker() == ToWorker.FROM_CHECKPOINT) {
            for (int task : missing.results()) {
                digests.remove(task);
            }
        } else if (event instanceof GraphEvent.SignalReceived signal) {
            note(signal.value());
        } else if (event instanceof GraphEvent.TypedSignalReceived typed) {
            note(typed.signal().value());
        } else if (event instanceof GraphEvent.ResultTaken taken) {
            note(taken.value());
        } else if (event instanceof GraphEvent.GraphCompleted) {
            given.putAll(digests.tailMap(Given.FIRST_STORED));
            digests.keySet().removeIf(number -> number >= Given.FIRST_STORED);
        } else if (event instanceof GraphEvent.GraphResumed) {
            digests.putAll(given);
        } else if (event instanceof GraphEvent.GraphRestated restated) {
            state.add(restated).ifPresent(this::restate);
        } else if (event instanceof GraphEvent.RunBegan || event instanceof GraphEvent.RunInherited) {
            given.clear();
            nextRun.apply(event);
            restate(nextRun);
        } else if (event instanceof GraphEvent.GraphPruned) {
            digests.clear();
        }
    }

    private void restate(GraphState restated) {
        digests.clear();
        digests.putAll(restated.checkpointed());
    }

    private void note(Given value) {
        if (value.stored() != 0) {
            digests.put(value.stored(), value.digest());
        }
    }

    private void note(Completions completions) {
        for (int i = 0; i < completions.count(); i++) {
            if (completions.places()[i] == Completions.CHECKPOINT) {
                digests.put(completions.tasks()[i], completions.digests()[i]);
            } else {
                digests.remove(completions.tasks()[i]);
            }
        }
    }

    /** Task numbers and CRC32C of their results. */
    public Map<Integer, Integer> digests() {
        return digests;
    }
}

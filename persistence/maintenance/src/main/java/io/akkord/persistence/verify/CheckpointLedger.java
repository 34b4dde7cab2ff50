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
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> note(completions);
            case GraphEvent.ResultsRecomputed(var _, var completions) -> note(completions);
            case GraphEvent.ResultsMissing(var worker, var results, var _)
            when worker == ToWorker.FROM_CHECKPOINT -> {
                for (int task : results) {
                    digests.remove(task);
                }
            }
            case GraphEvent.SignalReceived signal -> note(signal.value());
            case GraphEvent.TypedSignalReceived(var signal, var _) -> note(signal.value());
            case GraphEvent.ResultTaken(var _, var value) -> note(value);
            case GraphEvent.GraphCompleted _ -> {
                given.putAll(digests.tailMap(Given.FIRST_STORED));
                digests.keySet().removeIf(number -> number >= Given.FIRST_STORED);
            }
            case GraphEvent.GraphResumed _ -> digests.putAll(given);
            case GraphEvent.GraphRestated restated -> state.add(restated).ifPresent(this::restate);
            case GraphEvent.RunBegan _, GraphEvent.RunInherited _ -> {
                given.clear();
                nextRun.apply(event);
                restate(nextRun);
            }
            case GraphEvent.GraphPruned _ -> digests.clear();
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.TimersSet _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.SignalTaken _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.RunRequested _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _ -> {}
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

package io.akkord.core.supervisor.event;

import io.akkord.core.message.Completions;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;

/**
 * The inline results of one event, one after the other.
 *
 * @param tasks of the event, also those without an inline result
 * @param lengths bytes of the result of each; 0 if it is not inline
 */
public record InlineBatch(int[] tasks, int[] lengths, byte[] results) {

    public static final InlineBatch NONE = new InlineBatch(new int[0], new int[0], new byte[0]);

    public static InlineBatch of(GraphEvent event) {
        switch (event) {
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                return of(completions);
            }
            case GraphEvent.ResultsRecomputed(var _, var completions) -> {
                return of(completions);
            }
            case GraphEvent.ResultsCarried carried -> {
                GraphEvent.Carried all = carried.carried();
                return new InlineBatch(all.tasks(), all.lengths(), all.inline());
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunBegan _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.GraphPruned _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _ -> {}
        }
        return NONE;
    }

    private static InlineBatch of(Completions batch) {
        return new InlineBatch(batch.tasks(), batch.inlineLengths(), batch.inline());
    }

    public boolean isEmpty() {
        return results.length == 0;
    }

    /** Adds the results that are wanted. */
    public void collect(Set<Integer> wanted, Map<Integer, byte[]> into) {
        int at = 0;
        for (int row = 0; row < tasks.length; row++) {
            int end = at + lengths[row];
            if (end > at && wanted.contains(tasks[row])) {
                into.put(tasks[row], Arrays.copyOfRange(results, at, end));
            }
            at = end;
        }
    }
}

package io.akkord.actors.inline;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Where inline results are read from when they are needed again: the journal, or memory if there is none. */
public interface InlineResults {

    /** Encoded results by task. */
    record Values(Map<Integer, byte[]> byTask) {}

    /** Reads the results of tasks; {@code eventNumbers} has the event of each. Any thread completes the answer. */
    CompletionStage<Values> read(int[] tasks, long[] eventNumbers);

    /** A result that was recorded a moment ago and is at hand; empty if it has to be {@linkplain #read read}. */
    default Optional<byte[]> recent(int task, long eventNumber) {
        return Optional.empty();
    }

    /** Events have been recorded, the first under this number. */
    void recorded(List<GraphEvent> events, long firstNumber);
}

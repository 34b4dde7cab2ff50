package io.akkord.stream.internal.round;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A round that has not ended, as a task records it before it waits for that round.
 *
 * @param lastTask the key of the task that submits the next round
 */
public record OpenRound(String graph, String lastTask) {

    public static OpenRound of(Series series, GraphStatus round) {
        Set<String> keys = RecordedRound.of(series.session(), round).tasks().keySet();
        return new OpenRound(
                round.id().value(),
                Stream.of(RoundKeys.WAKE, RoundKeys.PREPARED)
                        .filter(keys::contains)
                        .findFirst()
                        .orElse(RoundKeys.NEXT));
    }

    boolean isIdle() {
        return lastTask.equals(RoundKeys.WAKE);
    }

    /** Returns whether the round reads no records, and only leads to the next one. */
    boolean isInterlude() {
        return !lastTask.equals(RoundKeys.NEXT);
    }

    Task<Object> end() {
        return Task.of(new GraphId(graph), lastTask);
    }
}

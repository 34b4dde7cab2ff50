package io.akkord.core.message;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.TaskCancelledException;
import java.util.List;

/**
 * Why a call has no value.
 *
 * @param key of the task that failed; empty if the call itself was refused or cancelled
 * @param inputs keys of that task's first inputs
 */
public record CallFailure(String key, String node, int attempt, List<String> inputs, Failure cause) {

    public static final CallFailure CANCELLED = new CallFailure(
            "",
            "",
            0,
            List.of(),
            Failure.of(
                    TaskCancelledException.class.getName(),
                    "the tasks were cancelled, or their time was over, in this try of the task that asks for them or in an earlier one"));

    /** What tells a body that it is to clean up. */
    public static final CallFailure INTERRUPTED = new CallFailure(
            "",
            "",
            0,
            List.of(),
            Failure.of(
                    GraphCancelledException.class.getName(),
                    "the task was cancelled; it may still compute what it needs to clean up"));

    public static CallFailure refusal(String why) {
        return new CallFailure("", "", 0, List.of(), Failure.of(GraphRejectedException.class.getName(), why));
    }
}

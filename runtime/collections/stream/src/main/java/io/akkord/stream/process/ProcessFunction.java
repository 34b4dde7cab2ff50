package io.akkord.stream.process;

import io.akkord.api.Operation2;

/**
 * Handles one record or timer of a keyed stream. The function must be deterministic, because a batch may be computed
 * again. If the function throws, the state changes and outputs of that call are discarded.
 *
 * @param <K> the type of the keys
 * @param <I> the type of the records, or {@code Instant} for timers
 * @param <R> the type of the main output
 */
@FunctionalInterface
public interface ProcessFunction<K, I, R> extends Operation2<I, ProcessContext<K, R>, Boolean> {

    /**
     * Processes one record or timer.
     *
     * @param input the record, or the time of the timer
     * @param context the key's state, timers and outputs; valid only during this call
     */
    void process(I input, ProcessContext<K, R> context) throws Exception;

    /**
     * Calls {@link #process} and returns true. This adapter lets Akkord send the function to workers as an operation.
     */
    @Override
    @SuppressWarnings("FunctionalInterfaceMethodChanged") // it only adds a result, which nobody reads
    default Boolean apply(I input, ProcessContext<K, R> context) throws Exception {
        process(input, context);
        return true;
    }
}

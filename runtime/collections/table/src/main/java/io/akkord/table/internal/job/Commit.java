package io.akkord.table.internal.job;

import java.util.Optional;

/**
 * What a {@link Destination} knows about the commit of a write.
 *
 * @param result present if the write has committed
 * @param isForgotten whether the destination's memory does not reach back to the write
 */
public record Commit<R>(Optional<R> result, boolean isForgotten) {
    public static <R> Commit<R> done(R result) {
        return new Commit<>(Optional.of(result), false);
    }

    public static <R> Commit<R> absent() {
        return new Commit<>(Optional.empty(), false);
    }

    public static <R> Commit<R> forgotten() {
        return new Commit<>(Optional.empty(), true);
    }
}

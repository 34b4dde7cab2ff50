package io.akkord.stream.internal.sink;

import io.akkord.api.AkkordException;
import java.util.OptionalLong;

/** Says that a sink no longer has batches that it has accepted, as after a failover to an asynchronous replica. */
public final class LostBatchesException extends AkkordException {
    private static final long serialVersionUID = 1L;

    public LostBatchesException(String message) {
        super(message);
    }

    /**
     * Throws unless the target has the previous batch.
     *
     * @param found the last batch that the target has; empty if it is certain to have none
     */
    public static void check(OptionalLong previous, OptionalLong found) {
        if (previous.isPresent() && found.orElse(-1) < previous.getAsLong()) {
            throw new LostBatchesException("it had accepted batch " + previous.getAsLong() + ", but now has "
                    + (found.isPresent() ? "only batch " + found.getAsLong() : "no batch of this stream"));
        }
    }
}

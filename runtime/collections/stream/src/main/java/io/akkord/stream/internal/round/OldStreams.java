package io.akkord.stream.internal.round;

import io.akkord.api.GraphStatus;
import io.akkord.stream.internal.job.Pipeline;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that continues rounds without a {@link Checkpoint} or an outbox. */
public interface OldStreams {

    /**
     * Starts the round that converts a stream.
     *
     * @return nothing if these rounds have recorded nothing, and false if they have changed, so that the caller has to look again
     */
    Optional<Boolean> tryStart(Series series, List<GraphStatus> rounds, Supplier<Pipeline> program);

    /** Returns the offsets of a stream for a rewind, or nothing if these rounds have recorded nothing. */
    Optional<Recovery> withoutState(Series series, List<GraphStatus> rounds, Supplier<Pipeline> program);

    /** Returns where a stream continues after an unfinished round that has written to its sinks without an outbox. */
    Recovery afterDirectWrites(Recovery start, RecordedRound round);
}

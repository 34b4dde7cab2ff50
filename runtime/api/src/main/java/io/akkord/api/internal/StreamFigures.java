package io.akkord.api.internal;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.internal.stream.PauseFence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds the metrics that each graph of a stream reports, for tools that do not depend on the stream module. Counts are
 * cumulative since the start of the stream.
 *
 * @param read the number of records read
 * @param written the number of records written
 * @param late the number of late records
 * @param poison the number of records that could not be processed
 * @param rate the throughput of this graph, in records read per second
 * @param lag the unread backlog, measured in source offsets
 * @param watermark the event time up to which the input is considered complete, if known
 * @param asOf the time at which the last micro-batch was planned
 * @param left the state of the stream when this graph finished
 */
public record StreamFigures(
        long read,
        long written,
        long late,
        long poison,
        double rate,
        long lag,
        Optional<Instant> watermark,
        Optional<Instant> asOf,
        State left) {

    /** The name of the graph output that contains the metrics. */
    public static final String OUTPUT = "figures";

    private static final StreamFigures NONE =
            new StreamFigures(0, 0, 0, 0, 0, 0, Optional.empty(), Optional.empty(), State.RUNNING);

    /** Lists the lifecycle states of a stream. */
    public enum State {
        /** The stream is processing records or waiting for new records. */
        RUNNING,
        /** The stream has been stopped and can be resumed. */
        PAUSED,
        /** The stream has stopped because of an error. */
        FAILED,
        /** The stream has reached its end. */
        ENDED
    }

    /**
     * Returns the metrics of the latest completed graph of a stream, or zero counts if no graph has completed.
     *
     * @throws GraphNotFoundException if the stream has advanced and deleted that graph in the meantime
     */
    public static StreamFigures of(Session session, List<GraphStatus> rounds) {
        return rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .reduce((older, newer) -> newer)
                .map(round ->
                        (StreamFigures) Results.await(session.attach(round.id()).result(OUTPUT)))
                .orElse(NONE);
    }

    /** Derives the current state of the stream from these metrics and the status of the stream's newest graph. */
    public State stateWith(GraphStatus newest) {
        if (left == State.ENDED) {
            return left;
        }
        return switch (newest.state()) {
            case COMPLETED -> left == State.RUNNING ? State.FAILED : left; // the next one was deleted
            case CANCELLED -> State.PAUSED;
            case FAILED, DAMAGED -> State.FAILED;
            default -> PauseFence.isOpen(newest) ? State.PAUSED : State.RUNNING;
        };
    }
}

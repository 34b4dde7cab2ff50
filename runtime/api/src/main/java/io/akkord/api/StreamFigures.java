package io.akkord.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * For runtimes: what each graph of a stream says of it, to tools that know nothing else of streams. Counts are since its begin.
 *
 * @param rate records that this graph has read in a second
 * @param lag what is there and not read, in the offsets of the sources
 * @param asOf when its last batch was planned
 * @param left the state in which this graph has left it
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

    /** The name of that output. */
    public static final String OUTPUT = "figures";

    private static final StreamFigures NONE =
            new StreamFigures(0, 0, 0, 0, 0, 0, Optional.empty(), Optional.empty(), State.RUNNING);

    public enum State {
        RUNNING,
        PAUSED,
        FAILED,
        ENDED
    }

    /**
     * Those of the last of a stream's graphs that has completed.
     *
     * @throws GraphNotFoundException if the stream has gone on, and deleted it meanwhile
     */
    public static StreamFigures of(Session session, List<GraphStatus> rounds) {
        return rounds.stream()
                .filter(round -> round.state() == GraphStatus.State.COMPLETED)
                .reduce((older, newer) -> newer)
                .map(round ->
                        (StreamFigures) Results.await(session.attach(round.id()).result(OUTPUT)))
                .orElse(NONE);
    }

    /** That of the stream whose newest graph this is. */
    public State stateWith(GraphStatus newest) {
        if (left == State.ENDED) {
            return left;
        }
        return switch (newest.state()) {
            case COMPLETED -> left == State.RUNNING ? State.FAILED : left; // the next one was deleted
            case CANCELLED -> State.PAUSED;
            case FAILED, DAMAGED -> State.FAILED;
            default -> State.RUNNING;
        };
    }
}

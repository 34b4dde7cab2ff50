package io.akkord.stream;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.stream.batch.Progress;
import io.akkord.stream.batch.Tally;
import io.akkord.stream.round.Series;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A stream that was started. Losing the handle does not stop it: {@link Streams#attach} gets it back. */
public final class StreamHandle {

    private final Series series;

    StreamHandle(Session session, String name) {
        if (!name.matches("[A-Za-z0-9_-]{1,64}")) {
            throw new IllegalArgumentException(
                    "the stream's name is \"" + name + "\"; give 1 to 64 letters, digits, dashes and underscores");
        }
        this.series = new Series(session, name);
    }

    /** @throws GraphNotFoundException if there is no such stream */
    public StreamStatus status() {
        return series.look(this::status);
    }

    private StreamStatus status(List<GraphStatus> rounds) {
        GraphStatus last = last(rounds);
        Optional<Series.Completed> completed = series.completed(rounds);
        Progress progress = completed.map(Series.Completed::progress).orElseGet(() -> Progress.origin("", ""));
        Tally tally = completed.map(Series.Completed::tally).orElse(Tally.NONE);
        return new StreamStatus(
                progress.hasEnded() ? StreamStatus.State.ENDED : state(last),
                progress.read(),
                tally.written(),
                tally.late(),
                tally.poison(),
                progress.lag(),
                Optional.of(progress.watermark())
                        .filter(time -> time > Progress.NO_TIME)
                        .map(Instant::ofEpochMilli),
                last.message());
    }

    private static StreamStatus.State state(GraphStatus round) {
        return switch (round.state()) {
            case CANCELLED -> StreamStatus.State.PAUSED;
            case FAILED, DAMAGED -> StreamStatus.State.FAILED;
            default -> StreamStatus.State.RUNNING;
        };
    }

    private GraphStatus last(List<GraphStatus> rounds) {
        if (rounds.isEmpty()) {
            throw new GraphNotFoundException("there is no stream " + series.stream() + "; start it");
        }
        return rounds.get(rounds.size() - 1);
    }

    /**
     * Waits until the round that runs now has completed.
     *
     * @throws TaskFailedException if the stream has failed
     * @throws GraphCancelledException if it is paused, or was started again meanwhile
     */
    public StreamStatus awaitRound() {
        series.look(rounds -> status(rounds).state() == StreamStatus.State.ENDED
                ? Map.of()
                : series.session().attach(last(rounds).id()).await());
        return status();
    }

    /** Waits for the end of a stream that was started {@linkplain StreamOptions#untilEnd() until its end}; throws as {@link #awaitRound}. */
    public StreamStatus await() {
        StreamStatus status = awaitRound();
        while (status.state() != StreamStatus.State.ENDED) {
            status = awaitRound();
        }
        return status;
    }

    /** Stops it until it is started again. Its open windows stay. */
    public void pause() {
        series.pause();
    }

    /** Stops it, and forgets its offsets and state. A new stream of its name reads all from the begin, and its sink takes that as new. */
    public void delete() {
        series.delete();
    }
}

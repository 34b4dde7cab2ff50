package io.akkord.stream;

import io.akkord.api.Experimental;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.PauseFence;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.stream.internal.SkipIds;
import io.akkord.stream.internal.round.Deletion;
import io.akkord.stream.internal.round.OpenRound;
import io.akkord.stream.internal.round.Resume;
import io.akkord.stream.internal.round.Series;
import io.akkord.stream.internal.round.SeriesCalls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Monitors and controls a stream that has been started. Discarding the handle does not stop the stream, and
 * {@link Streams#attach} returns a new handle. Handles are thread-safe.
 *
 * <pre>{@code
 * StreamHandle stream = Streams.in(akkord).attach("totals");
 * System.out.println("backlog: " + stream.status().lag());
 * stream.pause();
 * stream.resume();
 * }</pre>
 */
public final class StreamHandle {

    private final SeriesCalls calls;

    StreamHandle(Session session, String name) {
        this.calls = new SeriesCalls(Series.of(session, Names.require("stream", name)));
    }

    SeriesCalls calls() {
        return calls;
    }

    /**
     * Returns the stream's current state and its most recently recorded metrics.
     *
     * <p>This method does not throw for a failed stream, but reports the cause in {@link StreamStatus#message()}.
     * The equivalent command is {@code akkord stream status NAME}.
     *
     * @throws GraphNotFoundException if the stream does not exist
     */
    public StreamStatus status() {
        return calls.observe("the status", series -> series.look(rounds -> status(series, rounds)));
    }

    private static StreamStatus status(Series series, List<GraphStatus> rounds) {
        GraphStatus last = last(series, rounds);
        StreamFigures figures = StreamFigures.of(series.session(), rounds);
        StreamDetails details = StreamDetails.of(series.session(), rounds);
        StreamStatus.State state =
                StreamStatus.State.valueOf(figures.stateWith(last).name());
        Optional<String> message = switch (state) {
            case RUNNING -> details.message(last);
            case PAUSED ->
                PauseFence.isOpen(last)
                        ? Optional.of("the stream is paused")
                        : last.message().or(() -> Optional.of("it has read all that was available"));
            case FAILED ->
                last.message().or(() -> Optional.ofNullable(series.lostGraph().getMessage()));
            case ENDED -> last.message();
        };
        return new StreamStatus(
                state,
                figures.read(),
                figures.written(),
                figures.late(),
                figures.poison(),
                figures.rate(),
                figures.lag(),
                figures.watermark(),
                figures.asOf(),
                message,
                details.stateBytes(),
                details.losses(),
                Optional.of(details.held()).filter(held -> held != 0),
                details.heldBy());
    }

    private static GraphStatus last(Series series, List<GraphStatus> rounds) {
        if (rounds.isEmpty()) {
            throw new GraphNotFoundException("there is no stream " + series.stream() + "; start it");
        }
        return rounds.getLast();
    }

    /**
     * Blocks until the current round has completed, and returns the updated status. A round is a group of micro-batches
     * that lasts about 10 seconds. If the stream is idle, this method waits 10 seconds for new records, and then for
     * the round that processes them.
     *
     * @throws TaskFailedException if the stream has failed
     * @throws GraphCancelledException if the stream is paused, or was started again during the wait
     * @throws GraphNotFoundException if the stream does not exist
     */
    public StreamStatus awaitRound() {
        if (awaitLast()) {
            awaitLast();
        }
        return status();
    }

    private boolean awaitLast() {
        Series series = calls.series();
        return calls.areRecorded()
                ? calls.openRound(StreamHandle::openRound).map(calls::await).orElse(false)
                : series.look(rounds -> awaitLast(series, rounds));
    }

    /** Returns nothing if the stream has finished, and throws like {@link #await} if it has stopped otherwise. */
    private static Optional<OpenRound> openRound(Series series) {
        return series.look(rounds -> {
            GraphStatus last = last(series, rounds);
            if (!last.state().isFinal() && !PauseFence.isOpen(last)) {
                return Optional.of(OpenRound.of(series, last));
            }
            awaitLast(series, rounds);
            return Optional.empty();
        });
    }

    /** Returns whether the round was one that only leads to the next. */
    private static boolean awaitLast(Series series, List<GraphStatus> rounds) {
        GraphStatus last = last(series, rounds);
        StreamFigures.State state = StreamFigures.of(series.session(), rounds).stateWith(last);
        if (state == StreamFigures.State.PAUSED && last.state() != GraphStatus.State.COMPLETED) {
            throw new GraphCancelledException("stream " + series.stream() + " is paused; resume it, or start it again");
        }
        if (state == StreamFigures.State.FAILED) {
            series.await(last);
            throw series.lostGraph();
        }
        return state == StreamFigures.State.RUNNING && series.await(last);
    }

    /**
     * Blocks until the stream has processed its input, and returns the final status. This method returns normally only
     * for a stream that was started with {@link StreamOptions#untilEnd()} or {@link StreamOptions#availableNow()}. For
     * any other stream, it blocks as long as the stream runs.
     *
     * <p>If the stream has already finished, this method returns immediately. Spark calls this operation
     * {@code awaitTermination}.
     *
     * @throws TaskFailedException if the stream has failed
     * @throws GraphCancelledException if the stream is paused, or was started again during the wait
     * @throws GraphNotFoundException if the stream does not exist
     * @see #awaitRound()
     */
    public StreamStatus await() {
        if (calls.areRecorded()) {
            calls.awaitAll(StreamHandle::openRound);
            return status();
        }
        Series series = calls.series();
        while (true) {
            Optional<StreamStatus> end = series.look(rounds -> {
                awaitLast(series, rounds);
                return last(series, rounds).state().isFinal() ? Optional.of(status(series, rounds)) : Optional.empty();
            });
            if (end.isPresent()) {
                return end.get();
            }
        }
    }

    /**
     * Pauses the stream until it is resumed or started again. The stream keeps its state, and later continues after the
     * last batch that it wrote.
     *
     * <p>Producers are not paused, so the sources must retain their unread records until the stream resumes. Calls to
     * {@link #await()} throw a {@link GraphCancelledException} once the stream is paused.
     *
     * @see #resume()
     */
    public void pause() {
        calls.pause();
    }

    /**
     * Changes the pool, the priority or the weight of the present round and all later ones.
     *
     * @param change the new values; those that are not set stay as they are
     * @param by who makes the change, for the journal
     * @throws io.akkord.api.GraphRejectedException if the stream is not running, or its owner may not use the pool
     */
    @Experimental
    public void reassign(Sharing change, String by) {
        calls.run(
                "the reassignment",
                series -> StandingGraphs.reassignStream(series.session(), series.stream(), change, by));
    }

    /**
     * Resumes a paused or failed stream with its stored program and options. At least one worker must be available.
     *
     * <p>The stream continues from its stored offsets and state, and delivers any stored output. This method blocks
     * until a worker has restarted the stream, and the caller needs none of the program's classes. To change code or
     * options, for example to skip a poison record, call {@link RecordStream#start} instead.
     *
     * @throws io.akkord.stream.value.StreamException if the stream stopped before it could store its latest program
     * @throws GraphNotFoundException if the stream does not exist
     */
    public void resume() {
        takeOver(false, Optional.empty(), Optional.empty(), false);
    }

    /**
     * Resumes the stream like {@link #resume()}, and accepts any lost records that its sources report until the stream
     * has caught up. A later loss fails the stream again.
     *
     * <p>The stream keeps its state. For example, if Kafka retention has deleted unread records, reading continues at
     * the earliest remaining record.
     *
     * @throws io.akkord.stream.value.StreamException if the stream stopped before it could store its latest program
     * @throws GraphNotFoundException if the stream does not exist
     * @see StreamOptions#acceptingDataLoss()
     */
    public void resumeAcceptingDataLoss() {
        takeOver(true, Optional.empty(), Optional.empty(), false);
    }

    /**
     * Resumes the stream like {@link #resume()}, and skips the record that has stopped it. The record counts as a poison
     * record, and goes to the dead letter sink if there is one. Any other poison record fails the stream again.
     *
     * @param id the identifier that the stream's error message gives for the record
     * @throws IllegalArgumentException if the identifier does not have the form that error messages use
     * @throws io.akkord.stream.value.StreamException if the stream stopped before it could store its latest program
     * @throws GraphNotFoundException if the stream does not exist
     */
    public void resumeSkipping(String id) {
        takeOver(false, Optional.empty(), Optional.of(SkipIds.require(id)), false);
    }

    /**
     * Reprocesses the input from an earlier event time with the stream's stored program, sinks and options. See
     * {@link RecordStream#rewind} for the effects and restrictions.
     *
     * <p>This method needs a worker and blocks until the rewind is recorded, but does not wait for the reprocessing.
     *
     * @param time the event time from which results are emitted again
     * @throws io.akkord.stream.value.StreamException if the stream has not reached that time, uses processing time,
     *     needs records that a source no longer has, or has a sink that only appends and is not empty
     * @throws GraphNotFoundException if the stream does not exist
     */
    public void rewind(Instant time) {
        takeOver(false, Optional.of(time), Optional.empty(), false);
    }

    /**
     * Rewinds like {@link #rewind}, even into a sink that keeps the earlier results beside the new ones.
     *
     * @param time the event time from which results are emitted again
     */
    public void rewindAcceptingDuplicates(Instant time) {
        takeOver(false, Optional.of(time), Optional.empty(), true);
    }

    private void takeOver(
            boolean acceptsLosses, Optional<Instant> time, Optional<String> skip, boolean acceptsDuplicates) {
        calls.observe(
                "the last round", series -> last(series, series.rounds()).id().value());
        new Resume(calls.series().stream(), acceptsLosses, time, skip, acceptsDuplicates).run(calls);
    }

    /**
     * Stops the stream and deletes its offsets and state. Sinks first publish any buffered records, which requires a
     * worker. A new stream with the same name reads its sources from the beginning, and sinks treat its output as new.
     */
    public void delete() {
        new Deletion(calls).run();
    }
}

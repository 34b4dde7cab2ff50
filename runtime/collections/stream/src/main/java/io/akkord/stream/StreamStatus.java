package io.akkord.stream;

import java.time.Instant;
import java.util.Optional;

/**
 * Reports the state and metrics of a stream. The metrics are updated about every 10 seconds, or every 10 minutes while
 * the stream is idle. Counts cover the time since the first start or the last rewind.
 *
 * @param state whether the stream is running, paused, failed or finished
 * @param read the number of records read from all sources, without those whose results still wait for a sink
 * @param written the number of records that the sinks have accepted, excluding dead letters
 * @param late the number of records that missed at least one window because the window had closed
 * @param poison the number of poison records that were skipped
 * @param rate the number of records read per second
 * @param lag the amount of input that is unread or whose results wait for a sink, in records for Kafka topics and in
 *     bytes for text files
 * @param watermark the event time up to which windows have closed
 * @param asOf when the metrics were recorded; if this time stops advancing, a read is being retried, or a call to a
 *     sink has not returned
 * @param message why the stream is not running, or what it is waiting for
 * @param stateBytes the size of the keyed state in the checkpoint store
 * @param losses the number of data losses in sources and sinks that the stream has accepted
 * @param held the number of records that keyed operators hold back until the watermark passes them; empty if there are none
 * @param heldBy the split that the watermark waits for, if any records are held back
 */
public record StreamStatus(
        State state,
        long read,
        long written,
        long late,
        long poison,
        double rate,
        long lag,
        Optional<Instant> watermark,
        Optional<Instant> asOf,
        Optional<String> message,
        long stateBytes,
        long losses,
        Optional<Long> held,
        Optional<String> heldBy) {

    /** Creates a status in which no record is held back. */
    public StreamStatus(
            State state,
            long read,
            long written,
            long late,
            long poison,
            double rate,
            long lag,
            Optional<Instant> watermark,
            Optional<Instant> asOf,
            Optional<String> message,
            long stateBytes,
            long losses) {
        this(
                state,
                read,
                written,
                late,
                poison,
                rate,
                lag,
                watermark,
                asOf,
                message,
                stateBytes,
                losses,
                Optional.empty(),
                Optional.empty());
    }

    /** Creates a status in which {@code stateBytes} and {@code losses} are zero. */
    public StreamStatus(
            State state,
            long read,
            long written,
            long late,
            long poison,
            double rate,
            long lag,
            Optional<Instant> watermark,
            Optional<Instant> asOf,
            Optional<String> message) {
        this(state, read, written, late, poison, rate, lag, watermark, asOf, message, 0, 0);
    }

    /** Lists the lifecycle states of a stream. */
    public enum State {
        /** The stream is processing records or waiting for input. */
        RUNNING,
        /** The stream was paused, or has completed a run with {@link StreamOptions#availableNow()}. */
        PAUSED,
        /** The stream stopped because of an error, and can be resumed after the cause is fixed. */
        FAILED,
        /** The stream has finished permanently after a run with {@link StreamOptions#untilEnd()}. */
        ENDED
    }
}

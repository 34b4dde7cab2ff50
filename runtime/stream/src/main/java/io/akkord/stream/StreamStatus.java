package io.akkord.stream;

import java.time.Instant;
import java.util.Optional;

/**
 * A stream now, with the figures of its last completed round: of up to 10 s ago, or one batch.
 *
 * @param lag what is there and not read: records of topics, bytes of files
 * @param watermark the windows that end by it are written, or are in the next batch
 * @param message why it does not run, or what it waits for
 */
public record StreamStatus(
        State state,
        long read,
        long written,
        long late,
        long poison,
        long lag,
        Optional<Instant> watermark,
        Optional<String> message) {

    public enum State {
        RUNNING,
        PAUSED,
        FAILED,
        ENDED
    }
}

package io.akkord.storage.internal.store;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The clock of a local file system, which advances in ticks. A file that is written twice within one tick keeps its modification
 * time. As in Git's rule for racy timestamps, such a time identifies the contents only once its tick has passed.
 */
public final class FileClock {
    static final Duration TICK = Duration.ofMillis(20);

    /** FAT counts in steps of two seconds, and some network file systems in whole seconds. */
    private static final Duration COARSE_TICK = Duration.ofSeconds(2).plus(TICK);

    private FileClock() {}

    /** Waits until any further change to these local files gives them another version. */
    public static void awaitNextTick(List<Entry> files) throws InterruptedIOException {
        for (Entry file : files) {
            if (file.location().isLocal() && file.size() >= 0) {
                Instant modified = Instant.parse(file.actual().version());
                Duration tick = modified.get(ChronoField.NANO_OF_SECOND) == 0 ? COARSE_TICK : TICK;
                Duration age = Duration.between(modified, Instant.now());
                // A time far in the future is of another clock, for which no wait would help.
                if (age.abs().compareTo(tick) < 0) {
                    sleep(tick.minus(age), file);
                }
            }
        }
    }

    /** The file system's clock is real even in a session with virtual time. */
    private static void sleep(Duration time, Entry file) throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis() + 1);
        } catch (InterruptedException e) {
            throw Retries.interrupted(file.location());
        }
    }
}

package io.akkord.actors.statistics;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** How the writes of this node's supervisors fare. */
public final class JournalWrites {
    private static final Duration TOO_LONG = Duration.ofSeconds(10);

    /** So long a failure counts if no write follows it: its graph may have gone to another coordinator. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Histogram times = new Histogram();

    /** When each write under way began, by its writer; the oldest first. */
    private final Map<Object, Long> underWay = new LinkedHashMap<>();

    private long failures;
    private boolean lastFailed;
    private long failedNanos;

    JournalWrites(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void begun(Object writer) {
        underWay.put(writer, nanoTime.getAsLong());
    }

    synchronized void committed(Object writer) {
        Long began = underWay.remove(writer);
        if (began != null) {
            times.add((nanoTime.getAsLong() - began) / 1_000);
            lastFailed = false;
        }
    }

    /** A writer that ends with a write under way does so because that has failed. */
    synchronized void ended(Object writer) {
        if (underWay.remove(writer) != null) {
            failures++;
            lastFailed = true;
            failedNanos = nanoTime.getAsLong();
        }
    }

    synchronized boolean hasLastFailed() {
        return lastFailed;
    }

    public synchronized Histogram times() {
        return times.copy();
    }

    public synchronized long failures() {
        return failures;
    }

    /** What speaks against the journal at this moment, for people. */
    public synchronized Optional<String> trouble() {
        long now = nanoTime.getAsLong();
        if (lastFailed && now - failedNanos < REMEMBERED.toNanos()) {
            return Optional.of("the last write to the journal has failed; see the log for the cause");
        }
        return underWay.values().stream()
                .findFirst()
                .map(began -> Duration.ofNanos(now - began))
                .filter(age -> age.compareTo(TOO_LONG) > 0)
                .map(age -> "a write to the journal has been in progress for " + age.toSeconds() + " s");
    }
}

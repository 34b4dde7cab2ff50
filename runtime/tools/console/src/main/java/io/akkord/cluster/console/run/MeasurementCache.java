package io.akkord.cluster.console.run;

import io.akkord.actors.measure.Measurement;
import io.akkord.actors.measure.MeasurementLines;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Delays;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Caches the latest measurements of a source, and reads newer ones on demand. What cannot be read is missing. Safe for
 * use by several threads.
 */
public final class MeasurementCache {

    /** As {@link io.akkord.actors.measure.MeasurementFiles#read}. */
    interface Log {
        AdminReply.Measurements read(long file, long offset) throws IOException;
    }

    private static final int KEPT = 100_000;

    private final Log log;

    /** Coordinators that share a directory write each line once each. */
    private final Set<Measurement> all = new LinkedHashSet<>();

    private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
    private volatile AdminReply.Measurements last = new AdminReply.Measurements("", 0, 0);

    MeasurementCache(Log log) {
        this.log = log;
    }

    /** In the order in which they were written; after the patience, those that are read. */
    public List<Measurement> all(Duration patience) {
        Delays.completeOnTimeout(
                        readOn().handle((done, failure) -> true), false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return known();
    }

    /** As far as they are read. */
    public synchronized List<Measurement> known() {
        return List.copyOf(all);
    }

    private synchronized CompletableFuture<Void> readOn() {
        if (reading.isDone()) {
            reading = CompletableFuture.runAsync(this::readAll, DaemonThreads.executor("akkord-console"));
        }
        return reading;
    }

    private void readAll() {
        try {
            do {
                last = log.read(last.file(), last.offset());
                add(last.lines()
                        .lines()
                        .flatMap(line -> MeasurementLines.parse(line).stream())
                        .toList());
            } while (!last.lines().isEmpty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void add(List<Measurement> more) {
        all.addAll(more);
        for (Iterator<Measurement> oldest = all.iterator(); all.size() > KEPT; oldest.remove()) {
            oldest.next();
        }
    }
}

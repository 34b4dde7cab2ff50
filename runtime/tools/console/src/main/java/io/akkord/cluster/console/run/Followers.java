package io.akkord.cluster.console.run;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Delays;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The graphs that somebody looks at. Each is read on in a thread of its own, at most twice a second however many ask, and not at all
 * while nobody does. Safe for use by several threads.
 */
public final class Followers {

    private static final int KEPT = 4;
    private static final Duration FRESH = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofMillis(300);
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** @param isBehind whether events are still being read */
    public record Sight(Follower follower, boolean isBehind) {}

    private record Reading(Follower follower, CompletableFuture<Void> done, long beganNanos) {}

    private final GraphSource source;
    private final long mostBytes;
    private final Map<GraphId, Reading> readings = new LinkedHashMap<>(KEPT, 0.75f, true);

    /** @param mostBytes of the heap for all of them; those that were looked at least lately go first */
    public Followers(GraphSource source, long mostBytes) {
        this.mostBytes = mostBytes;
        this.source = source;
    }

    /**
     * The graph as it is now, or after a moment as far as it is read.
     *
     * @throws AkkordException if the source refuses, or does not answer
     */
    public Sight of(GraphId graph) {
        Reading reading = readOn(graph);
        Follower follower = reading.follower();
        boolean isDone = Delays.completeOnTimeout(
                        reading.done().thenApply(done -> true), false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!isDone && source.isLive() && follower.silentNanos() > SILENCE.toNanos()) {
            throw new ClusterUnavailableException("no coordinator answers");
        }
        if (!isDone && follower.isEmpty()) {
            throw new ClusterUnavailableException("the journal is still being read");
        }
        return new Sight(follower, !isDone);
    }

    private synchronized Reading readOn(GraphId graph) {
        Reading last = readings.get(graph);
        if (last != null && (!last.done().isDone() || System.nanoTime() - last.beganNanos() < FRESH.toNanos())) {
            return last;
        }
        Follower follower = last == null ? new Follower(source, graph, mostBytes) : last.follower();
        Reading next = new Reading(
                follower,
                CompletableFuture.runAsync(follower::readOn, DaemonThreads.executor("akkord-console")),
                System.nanoTime());
        readings.put(graph, next);
        while (readings.size() > KEPT || (readings.size() > 1 && bytes() > mostBytes)) {
            readings.remove(readings.keySet().iterator().next());
        }
        return next;
    }

    private long bytes() {
        return readings.values().stream()
                .mapToLong(reading -> reading.follower().bytes())
                .sum();
    }
}

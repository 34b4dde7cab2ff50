package io.akkord.core.supervisor.host;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Decides when an idle supervisor stops. After the graph's end its ticks become rare, so that thousands of finished graphs cost no
 * processor time.
 */
final class Expiry {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LAST_PAUSE = Duration.ofSeconds(16);

    private final GraphContext graph;
    private final IdleSupervisorRetention retention;
    private final BooleanSupplier holdsOnlyCopy;
    private boolean isEnded;
    private long position = Long.MAX_VALUE;
    private Duration pause = FIRST_PAUSE;
    private long endedNanos;

    /** @param holdsOnlyCopy whether results that a client may want would be lost with the supervisor */
    Expiry(GraphContext graph, BooleanSupplier holdsOnlyCopy) {
        this.graph = graph;
        this.retention = graph.host().settings().retention();
        this.holdsOnlyCopy = holdsOnlyCopy;
    }

    /** Whether a tick has seen the graph's end. */
    boolean isEnded() {
        return isEnded;
    }

    /** Called in each tick after the graph's end. Returns the time until the next one. */
    Duration nextPause() {
        if (!isEnded) {
            isEnded = true;
            endedNanos = graph.nanos();
            position = retention.ended(graph.scheduler().taskCount());
        }
        Duration next = pause;
        Duration twice = pause.plus(pause);
        if (twice.compareTo(LAST_PAUSE) <= 0 && twice.compareTo(linger()) < 0) {
            pause = twice;
        }
        return next;
    }

    /** The graph's end counts as a question, because a client may have waited for it in silence. */
    boolean isDue(long nanosSinceQuestion) {
        long idleNanos = isEnded ? Math.min(nanosSinceQuestion, graph.nanos() - endedNanos) : nanosSinceQuestion;
        return idleNanos > linger().toNanos();
    }

    private Duration linger() {
        return holdsOnlyCopy.getAsBoolean() ? retention.longest() : retention.from(position);
    }
}

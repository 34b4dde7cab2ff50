package io.akkord.core.scaling;

import java.time.Duration;
import java.util.Collection;

/**
 * The number of workers that would do the expected work in a given time. A graph asks for its work divided by that time, in
 * slots, but for no more than it has tasks that can run: a long chain needs one. The shares of all graphs are added before they
 * are rounded up, so that many small graphs ask for one worker together. The slots that are busy are always asked for,
 * because a cluster that keeps up with its arrivals has no queue. Whoever acts on the number does the damping.
 */
public final class DesiredWorkers {
    /** Work that is over sooner would be done before a new worker has started and joined. */
    public static final Duration USUAL_TARGET = Duration.ofSeconds(30);

    /** Completions are reported with a varying delay, which must not round a fully busy worker up to two. */
    private static final double BUSY_TOLERANCE = 0.05;

    private DesiredWorkers() {}

    /** The workers that have so many slots; none for 0 or fewer. */
    public static int of(double slots, double slotsEach) {
        return slots > 0 ? Math.max(1, (int) Math.ceil(slots / slotsEach)) : 0;
    }

    /** Above zero if any task can run. Those of several coordinators may be added. */
    public static double slots(Collection<Demand> graphs, double busySlots, Duration target) {
        double targetMicros = target.toNanos() / 1_000.0;
        double forWork = graphs.stream()
                .mapToDouble(graph -> Math.min(graph.runnable(), Math.max(1, graph.workMicros()) / targetMicros))
                .sum();
        return Math.max(forWork, busySlots - BUSY_TOLERANCE);
    }
}

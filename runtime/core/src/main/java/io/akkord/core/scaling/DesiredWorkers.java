package io.akkord.core.scaling;

import java.time.Duration;
import java.util.Collection;

/**
 * The number of workers that would do the expected work in a given time. A graph asks for its work divided by that time, in
 * slots, but for no more than it has tasks that can run: a long chain needs one. The shares of all graphs are added before they
 * are rounded up, so that many small graphs ask for one worker together. It has no memory: whoever acts on it does the damping.
 */
public final class DesiredWorkers {
    /** Work that is over sooner would be done before a new worker has started and joined. */
    public static final Duration USUAL_TARGET = Duration.ofSeconds(30);

    private DesiredWorkers() {}

    /**
     * Zero only if no task can run.
     *
     * @param slotsEach of a worker, at least 1
     * @param target in which the work is to be done, at least a microsecond
     */
    public static int of(Collection<Demand> graphs, double slotsEach, Duration target) {
        return of(slots(graphs, target), slotsEach);
    }

    /** The workers that have so many slots; none for 0 or fewer. */
    public static int of(double slots, double slotsEach) {
        return slots > 0 ? Math.max(1, (int) Math.ceil(slots / slotsEach)) : 0;
    }

    /** Above zero if any task can run. Those of several coordinators may be added. */
    public static double slots(Collection<Demand> graphs, Duration target) {
        double targetMicros = target.toNanos() / 1_000.0;
        return graphs.stream()
                .mapToDouble(graph -> Math.min(graph.runnable(), Math.max(1, graph.workMicros()) / targetMicros))
                .sum();
    }
}

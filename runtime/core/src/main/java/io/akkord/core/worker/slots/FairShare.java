package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.GraphQueue;
import java.util.List;

/**
 * Divides a worker's time among graphs in proportion to their weights. This is stride scheduling (Waldspurger and Weihl
 * 1995) with the virtual time of WF2Q+ (Bennett and Zhang 1997).
 *
 * <p>A graph's pass grows by the time of its tasks divided by its weight, and the graph is eligible once the virtual time
 * has reached its pass. The virtual time grows by the time of all tasks divided by the weights of all waiting graphs, so
 * it also advances while only new graphs run. A graph that arrives or returns starts there, so it is owed nothing.
 *
 * <p>A new graph is in its <i>opening</i>. It runs when no older graph is eligible, or when it has waited for the virtual
 * time of a mean task. Taking turns would make short workflows that arrive together all finish last, so the opening
 * lasts for several tasks if they become ready one at a time. The graph pays for them afterwards.
 */
final class FairShare {

    private static final int OPENING_TASKS = 16;
    private static final long OPENING_MICROS = 5_000_000;

    private double virtualTime;

    /** The run time that the virtual time does not include yet. */
    private double servedMicros;

    /** The mean run time of the tasks of all graphs, exponentially weighted. */
    private double meanMicros = 1;

    /** A graph has a ready task after it had none. */
    void join(GraphQueue queue) {
        queue.pass = Math.max(queue.pass, virtualTime);
        if (queue.arrival == 0) {
            queue.openingPass = queue.pass;
            queue.openingTasks = OPENING_TASKS;
            queue.openingMicros = OPENING_MICROS;
        }
    }

    /**
     * Advances the virtual time so that at least one waiting graph is eligible. It never overtakes a graph that
     * is past its opening, because new graphs would then wait until that graph has caught up. While new graphs wait,
     * up to one task of the excess is carried over, so that they do not get every second turn.
     */
    void advance(List<GraphQueue> waiting) {
        boolean hasOpening = false;
        double weights = 0;
        double earliest = Double.MAX_VALUE;
        double limit = Double.MAX_VALUE;
        for (GraphQueue queue : waiting) {
            weights += queue.weight;
            earliest = Math.min(earliest, start(queue));
            if (isOpening(queue)) {
                hasOpening = true;
            } else {
                limit = Math.min(limit, queue.pass);
            }
        }
        if (!waiting.isEmpty()) {
            double reached = virtualTime + servedMicros / weights;
            virtualTime = Math.max(virtualTime, Math.max(earliest, Math.min(limit, reached)));
            servedMicros = Math.max(0, reached - virtualTime) * weights;
        }
        servedMicros = hasOpening ? Math.min(servedMicros, meanMicros) : 0;
    }

    /** Returns a negative number if the first graph is to run before the other. */
    int compare(GraphQueue one, GraphQueue other) {
        int byEligibility = Boolean.compare(start(one) > virtualTime, start(other) > virtualTime);
        return byEligibility != 0 ? byEligibility : Double.compare(due(one), due(other));
    }

    /** Charges a graph with the expected time of a task that begins. */
    void begin(GraphQueue queue, long expectedMicros) {
        if (isOpening(queue)) {
            queue.pass = Math.max(queue.pass, virtualTime);
            queue.openingTasks = queue.size() == 0 ? queue.openingTasks - 1 : 0;
        }
        queue.pass += (double) expectedMicros / queue.weight;
    }

    /** Replaces the expected time of a task with the time that it took. */
    void ran(GraphQueue queue, long expectedMicros, long micros) {
        queue.pass += (double) (micros - expectedMicros) / queue.weight;
        queue.openingMicros -= micros;
        servedMicros += micros;
        meanMicros = Math.max(1, (meanMicros * 7 + micros) / 8);
    }

    private static boolean isOpening(GraphQueue queue) {
        return queue.openingTasks > 0 && queue.openingMicros > 0;
    }

    private static double start(GraphQueue queue) {
        return isOpening(queue) ? queue.openingPass : queue.pass;
    }

    private double due(GraphQueue queue) {
        return isOpening(queue) ? queue.openingPass + meanMicros / queue.weight : queue.pass;
    }
}

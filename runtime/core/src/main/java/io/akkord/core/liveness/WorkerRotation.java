package io.akkord.core.liveness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Spreads small graphs over the workers. A graph prefers the first of equally loaded workers, and several graphs may choose at once, so
 * each gets the workers in a rotated order. Graphs that follow each other without overlap keep the same order, and so a warm worker.
 * Safe for use by several threads.
 */
public final class WorkerRotation {

    private long next;

    /** Returns the turn of a graph that starts. */
    public synchronized long begin() {
        return next++;
    }

    /** The graph with this turn has ended. */
    public synchronized void end(long turn) {
        if (next == turn + 1) {
            next = turn;
        }
    }

    public static <T> List<T> order(List<T> workers, long turn) {
        List<T> rotated = new ArrayList<>(workers);
        Collections.rotate(rotated, -Math.floorMod(turn, Math.max(1, workers.size())));
        return rotated;
    }
}

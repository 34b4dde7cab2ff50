package io.akkord.simulation.engine;

import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;

/** A simulation that follows from a seed, and that runs once. */
public interface SeededRun {

    /** Runs to the end, or throws the first violation of an invariant. */
    void run();

    VirtualTime time();

    /** Returns the committed events, graph by graph. */
    List<GraphEvent> events();

    /** Describes the cluster as it is now, for a report of what went wrong. */
    String describe();
}

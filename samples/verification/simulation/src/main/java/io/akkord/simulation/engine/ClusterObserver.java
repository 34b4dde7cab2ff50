package io.akkord.simulation.engine;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;

/** Is told what really happens in a simulated cluster, whatever its schedulers believe. */
public interface ClusterObserver {
    ClusterObserver NONE = new ClusterObserver() {};

    /** A body begins on the worker with this number. */
    default void began(int worker, TaskRow row) {}

    /** A body has returned or thrown. A body that dies with its worker is not reported. */
    default void ended(int worker, TaskRow row, boolean hasFailed) {}

    /** An event has become durable. */
    default void committed(String graph, GraphEvent event) {}
}

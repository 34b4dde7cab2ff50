package io.akkord.cluster.http;

import io.akkord.cluster.http.server.Route;
import io.akkord.cluster.monitor.NodeStatus;
import java.util.List;

/** The console on a port. */
public interface ConsoleRoutes extends AutoCloseable {

    /** Found by {@link java.util.ServiceLoader}: a coordinator without it has no console. */
    interface Provider {
        ConsoleRoutes open(NodeStatus vitals);
    }

    List<Route> routes();

    /** The path and query of its first page. */
    String entry();

    @Override
    void close();
}

package io.akkord.persistence.store;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;

/** The persistence ids under which a journal keeps the histories of graphs. */
public final class GraphHistories {

    private static final String PREFIX = "graph|";

    private GraphHistories() {}

    /** The persistence id of a graph, whether or not a journal has it. */
    public static String idOf(GraphId graph) {
        return idOfKey(graph.key());
    }

    /** As {@link #idOf(GraphId)}, by the graph's key. */
    public static String idOfKey(String key) {
        return PREFIX.concat(key);
    }

    /** As {@link #idOf(GraphId)}, by the graph's name. */
    public static String idOf(String graph) {
        return idOf(new GraphId(graph));
    }

    public static boolean isGraph(String persistenceId) {
        return persistenceId.startsWith(PREFIX);
    }

    /** The graph of a persistence id that {@link #isGraph is a graph's}. */
    public static GraphId graphOf(String persistenceId) {
        return ApiAccess.INSTANCE.graphIdOfKey(keyOf(persistenceId));
    }

    /** As {@link #graphOf}, but only the graph's key. */
    public static String keyOf(String persistenceId) {
        return persistenceId.substring(PREFIX.length());
    }
}

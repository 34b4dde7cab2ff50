package io.akkord.cluster.console.run;

import io.akkord.actors.client.ClusterAdmin;
import io.akkord.api.GraphId;
import io.akkord.core.admin.GraphListing;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.ListedGraph;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Searches a cluster that has no index yet, by asking each graph. That is costly, so a graph that has ended is asked only every
 * few minutes, and the longer a survey takes, the longer its result is used. Safe for use by several threads.
 */
final class UnindexedGraphs {
    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(5);
    private static final int THRIFT = 10;

    private GraphListing listing = new GraphListing();
    private long dueNanos = System.nanoTime();
    private long forgetNanos = dueNanos;

    synchronized GraphPage search(ClusterAdmin admin, GraphQuery query, String cursor, int limit) {
        long began = System.nanoTime();
        if (began - dueNanos >= 0) {
            if (began - forgetNanos >= 0) {
                listing = new GraphListing();
                forgetNanos = began + FORGOTTEN_AFTER.toNanos();
            }
            listing = survey(admin);
            dueNanos = began + THRIFT * (System.nanoTime() - began);
        }
        return listing.search(query, cursor, limit);
    }

    private GraphListing survey(ClusterAdmin admin) {
        Set<GraphId> open = new HashSet<>(admin.ids(false));
        GraphListing next = new GraphListing();
        for (GraphId graph : admin.ids(true)) {
            listing.get(graph)
                    .filter(known -> known.summary().status().state().isFinal() && !open.contains(graph))
                    .or(() -> admin.describe(graph).map(ListedGraph::of))
                    .ifPresent(next::put);
        }
        return next;
    }
}

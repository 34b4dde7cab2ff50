package io.akkord.core.catalogue;

import io.akkord.api.GraphId;
import io.akkord.core.allocation.PoolUse;
import io.akkord.core.allocation.Pools;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.quota.Accounts;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** What a {@link Catalogue} needs from its coordinator. Callbacks must run on the catalogue's thread, and may run at once. */
public interface CatalogueHost {
    /** Returns the address to which supervisors reply. */
    Recipient<CatalogueCommand> address();

    /** Sends a command to a graph, and starts its supervisor if necessary. */
    void tell(String graph, GraphCommand command);

    /**
     * Commits events to the catalogue's history, applies them to its state and runs the callback. The catalogue must receive no
     * command and run no timer meanwhile.
     *
     * @param replacesHistory whether all earlier events may be deleted afterward
     */
    void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then);

    /** Reads the index entries of those graphs that are passivated or have ended. If the index fails, there are none. */
    void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then);

    /** Deletes a limited number of the name records of graphs that ended before a time, and reports how many it deleted. */
    void expireNames(long beforeMillis, int limit, IntConsumer then);

    /** Deletes the tombstones that were left by graphs which were pruned before a time. */
    default void expireTombstones(long beforeMillis) {}

    /** Notes in the index when a scattered value was last used. */
    default void used(GraphId graph, long wallMillis) {}

    /** Whether the journal is a database that can lose its last commits in a failover. */
    default boolean mayLoseCommits() {
        return false;
    }

    /** Returns the workers whose slots the allocator hands out. */
    default ClusterLoad loads() {
        return new ClusterLoad();
    }

    default Pools pools() {
        return Pools.NONE;
    }

    /** Called once a second with the use of each pool. */
    default void onPools(List<PoolUse> use) {}

    /** Called once a second with the numbers for monitoring. */
    default void onTick(int openGraphs, Map<String, Accounts.Use> useByOwner) {}
}

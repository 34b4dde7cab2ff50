package io.akkord.cluster.console;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.cluster.console.page.Site;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.cluster.http.ConsoleRoutes;
import io.akkord.cluster.monitor.NodeStatus;
import java.util.Optional;

/** The console on the HTTP port of a coordinator, which it asks as a client does. */
public final class CoordinatorConsole implements ConsoleRoutes.Provider {

    @Override
    public ConsoleRoutes open(NodeStatus vitals) {
        RunningCluster cluster = new RunningCluster(() -> vitals.life()
                .orElseThrow(() ->
                        new ClusterUnavailableException("this coordinator is not currently a member of a cluster"))
                .runtime()
                .session());
        return Site.asGuest(cluster, Optional.empty());
    }
}

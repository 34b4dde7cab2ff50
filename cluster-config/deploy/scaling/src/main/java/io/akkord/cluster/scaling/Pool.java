package io.akkord.cluster.scaling;

import com.typesafe.config.Config;
import io.akkord.cluster.settings.HostPort;
import io.akkord.core.scaling.ScalingRules;
import java.util.Comparator;
import java.util.List;

/**
 * The workers that one scaler looks after.
 *
 * @param name unique in its cluster
 * @param coordinators of that cluster, at least one
 * @param config with which the scaler reaches them
 */
public record Pool(String name, List<HostPort> coordinators, Config config, ScalingRules rules) {

    public Pool {
        coordinators = coordinators.stream()
                .sorted(Comparator.comparing(HostPort::toString))
                .toList();
    }

    /** Tells it from the pools of other clusters on the same platform, whose workers would look as if they never joined. */
    public String id() {
        return name + "-" + coordinators.getFirst().toString().replaceAll("[^A-Za-z0-9.]+", "-");
    }
}

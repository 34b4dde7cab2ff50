package io.akkord.cluster.http.health;

import io.akkord.actors.node.NodeSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.execution.space.SpaceGauge;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The disks that a node writes to. */
public final class Disks {
    private Disks() {}

    /** By the last word of their settings; a database and a bucket are none. */
    public static Map<String, SpaceGauge> of(NodePlan plan) {
        NodeSettings.Storage storage = plan.settings().storage();
        Map<String, Path> places = new TreeMap<>();
        if (plan.is(Role.COORDINATOR) && !storage.backend().isShared()) {
            places.put("journal", storage.journal());
            places.put("snapshots", storage.snapshots());
        }
        if (plan.is(Role.WORKER)) {
            places.put("spill", storage.spill());
        }
        if (plan.is(Role.COORDINATOR) || plan.is(Role.WORKER)) {
            storage.checkpoints().directory().ifPresent(directory -> places.put("checkpoints", directory));
        }
        Map<String, SpaceGauge> disks = new TreeMap<>();
        places.forEach((name, directory) -> disks.put(name, SpaceGauge.of(List.of(directory), storage.limits())));
        return disks;
    }
}

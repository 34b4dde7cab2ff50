package io.akkord.cluster.settings;

import io.akkord.api.SettingsException;
import java.util.List;

/** Whom a node joins. */
final class JoinList {

    private final List<HostPort> join;
    private final String said;

    JoinList(List<HostPort> join, CheckedConfig checked) {
        this.join = join;
        this.said = "akkord.join is " + join + " (" + checked.origin(SettingTable.JOIN) + ")";
    }

    /** Nobody is known before discovery is asked. */
    List<HostPort> withDiscovery(boolean hasOwnJournal) {
        if (!join.isEmpty()) {
            throw new SettingsException(said + ", but akkord.discovery.method finds the coordinators; set only one");
        }
        if (hasOwnJournal) {
            throw new SettingsException(
                    "akkord.discovery.method is set on a coordinator with the LevelDB journal, which"
                            + " belongs to it alone. Keep the journal in a database: profile postgresql");
        }
        return join;
    }

    /** With LevelDB a coordinator is alone: a second one would have a journal of its own, and so other graphs. */
    List<HostPort> ofOnlyCoordinator() {
        if (!join.isEmpty()) {
            throw new SettingsException(said
                    + " on a coordinator, but the LevelDB journal belongs to a single coordinator. Start this node"
                    + " without the role coordinator, or without akkord.join as a cluster of its own, or keep the"
                    + " journal in a database: profile postgresql");
        }
        return join;
    }

    List<HostPort> without(HostPort self) {
        return join.stream().filter(at -> !at.equals(self)).distinct().toList();
    }
}

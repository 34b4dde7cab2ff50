package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.actors.node.NodeSettings;
import io.akkord.cluster.discovery.Discovery;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.persistence.postgres.PostgresAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a node needs to know before it starts, read and checked.
 *
 * @param config the whole configuration, for the actor system
 * @param name name of the actor system
 * @param roles at least one
 * @param host address of this node
 * @param port port of this node, 0 for any free one
 * @param join coordinators to join, without this node itself; empty if this node starts the cluster, or with {@link Discovery}
 * @param directory everything on disk stands below it unless set otherwise
 * @param settings what the actors need
 * @param minFreeSpace bytes that must be free where a LevelDB journal is
 * @param database the journal's database; empty with LevelDB
 */
public record NodePlan(
        Config config,
        String name,
        Set<Role> roles,
        String host,
        int port,
        List<HostPort> join,
        Path directory,
        NodeSettings settings,
        long minFreeSpace,
        Optional<PostgresAccess> database) {

    public NodePlan {
        roles = Set.copyOf(EnumSet.copyOf(roles));
        join = List.copyOf(join);
    }

    /** Whether there may be coordinators beside this node. */
    public boolean joinsOthers() {
        return !join.isEmpty() || discovers();
    }

    /** Whether the node is a coordinator of a shared journal. */
    public boolean needsLease() {
        return is(Role.COORDINATOR) && database.isPresent();
    }

    /** Whether the node finds the coordinators by their leases. */
    public boolean discoversInDatabase() {
        return new CheckedConfig(config).choice(SettingTable.DISCOVERY).equals("database");
    }

    public boolean discovers() {
        return SettingsReader.discovery(config).isPresent();
    }

    /**
     * The coordinators to join at this moment, without this node itself. Blocks while {@link Discovery} is asked.
     *
     * @throws io.akkord.api.ClusterUnavailableException if that names none
     */
    public List<HostPort> coordinators() {
        if (!discovers()) {
            return join;
        }
        List<HostPort> others = new ArrayList<>(SettingsReader.cluster(config));
        others.remove(Endpoint.of(config).known());
        return others;
    }

    /** Whether others can find the node: it has a port that they can know, or a journal that they share. */
    public boolean canBeFound() {
        return port != 0 || database.isPresent();
    }

    /** The same node in no cluster: it opens no port for control messages, lets nobody else in at that for results,
     * and starts in a fraction of the time. */
    public NodePlan alone() {
        NodeSettings.Transfer open = settings.transfer();
        NodeSettings closed = new NodeSettings(
                settings.coordinator(),
                settings.worker(),
                new NodeSettings.Transfer(open.host(), open.port(), open.range(), SecretHandshake.ofThisProcess()),
                settings.storage(),
                settings.allow(),
                settings.code(),
                settings.access());
        return new NodePlan(
                StandaloneSettings.of(config),
                name,
                roles,
                host,
                port,
                join,
                directory,
                closed,
                minFreeSpace,
                database);
    }

    /** Whether the node is in no cluster. */
    public boolean isAlone() {
        return config.getString("akka.actor.provider").equals("local");
    }

    public boolean is(Role role) {
        return roles.contains(role);
    }
}

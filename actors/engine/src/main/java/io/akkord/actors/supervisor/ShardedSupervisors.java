package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.cluster.sharding.ShardCoordinator;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.DataCentres;
import io.akkord.actors.membership.Members;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;

/**
 * Supervisors that Akka Cluster Sharding spreads over the coordinators. Other nodes send through the shard region of a coordinator. They have
 * no proxies of their own, because every proxy must acknowledge each move of a shard, and works only once all members know its node.
 */
final class ShardedSupervisors implements Supervisors {

    private static final EntityTypeKey<GraphCommand> DURABLE = EntityTypeKey.create(GraphCommand.class, "graph");
    private static final EntityTypeKey<GraphCommand> TRANSIENT =
            EntityTypeKey.create(GraphCommand.class, "transient-graph");

    private final ActorSystem<?> system;
    private final boolean isCoordinator;

    ShardedSupervisors(ActorSystem<?> system) {
        this.system = system;
        this.isCoordinator = Cluster.get(system).selfMember().hasRole(NodeSettings.COORDINATOR);
    }

    @Override
    public void start(Environment environment) {
        if (!isCoordinator) {
            return;
        }
        environment.watchTimeline(system);
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(entity(DURABLE, environment).withStopMessage(GraphSupervisor.stop()));
        // They cannot move: what is of them is in their actors. So new coordinators get new ones only.
        sharding.init(entity(TRANSIENT, environment)
                .withAllocationStrategy(new ShardCoordinator.LeastShardAllocationStrategy(Integer.MAX_VALUE, 1)));
    }

    private static Entity<GraphCommand, ?> entity(EntityTypeKey<GraphCommand> type, Environment environment) {
        return Entity.of(type, entity -> Supervisors.behavior(entity.getEntityId(), environment))
                .withRole(NodeSettings.COORDINATOR)
                .withDataCenter(DataCentres.COORDINATORS)
                .withEntityProps(DispatcherSelector.defaultDispatcher());
    }

    @Override
    public void tell(String graph, GraphCommand command) {
        EntityTypeKey<GraphCommand> type = new GraphId(graph).isTransient() ? TRANSIENT : DURABLE;
        if (isCoordinator) {
            ClusterSharding.get(system)
                    .entityRefFor(type, graph, DataCentres.COORDINATORS)
                    .tell(command);
        } else {
            String region =
                    system.settings().config().getString("akka.cluster.sharding.guardian-name") + "/" + type.name();
            Members.preferredCoordinator(system)
                    .ifPresent(node -> ActorRefResolver.get(system)
                            .<ShardingEnvelope<GraphCommand>>resolveActorRef(Addresses.path(node, region))
                            .tell(new ShardingEnvelope<>(graph, command)));
        }
    }
}

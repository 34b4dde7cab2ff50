package io.akkord.actors.supervisor;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.index.RestingSupervisor;
import io.akkord.actors.membership.Addresses;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.log.LogFields;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.Map;

/**
 * The supervisors of all graphs, each reached by the id of its graph wherever it lives; one that does not live begins with
 * the first message to it. On the coordinators of a cluster they are sharded; a system without a cluster has them all.
 */
public interface Supervisors extends Extension {

    /** The supervisors that this actor system reaches. */
    static Supervisors get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** From now on supervisors can live on this node, if it is a coordinator. To be called once. */
    void start(Environment environment);

    /** Passes a command on. As with any message to an actor, nobody says whether it arrived. */
    void tell(String graph, GraphCommand command);

    /** What the supervisor of this graph does. */
    static Behavior<GraphCommand> behavior(String graph, Environment environment) {
        GraphId id = new GraphId(graph);
        Behavior<GraphCommand> supervisor =
                id.isTransient() ? TransientSupervisor.create(graph, environment) : durable(id, environment);
        return LogFields.WANTED ? namingGraph(graph, supervisor) : supervisor;
    }

    private static Behavior<GraphCommand> durable(GraphId id, Environment environment) {
        RestingSupervisor.Start supervisor = isNew -> Behaviors.setup(
                context -> GraphSupervisor.create(id.value(), environment, GraphEventSchema.INSTANCE, isNew));
        if (environment.lives().isAside(id.value())) {
            return supervisor.behavior(false);
        }
        return RestingSupervisor.before(
                supervisor,
                GraphSupervisor.stop(),
                id,
                new RestingSupervisor.Node(
                        environment.settings(),
                        environment.space(),
                        environment.pruner(),
                        () -> environment.leftovers().pauseOf(id.value())));
    }

    /** Not for commands only: much is logged when the journal has answered. */
    @SuppressWarnings("unchecked") // It is given just what it would be given without.
    private static Behavior<GraphCommand> namingGraph(String graph, Behavior<?> supervisor) {
        return Behaviors.withMdc(Object.class, Map.of(LogFields.GRAPH, graph), (Behavior<Object>) supervisor)
                .narrow();
    }

    /** Makes the extension. */
    final class Id extends ExtensionId<Supervisors> {

        private static final Id INSTANCE = new Id();

        private Id() {}

        @Override
        public Supervisors createExtension(ActorSystem<?> system) {
            return Addresses.isAlone(system) ? new LocalSupervisors(system) : new ShardedSupervisors(system);
        }
    }
}

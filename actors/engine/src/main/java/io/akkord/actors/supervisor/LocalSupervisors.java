package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.core.protocol.GatewayCommand.ToGraph;
import io.akkord.core.protocol.GraphCommand;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Supervisors that are children of one actor, in a system that is no member of a cluster. */
final class LocalSupervisors implements Supervisors {

    private static final DispatcherSelector ACTORS = DispatcherSelector.defaultDispatcher();

    private final ActorSystem<?> system;
    private volatile ActorRef<ToGraph> parent;

    LocalSupervisors(ActorSystem<?> system) {
        this.system = system;
        this.parent = system.deadLetters();
    }

    @Override
    public void start(Environment environment) {
        environment.watchTimeline(system);
        parent = system.systemActorOf(parent(environment), "akkord-supervisors", ACTORS);
    }

    @Override
    public void tell(String graph, GraphCommand command) {
        parent.tell(new ToGraph(graph, command));
    }

    /** A child that has ended is no child any more: the next command to its graph begins a new one. */
    private static Behavior<ToGraph> parent(Environment environment) {
        return Behaviors.receive((context, to) -> {
            String name = URLEncoder.encode(to.graph(), StandardCharsets.UTF_8);
            context.getChild(name)
                    .map(ActorRef::<GraphCommand>unsafeUpcast)
                    .orElseGet(() -> begin(context, name, to.graph(), environment))
                    .tell(to.command());
            return Behaviors.same();
        });
    }

    private static ActorRef<GraphCommand> begin(
            ActorContext<ToGraph> context, String name, String graph, Environment environment) {
        return context.spawn(Supervisors.behavior(graph, environment), name, ACTORS);
    }
}

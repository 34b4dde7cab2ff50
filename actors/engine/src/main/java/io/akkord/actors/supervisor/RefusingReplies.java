package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.host.SupervisorMessage;
import java.time.Duration;

/** Answers every client command with the same reply. */
public final class RefusingReplies {

    static final Duration STANDING_IN = Duration.ofSeconds(5);

    private RefusingReplies() {}

    public static void answer(String graph, GraphCommand command, ClientReply reply) {
        switch (command) {
            case GraphCommand.OfClient asked -> asked.replyTo().tell(reply);
            case GraphCommand.PruneGraph(var replyTo) -> replyTo.tell(new CatalogueCommand.GraphStays(graph));
            case GraphCommand.WakeGraph(var replyTo) -> replyTo.tell(new CatalogueCommand.GraphAwake(graph));
            case GraphCommand.WorkerFrame _, GraphCommand.Local _ -> {}
        }
    }

    /** Stands in for a supervisor for a few seconds; the next command after that tries anew. */
    static Behavior<GraphCommand> briefly(String graph, ClientReply reply) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new SupervisorMessage.Expire(), STANDING_IN);
            return Behaviors.receiveMessage(command -> {
                if (command instanceof SupervisorMessage.Expire) {
                    return Behaviors.stopped();
                }
                answer(graph, command, reply);
                return Behaviors.same();
            });
        });
    }
}

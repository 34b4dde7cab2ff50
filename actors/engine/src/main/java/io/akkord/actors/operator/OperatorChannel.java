package io.akkord.actors.operator;

import akka.actor.typed.ActorRef;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;
import java.util.function.Function;

/** The way from an operator to the cluster. Methods wait for their answers, and throw what the cluster refuses. */
public interface OperatorChannel {
    /** Asks the endpoint of a coordinator. */
    <R extends AdminReply> R ask(Class<R> kind, Function<ActorRef<AdminReply>, AdminCommand> question);

    /** Sends a command to the supervisor of a graph. */
    <R extends ClientReply> R askGraph(
            Class<R> kind, GraphId graph, Function<Recipient<ClientReply>, GraphCommand> command);

    /** The name that the session proves by a token or a certificate. */
    Optional<String> user();
}

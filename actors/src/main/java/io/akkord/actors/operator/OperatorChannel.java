package io.akkord.actors.operator;

import akka.actor.typed.ActorRef;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;
import java.util.function.Function;

/** The way from an operator to the cluster. Methods wait for their answers, and throw what the cluster refuses. */
public interface OperatorChannel {
    /** Asks the endpoint of a coordinator. */
    <R extends AdminReply> R ask(Class<R> kind, Function<ActorRef<AdminReply>, AdminCommand> question);

    /** Sends a supervisor a command that needs {@link ClusterFeature#OPERATOR_REQUESTS}. */
    <R extends ClientReply> R askGraph(
            Class<R> kind, GraphId graph, Function<Recipient<ClientReply>, GraphCommand> command);

    /** Throws unless the cluster has the feature. */
    void require(ClusterFeature feature);

    /** The name that the session proves by a token or a certificate. */
    Optional<String> user();
}

package io.akkord.actors.compat;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.core.message.Build;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;

/**
 * Answers clients of the first protocol at the path where they expect the gateway, and tells them that the protocol has
 * changed.
 */
public final class OldProtocolResponder {

    private OldProtocolResponder() {}

    /** The behavior, for a node that is this build. */
    public static Behavior<GatewayCommand> create(Build own) {
        String why = Build.SILENT.refusal("this client", "the cluster", own).orElseThrow();
        return Behaviors.setup(context -> Behaviors.receiveMessage(command -> {
            if (refuse(command, new ClientReply.Refused(why))) {
                context.getLog().warn("a client was refused: {}", why);
            }
            return Behaviors.same();
        }));
    }

    /** False if nobody waits for an answer. */
    private static boolean refuse(GatewayCommand command, ClientReply refusal) {
        if (command instanceof GatewayCommand.ToGraph to) {
            if (to.command() instanceof GraphCommand.OfClient asked) {
                asked.replyTo().tell(refusal);
            }
        } else if (command instanceof GatewayCommand.ListAll list) {
            list.replyTo().tell(refusal);
        } else if (command instanceof GatewayCommand.AskToLeave ask) {
            ask.replyTo().tell(refusal);
        } else {
            return false;
        }
        return true;
    }
}

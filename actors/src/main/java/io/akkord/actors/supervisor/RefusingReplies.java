package io.akkord.actors.supervisor;

import io.akkord.actors.protocol.CatalogueCommand;
import io.akkord.actors.protocol.ClientReply;
import io.akkord.actors.protocol.GraphCommand;

/** Answers every client command with the same reply. */
public final class RefusingReplies {

    private RefusingReplies() {}

    public static void answer(String graph, GraphCommand command, ClientReply reply) {
        if (command instanceof GraphCommand.OfClient asked) {
            asked.replyTo().tell(reply);
        } else if (command instanceof GraphCommand.PruneGraph prune) {
            prune.replyTo().tell(new CatalogueCommand.GraphStays(graph));
        } else if (command instanceof GraphCommand.WakeGraph wake) {
            wake.replyTo().tell(new CatalogueCommand.GraphAwake(graph));
        }
    }
}

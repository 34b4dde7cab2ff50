package io.akkord.core.protocol;

import io.akkord.core.access.Pass;
import io.akkord.core.coordination.Request;
import java.util.List;

/** What the gateway of a node understands: the one door for clients. */
public sealed interface GatewayCommand {

    /** Passes a command to the supervisor of a graph, wherever it is. */
    record ToGraph(String graph, GraphCommand command) implements GatewayCommand {}

    /** Deletes a graph that has ended, and frees its name. Answer: {@link ClientReply.Deleted}, or Refused. */
    record DeleteGraph(String graph, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** As {@link DeleteGraph}, but the name stays taken. */
    record PruneHistory(String graph, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** Answer: {@link ClientReply.Graphs}. */
    record ListAll(Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /**
     * A node is to leave in good order, named by its address or its worker's id. May be repeated, to see whether it has.
     * Answer: {@link ClientReply.NodeLeaves}, {@link ClientReply.NodeUnknown}, or Refused.
     */
    record AskToLeave(String node, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /**
     * A client wants lines both ways. No answer.
     *
     * @param node address of its actor system, as Akka writes it
     * @param host where it listens for lines
     */
    record ConnectBack(String node, String host, int port) implements GatewayCommand {}

    /**
     * The next ids of the catalogue. Answer: {@link ClientReply.GraphIds}.
     *
     * @param ended whether graphs that have ended are wanted too
     * @param behind the last id of the page before; empty for the first page
     */
    record ListIds(String prefix, boolean ended, String behind, Recipient<ClientReply> replyTo)
            implements GatewayCommand {}

    /** A program has files with these hashes. Answer: {@link ClientReply.CodeWanted}, or Refused. */
    record OfferCode(List<String> hashes, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** May be repeated, also at another gateway. Answer: {@link ClientReply.PartTaken}, or Refused. */
    record StoreCode(CodePart part, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** About limits, locks and shared values. Answers, any number of them: {@link ClientReply.Coordinated}, or Damaged. */
    record Coordinate(Request request, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** One of the others, from a client that proves its name. Only clients with a token or a user's certificate send it. */
    record Signed(Pass pass, GatewayCommand command) implements GatewayCommand {}

    /**
     * A client is about to put a request into the outbox. Answer: {@link ClientReply.OutboxPlace}, or Refused.
     *
     * @param verifies whether the coordinator must ask its database for the place, instead of remembering it
     */
    record UseOutbox(String graph, boolean signal, boolean verifies, Recipient<ClientReply> replyTo)
            implements GatewayCommand {}

    /** Asks whether the start of a graph is in the outbox. Answer: {@link ClientReply.StartPending}. */
    record FindStart(String graph, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** Reads a part of the outbox's last row below an id, for a backup. Answer: {@link ClientReply.OutboxPart}. */
    record ReadOutbox(long below, int part, Recipient<ClientReply> replyTo) implements GatewayCommand {}

    /** Messages that stay on the node. */
    non-sealed interface Local extends GatewayCommand {}
}

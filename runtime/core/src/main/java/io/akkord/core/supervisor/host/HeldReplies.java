package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds each reply until the state that it describes is committed. The one exception is a running graph whose disk is too full for
 * a commit, because it must still be able to say so.
 */
final class HeldReplies {
    private final GraphContext graph;
    private final List<Runnable> urgent = new ArrayList<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private long committedEvent;

    HeldReplies(GraphContext graph) {
        this.graph = graph;
        this.committedEvent = graph.scheduler().lastEvent();
    }

    /** Whether the present state may be shown to a client. */
    boolean mayTell() {
        return graph.scheduler().lastEvent() == committedEvent
                || (isDiskFull() && !graph.scheduler().isEnded());
    }

    private boolean isDiskFull() {
        return graph.host().space().isAtLeast(SpaceLevel.NO_WRITES);
    }

    /** Sends a description of the present state as soon as that may be shown. */
    void send(Recipient<ClientReply> client, ClientReply reply) {
        if (mayTell()) {
            graph.host().reply(client, reply);
        } else if (isDiskFull()) {
            graph.host()
                    .reply(
                            client,
                            new ClientReply.Refused("the end of the graph cannot be recorded yet; it is "
                                    + graph.host().space().pause()));
        } else {
            sendAfterCommit(client, reply);
        }
    }

    void sendAfterCommit(Recipient<ClientReply> client, ClientReply reply) {
        afterCommit(() -> graph.host().reply(client, reply));
    }

    /** Tells the client that the journal has what it asked for, once that is so. */
    void acknowledge(Recipient<ClientReply> client) {
        afterCommit(() -> graph.host().reply(client, new ClientReply.Accepted(graph.status())));
    }

    void acknowledgeUnless(Optional<String> refusal, Recipient<ClientReply> client) {
        refusal.ifPresentOrElse(why -> send(client, new ClientReply.Refused(why)), () -> acknowledge(client));
    }

    /** Asks for a commit, and runs the reply after it. */
    void afterCommit(Runnable reply) {
        urgent.add(reply);
        graph.requestDecision();
    }

    /** Like {@link #afterCommit}, but lets the next decision run ahead of its commit. */
    void afterAnyCommit(Runnable reply) {
        deferred.add(reply);
        graph.requestDecision();
    }

    boolean needsCommit() {
        return !urgent.isEmpty();
    }

    /** Everything that was decided is committed. */
    void release() {
        committedEvent = graph.scheduler().lastEvent();
        urgent.addAll(deferred);
        deferred.clear();
        List<Runnable> replies = List.copyOf(urgent);
        urgent.clear();
        replies.forEach(Runnable::run);
    }
}

package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A request that a supervisor sends to another graph as a client would, and repeats until it has been answered. */
abstract class CrossGraphRequest {
    private static final Duration AGAIN = Duration.ofSeconds(3);

    final GraphContext graph;
    private final GraphId other;
    private @Nullable ReplyInbox inbox;
    private Timers.Timer repetition = Timers.Timer.NONE;

    CrossGraphRequest(GraphContext graph, GraphId other) {
        this.graph = graph;
        this.other = other;
    }

    /** What is asked first, and again after each pause. */
    abstract GraphCommand question(Recipient<ClientReply> self);

    abstract void take(ClientReply reply);

    final void start() {
        inbox = graph.host().openInbox(graph.onExternalReply(reply -> {
            if (!isOver()) {
                take(reply);
            }
        }));
        repeat();
    }

    private void repeat() {
        ask(this::question);
        repetition = graph.host().timers().after(AGAIN, this::repeat);
    }

    final void ask(Function<Recipient<ClientReply>, GraphCommand> question) {
        graph.host().tell(other, question.apply(Objects.requireNonNull(inbox).address()));
    }

    final boolean isOver() {
        return inbox == null;
    }

    final void stop() {
        if (inbox != null) {
            inbox.close().run();
            inbox = null;
            repetition.cancel();
        }
    }
}

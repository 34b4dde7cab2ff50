package io.akkord.actors.client;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.serialization.Replies;
import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphStatus;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps watching a graph, which also renews the client's lease on an open one, until the graph ends or the session is
 * closed. It goes on in the session's next actor system.
 */
final class StatusWatch extends AbstractBehavior<Object> {

    private static final Duration RENEW = Duration.ofSeconds(2);

    private record Renew() {}

    private final GatewayClient gateway;
    private final String graph;
    private final Consumer<GraphStatus> listener;
    private final Consumer<AkkordException> lost;
    private @Nullable GraphStatus last;
    private boolean answered = true;
    private boolean finished;
    private Runnable avoid = () -> {};

    private StatusWatch(
            ActorContext<Object> context,
            GatewayClient gateway,
            String graph,
            Consumer<GraphStatus> listener,
            Consumer<AkkordException> lost,
            @Nullable GraphStatus last) {
        super(context);
        this.gateway = gateway;
        this.graph = graph;
        this.listener = listener;
        this.lost = lost;
        this.last = last;
    }

    /**
     * Starts to watch. The listeners are called on an actor's thread, or on another if the session has ended.
     *
     * @param listener is told every status that is news
     * @param lost is told why there will be no further status, if that is not the end of the graph
     */
    static void start(
            GatewayClient gateway, String graph, Consumer<GraphStatus> listener, Consumer<AkkordException> lost) {
        start(gateway, graph, listener, lost, null);
    }

    /** @param last what the listener was told last, by a watch in an earlier actor system */
    private static void start(
            GatewayClient gateway,
            String graph,
            Consumer<GraphStatus> listener,
            Consumer<AkkordException> lost,
            @Nullable GraphStatus last) {
        if (gateway.isClosed()) {
            lost.accept(closed());
            return;
        }
        Behavior<Object> watch = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Renew(), Duration.ZERO, RENEW);
            return new StatusWatch(context, gateway, graph, listener, lost, last);
        }));
        try {
            gateway.system().systemActorOf(watch, Replies.READER + "watch-" + UUID.randomUUID(), Props.empty());
        } catch (IllegalStateException ending) {
            GatewayClient.later(() -> start(gateway, graph, listener, lost, last));
        }
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(ClientReply.Status.class, reply -> onStatus(reply.status()))
                .onMessage(ClientReply.class, reply -> give(ResultFetcher.exception(reply)))
                .onMessage(Renew.class, renew -> onRenew())
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private static ClusterUnavailableException closed() {
        return new ClusterUnavailableException("the session is closed");
    }

    /** The actor system ends, which is no end of the session. */
    private Behavior<Object> onPostStop() {
        if (!finished) {
            GatewayClient.later(() -> start(gateway, graph, listener, lost, last));
        }
        return this;
    }

    private Behavior<Object> onRenew() {
        if (gateway.isClosed()) {
            return give(closed());
        }
        if (!answered) {
            avoid.run();
        }
        answered = false;
        avoid = gateway.tell(
                graph,
                new GraphCommand.WatchGraph(
                        ActorRecipient.of(getContext().getSelf().narrow())));
        return this;
    }

    private Behavior<Object> onStatus(GraphStatus status) {
        answered = true;
        if (status.epoch() == 0) {
            return give(ResultFetcher.unknown(status.id()));
        }
        if (!status.equals(last)) {
            last = status;
            listener.accept(status);
        }
        finished = status.state().isFinal();
        return finished ? Behaviors.stopped() : this;
    }

    private Behavior<Object> give(AkkordException why) {
        finished = true;
        lost.accept(why);
        return Behaviors.stopped();
    }
}

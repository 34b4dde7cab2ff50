package io.akkord.actors.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.core.protocol.GatewayCommand;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends requests to gateways, over direct connections where these exist. Those of a client outside of the cluster end
 * with its coordinators; the next questions make new ones. Safe for use by several threads.
 */
final class GatewayConnections {

    private static final long PAUSE_NANOS = 5_000_000_000L;

    private final DirectConnections lines;
    private final AtomicLong asked = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    GatewayConnections(ActorSystem<?> system) {
        this.lines = DirectConnections.get(system);
    }

    void send(ActorRef<GatewayCommand> gateway, GatewayCommand question) {
        if (!lines.reach(gateway)) {
            askForLine(gateway);
        }
        lines.send(gateway, question);
    }

    private void askForLine(ActorRef<GatewayCommand> gateway) {
        long now = System.nanoTime();
        long before = asked.get();
        if (now - before >= PAUSE_NANOS && asked.compareAndSet(before, now)) {
            lines.server()
                    .ifPresent(server ->
                            gateway.tell(new GatewayCommand.ConnectBack(server.node(), server.host(), server.port())));
        }
    }

    /** A question was not answered in time. */
    void doubt(ActorRef<GatewayCommand> gateway) {
        lines.doubt(gateway);
    }
}

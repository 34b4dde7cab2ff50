package io.akkord.cluster.node;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.tcp.ArteryTcpTransport;
import java.util.Optional;

/** The port and the connections of an actor system. Akka has no public way to give them up before the system has ended. */
final class Remoting {

    private Remoting() {}

    /** Lets another system have the port; without one, does nothing. Returns before the port is free. */
    static void freePort(ActorSystem<?> system) {
        transport(system).ifPresent(ArteryTcpTransport::shutdownTransport);
    }

    /** Whether the system's own actors have ended, and it takes leave of other nodes. */
    static boolean isEnding(ActorSystem<?> system) {
        // A method reference would load Artery's classes also for a system without a port.
        Optional<ArteryTcpTransport> transport = transport(system);
        return transport.isPresent() && transport.get().isShutdown();
    }

    /**
     * Breaks off all connections. Akka waits without a limit for the stream of each, and now and then that of an outgoing one goes on
     * although it was told to end.
     */
    static void breakOff(ActorSystem<?> system) {
        transport(system).ifPresent(transport -> {
            transport.materializer().shutdown();
            transport.controlMaterializer().shutdown();
        });
    }

    static Optional<ArteryTcpTransport> transport(ActorSystem<?> system) {
        return Adapter.toClassic(system) instanceof ExtendedActorSystem classic
                        && classic.provider() instanceof RemoteActorRefProvider remote
                        && remote.transport() instanceof ArteryTcpTransport transport
                ? Optional.of(transport)
                : Optional.empty();
    }
}

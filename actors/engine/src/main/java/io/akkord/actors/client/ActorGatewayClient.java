package io.akkord.actors.client;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.access.Pass;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.execution.client.GatewayClient;
import io.akkord.execution.client.Gateways;
import io.akkord.execution.client.RealClientRuntime;
import io.akkord.execution.coordination.CoordinationClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A client on an actor system. It outlives that system, and asks its open questions again through the next one. */
final class ActorGatewayClient extends GatewayClient {
    private final Duration patience;
    private final Map<Pass, ActorGatewayClient> delegates = new ConcurrentHashMap<>();
    private volatile ActorGateways gateways;

    ActorGatewayClient(ActorSystem<?> system, List<ActorRef<GatewayCommand>> gateways, Duration patience) {
        this(system, gateways, patience, Optional.empty());
    }

    ActorGatewayClient(
            ActorSystem<?> system,
            List<ActorRef<GatewayCommand>> gateways,
            Duration patience,
            Optional<Supplier<Pass>> pass) {
        super(RealClientRuntime.INSTANCE, patience, pass);
        this.patience = patience;
        this.gateways = new ActorGateways(system, gateways, this::refuse);
        Stages.whenDone(system.getWhenTerminated(), this::askAgain);
    }

    @Override
    protected Gateways gateways() {
        return gateways;
    }

    @Override
    public CoordinationClient newCoordinationClient() {
        return GatewayChannel.client(this);
    }

    @Override
    public boolean hasOwnCoordinator() {
        return !isClosed() && gateways.isOwnAndRunning();
    }

    @Override
    protected boolean hasDurableJournal() {
        return true;
    }

    void moveTo(ActorSystem<?> system, List<ActorRef<GatewayCommand>> others) {
        gateways = new ActorGateways(system, others, this::refuse);
        Stages.whenDone(system.getWhenTerminated(), this::askAgain);
        delegates.values().forEach(each -> each.moveTo(system, gateways.guarded()));
    }

    /** Returns a client with another pass, which moves and ends with this one. */
    ActorGatewayClient onBehalfOf(Pass other) {
        return delegates.computeIfAbsent(
                other, any -> new ActorGatewayClient(system(), gateways.guarded(), patience, Optional.of(() -> other)));
    }

    /** There will be no other actor system after the present one. */
    void endWithSystem() {
        Stages.whenDone(system().getWhenTerminated(), () -> end("the actor system of this session has ended"));
    }

    ActorSystem<?> system() {
        return gateways.system();
    }

    /** Ends this client if it turns out that its coordinators run another release. */
    void checkBuilds() {
        gateways.checkBuilds();
    }

    /** Those that this client was given, or those of its own node's cluster. */
    List<Address> coordinators() {
        return gateways.coordinators();
    }

    @Override
    public void end(String why) {
        super.end(why);
        delegates.values().forEach(each -> each.end(why));
    }
}

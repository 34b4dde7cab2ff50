package io.akkord.actors.client;

import akka.Done;
import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.AdminLookup;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.ReconnectProbe;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.ClusterVersionException;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import io.akkord.execution.client.Gateways;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The gateways of a cluster as one actor system reaches them. What is sent goes to one of them until that does not answer,
 * and then to the next whose node answers probes. Safe for use by several threads.
 */
final class ActorGateways implements Gateways {

    private final ActorSystem<?> system;
    private final List<ActorRef<GatewayCommand>> all;
    private final ReconnectProbe knock;
    private final GatewayConnections lines;
    private final AtomicInteger next = new AtomicInteger();

    /** @param misfit is told why this program must not ask them anything, if that is so */
    ActorGateways(
            ActorSystem<?> system, List<ActorRef<GatewayCommand>> all, Consumer<ClusterUnavailableException> misfit) {
        this.system = system;
        this.all = all;
        this.knock = new ReconnectProbe(system, all, why -> misfit.accept(new ClusterVersionException(why)));
        this.lines = new GatewayConnections(system);
    }

    ActorSystem<?> system() {
        return system;
    }

    /** Asks the nodes whether their build fits this one. */
    void checkBuilds() {
        knock.atAll();
    }

    List<Address> coordinators() {
        List<Address> given = all.stream().map(ref -> ref.path().address()).toList();
        return given.stream().allMatch(Address::hasGlobalScope) ? given : Members.coordinators(system);
    }

    /**
     * Whether they lead to a coordinator that this program runs for itself. A server's own session does not count,
     * because it asks for other programs, which must get an answer in time.
     */
    boolean isOwnAndRunning() {
        return hasRole(NodeSettings.COORDINATOR)
                && !system.whenTerminated().isCompleted()
                && all.stream().allMatch(ref -> ref.path().address().hasLocalScope())
                && (isAlone() || hasRole("client"));
    }

    private boolean hasRole(String role) {
        Config config = system.settings().config();
        return config.hasPath("akka.cluster.roles")
                && config.getStringList("akka.cluster.roles").contains(role);
    }

    /** The same nodes by way of their guards, which a node's own session does not pass. */
    List<ActorRef<GatewayCommand>> guarded() {
        if (Addresses.isAlone(system)) {
            throw new GraphRejectedException("this program is not connected to a cluster, so it has no users");
        }
        return all.stream()
                .map(ref -> ref.path().address().hasGlobalScope()
                        ? ref
                        : VersionAnnouncement.gateway(system, system.address()))
                .toList();
    }

    private ActorRef<GatewayCommand> at(int way) {
        return all.get(Math.floorMod(way, all.size()));
    }

    /** The way that a message goes now, for {@link #avoid}. */
    @Override
    public int way() {
        int way = next.get();
        return knock.isSilent(at(way)) ? next.updateAndGet(this::firstAnswering) : way;
    }

    /** If all nodes are silent, each is tried in turn. */
    private int firstAnswering(int from) {
        for (int way = from; way != from + all.size(); way++) {
            if (!knock.isSilent(at(way))) {
                return way;
            }
        }
        return from;
    }

    @Override
    public void tell(int way, GatewayCommand command) {
        lines.send(at(way), command);
    }

    /** What went this way was not answered: the next goes another, unless that was found out already. */
    @Override
    public void avoid(int way) {
        lines.doubt(at(way));
        next.compareAndSet(way, way + 1);
        knock.atAll();
    }

    /**
     * The answer, whose dependents run in the thread that brings it. Those of Akka's own stage run on the common pool, which
     * starts a thread for each where there are one or two processors.
     *
     * @throws IllegalStateException if the actor system has ended
     */
    @Override
    public CompletionStage<ClientReply> ask(
            int way, Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime) {
        CompletionStage<Void> met = knock.met();
        return ActorRecipient.<ClientReply>ask(system, client -> tell(way, question.apply(client)), tryTime)
                .thenCompose(reply -> afterMeeting(met, reply));
    }

    /** A refusal may be one of everything that this program says: whoever waits is better told so. */
    private static CompletionStage<ClientReply> afterMeeting(CompletionStage<Void> met, ClientReply reply) {
        return reply instanceof ClientReply.Refused
                ? met.thenApply(known -> reply)
                : CompletableFuture.completedStage(reply);
    }

    /** Where they are and where this program is, for people. */
    @Override
    public String describe() {
        return all.stream().map(ref -> ref.path().address().toString()).toList()
                + "; is one running, and can it reach this program at "
                + system.address().hostPort();
    }

    @Override
    public Optional<ReplyInbox> openInbox(Consumer<ClientReply> receiver) {
        Behavior<Object> behavior = Behaviors.receiveMessage(message -> {
            if (message instanceof ClientReply reply) {
                receiver.accept(reply);
                return Behaviors.same();
            }
            return Behaviors.stopped();
        });
        try {
            ActorRef<Object> actor = system.systemActorOf(behavior, "akkord-watch-" + UUID.randomUUID(), Props.empty());
            return Optional.of(new ReplyInbox(ActorRecipient.of(actor.narrow()), () -> actor.tell(Done.done())));
        } catch (IllegalStateException ending) {
            return Optional.empty();
        }
    }

    @Override
    public Recipient<ClientReply> nobody() {
        return ActorRecipient.of(system.ignoreRef());
    }

    @Override
    public boolean isAlone() {
        return Addresses.isAlone(system);
    }

    /** Akka answers for an actor without the journal and the supervisors. */
    @Override
    public CompletionStage<?> probe() {
        CompletableFuture<Boolean> any = new CompletableFuture<>();
        CompletableFuture<?>[] asked = coordinators().stream()
                .map(coordinator -> AdminLookup.of(system, coordinator)
                        .thenRun(() -> any.complete(true))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return any.applyToEither(CompletableFuture.allOf(asked).handle((_, _) -> any.isDone()), answered -> {
            if (!answered) {
                throw new CompletionException(new TimeoutException("no coordinator has answered"));
            }
            return true;
        });
    }
}

package io.akkord.actors.measure;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.MeasurementCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures its node and sends the measurements to all coordinators, whose own reporters store them. It has a thread of
 * its own and a bounded mailbox, so a disk that stands still costs measurements and nothing else.
 */
public final class MeasurementReporter extends AbstractBehavior<MeasurementCommand> {

    public static final Duration EVERY = Duration.ofSeconds(2);

    private static final String NAME = "akkord-measurements";
    private static final int MAILBOX = 2000;
    private static final int MOST_UNWRITTEN = 32 * 1024;

    /**
     * What it needs of its node.
     *
     * @param workers none unless it is a coordinator
     * @param limit bytes of the files
     */
    public record Node(Sampler sampler, LatestWorkers workers, MeasurementFiles files, long limit) {}

    /** What this actor tells itself, or hears from its own node. */
    private sealed interface Own extends MeasurementCommand.Local {}

    private record Tick() implements Own {}

    private record Seen(ClusterEvent.ClusterDomainEvent event) implements Own {}

    private record Found(UniqueAddress coordinator, boolean listens, String lines) implements Own {}

    private final ActorSystem<?> system;
    private final Node node;
    private final MemberChanges changes;
    private final boolean isCoordinator;
    private final Set<UniqueAddress> listening = new HashSet<>();
    /** The lines of other nodes are written together with the next ones of this node. */
    private final StringBuilder unwritten = new StringBuilder();

    private boolean hasWarned;

    private MeasurementReporter(ActorContext<MeasurementCommand> context, Node node) {
        super(context);
        this.system = context.getSystem();
        this.node = node;
        this.changes = new MemberChanges(Addresses.of(system));
        this.isCoordinator =
                system.settings().config().getStringList("akka.cluster.roles").contains(NodeSettings.COORDINATOR);
        node.sampler().begin();
        if (isCoordinator && !Addresses.isAlone(system)) {
            Cluster.get(system)
                    .subscriptions()
                    .tell(Subscribe.create(
                            context.messageAdapter(ClusterEvent.ClusterDomainEvent.class, Seen::new),
                            ClusterEvent.ClusterDomainEvent.class));
        }
    }

    public static void start(ActorSystem<?> system, Node node) {
        Behavior<MeasurementCommand> behavior = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), EVERY);
            return new MeasurementReporter(context, node);
        }));
        system.systemActorOf(
                behavior, NAME, MailboxSelector.bounded(MAILBOX).withDispatcherFromConfig("akkord-measuring"));
    }

    @Override
    public Receive<MeasurementCommand> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onMessage).build();
    }

    private Behavior<MeasurementCommand> onMessage(MeasurementCommand message) {
        return switch (message) {
            case Own own -> onOwn(own);
            case MeasurementCommand.Keep keep -> onKeep(keep);
            case MeasurementCommand.Local _ -> Behaviors.unhandled();
        };
    }

    private Behavior<MeasurementCommand> onOwn(Own message) {
        return switch (message) {
            case Tick _ -> onTick();
            case Seen seen -> onSeen(seen);
            case Found found -> onFound(found);
        };
    }

    private Behavior<MeasurementCommand> onSeen(Seen seen) {
        changes.see(seen.event());
        return this;
    }

    private Behavior<MeasurementCommand> onFound(Found found) {
        if (found.listens()) {
            listening.add(found.coordinator());
            node.sampler().tellSettingsAgain();
            send(found.coordinator(), found.lines());
        }
        return this;
    }

    /** A missing measurement is not worth a new actor system. */
    private Behavior<MeasurementCommand> onTick() {
        try {
            return onLook();
        } catch (OutOfMemoryError _) {
            return this;
        }
    }

    private Behavior<MeasurementCommand> onLook() {
        if (unwritten.isEmpty() && node.sampler().isIdle()) {
            return this;
        }
        String lines = Stream.concat(
                        changes.take(node.workers().get().workers()).stream(),
                        node.sampler().take(Addresses.of(system), Members.unheard(system)).stream())
                .map(MeasurementLines::line)
                .collect(Collectors.joining());
        List<UniqueAddress> others = Members.all(system).stream()
                .filter(member -> member.hasRole(NodeSettings.COORDINATOR))
                .map(Member::uniqueAddress)
                .filter(member -> !member.address().equals(system.address()))
                .toList();
        listening.retainAll(others);
        others.forEach(other -> send(other, lines));
        return isCoordinator ? keep(lines) : this;
    }

    /** A coordinator that is starting would lose the settings of this node, so they are sent once it has this actor. */
    private void send(UniqueAddress coordinator, String lines) {
        Address address = coordinator.address();
        if (listening.contains(coordinator)) {
            ActorRef<MeasurementCommand> reporter =
                    ActorRefResolver.get(system).resolveActorRef(Addresses.path(address, NAME));
            DirectConnections.get(system).send(reporter, new MeasurementCommand.Keep(lines));
        } else {
            getContext()
                    .pipeToSelf(
                            VersionAnnouncement.find(system, address, NAME),
                            (path, silent) -> new Found(coordinator, silent == null && path.isPresent(), lines));
        }
    }

    private Behavior<MeasurementCommand> onKeep(MeasurementCommand.Keep keep) {
        return unwritten.append(keep.lines()).length() < MOST_UNWRITTEN ? this : keep("");
    }

    private Behavior<MeasurementCommand> keep(String lines) {
        String all = unwritten.append(lines).toString();
        unwritten.setLength(0);
        try {
            node.files().append(all, node.limit(), System.currentTimeMillis());
        } catch (IOException e) {
            if (!hasWarned) {
                getContext().getLog().info("the console will lack measurements: {}", e.toString());
            }
            hasWarned = true;
        }
        return this;
    }
}

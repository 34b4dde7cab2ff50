package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.protocol.RemovalCommand;
import io.akkord.core.liveness.AbsentNodes;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Puts workers and clients out of the cluster that are gone. A worker is there as long as a coordinator has its lease; a client,
 * or a worker that has none yet, as long as its actor system answers one. Only what all coordinators miss goes. Runs on each
 * coordinator, on the control dispatcher.
 */
public final class WorkerRemoval extends AbstractBehavior<RemovalCommand> {

    /** Name of the actor, by which those of other coordinators find it. */
    public static final String NAME = "akkord-removal";

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);

    /** What this actor tells itself, or hears from its own node. */
    private sealed interface Own extends RemovalCommand.Local {}

    private record Tick() implements Own {}

    private record Answered(String node) implements Own {}

    private record Silent() implements Own {}

    private final Cluster cluster;
    private final LatestWorkers workers;
    private final AbsentNodes absent;
    private boolean missedSome;
    /** Members, and former members to which a connection is still open. */
    private final Set<Address> known = new HashSet<>();

    private WorkerRemoval(ActorContext<RemovalCommand> context, LatestWorkers workers, Duration patience) {
        super(context);
        this.cluster = Cluster.get(context.getSystem());
        this.workers = workers;
        this.absent = new AbsentNodes(patience.toNanos());
    }

    /**
     * The behavior.
     *
     * @param workers those that are registered here
     * @param patience silence after which a node is gone; by then one that lives has found itself alone and begun anew
     */
    public static Behavior<RemovalCommand> create(LatestWorkers workers, Duration patience) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), LOOK_EVERY);
            return new WorkerRemoval(context, workers, patience);
        }));
    }

    @Override
    public Receive<RemovalCommand> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onMessage).build();
    }

    private Behavior<RemovalCommand> onMessage(RemovalCommand message) {
        return switch (message) {
            case Own own -> onOwn(own);
            case RemovalCommand.Missed missed -> onMissed(missed);
            case RemovalCommand.Local _ -> Behaviors.unhandled();
        };
    }

    private Behavior<RemovalCommand> onOwn(Own message) {
        return switch (message) {
            case Tick _ -> onLook();
            case Answered answered -> onAnswered(answered);
            case Silent _ -> this;
        };
    }

    private Behavior<RemovalCommand> onAnswered(Answered answer) {
        absent.heard(answer.node(), AwakeClock.nanoTime());
        return this;
    }

    private Behavior<RemovalCommand> onMissed(RemovalCommand.Missed word) {
        absent.told(word.coordinator(), word.nodes(), AwakeClock.nanoTime());
        return this;
    }

    private Behavior<RemovalCommand> onLook() {
        long now = AwakeClock.nanoTime();
        Map<String, Member> judged = new HashMap<>();
        Set<Address> others = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            if (!member.hasRole("coordinator")) {
                judged.put(id(member), member);
            } else if (!member.equals(cluster.selfMember())) {
                others.add(member.address());
            }
        }
        dropConnections(judged.values());
        absent.members(judged.keySet(), now);
        listen(judged, now);
        tell(others, absent.missed(now));
        Set<String> gone = absent.gone(others.stream().map(Addresses::of).toList(), now);
        judged.forEach((node, member) -> {
            if (gone.contains(node)) {
                remove(member);
            }
        });
        return this;
    }

    private void dropConnections(Collection<Member> members) {
        Set<Address> now = members.stream().map(Member::address).collect(Collectors.toSet());
        known.removeIf(node -> !now.contains(node)
                && DirectConnections.get(getContext().getSystem()).drop(node));
        known.addAll(now);
    }

    /** With the number of its actor system, which the next one at its address has not. */
    private static String id(Member member) {
        return Addresses.of(member.address()) + "#" + member.uniqueAddress().longUid();
    }

    private void listen(Map<String, Member> judged, long now) {
        Set<String> leased =
                workers.get().workers().stream().map(WorkerInfo::node).collect(Collectors.toSet());
        judged.forEach((node, member) -> {
            if (leased.contains(Addresses.of(member.address()))) {
                absent.heard(node, now);
            } else {
                ask(node, member.address());
            }
        });
    }

    private void ask(String node, Address address) {
        getContext()
                .pipeToSelf(
                        Addresses.ping(getContext().getSystem(), address, ANSWER_WITHIN),
                        (answer, failure) -> failure == null ? new Answered(node) : new Silent());
    }

    private void tell(Set<Address> others, Set<String> missed) {
        if (!missed.isEmpty() || missedSome) {
            RemovalCommand.Missed word =
                    new RemovalCommand.Missed(Addresses.of(getContext().getSystem()), List.copyOf(missed));
            others.forEach(other -> ActorRefResolver.get(getContext().getSystem())
                    .<RemovalCommand>resolveActorRef(Addresses.path(other, NAME))
                    .tell(word));
        }
        missedSome = !missed.isEmpty();
    }

    /** Akka puts out whoever has the address: not the next one there. */
    private void remove(Member member) {
        boolean isPresent = StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .anyMatch(each -> each.uniqueAddress().equals(member.uniqueAddress())
                        && !each.status().equals(MemberStatus.down()));
        if (isPresent) {
            getContext()
                    .getLog()
                    .warn("no coordinator can reach {}: it is being removed from the cluster", member.address());
            cluster.manager().tell(new Down(member.address()));
        }
    }
}

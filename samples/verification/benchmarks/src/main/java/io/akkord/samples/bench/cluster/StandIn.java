package io.akkord.samples.bench.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.link.Route;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.WorkerCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Speaks to a coordinator as a worker does: it registers, sends heartbeats, acknowledges frames, reports what is running
 * and completes tasks after their run time. Safe for use by several threads.
 */
final class StandIn {

    /** The pause between two calls of {@link #step}. */
    static final Duration STEP = Duration.ofMillis(5);

    private static final int STEPS_A_TICK = 20;
    private static final int STEPS_A_HEARTBEAT = 100;
    private static final int STEPS_A_REPORT = 200;
    private static final int WINDOW = 8;
    private static final CborMessageCodec<ToSupervisor> OUT = new CborMessageCodec<>(ToSupervisor.class);
    private static final CborMessageCodec<ToWorker> IN = new CborMessageCodec<>(ToWorker.class);

    /** What all stand-ins of a JVM share. */
    record Host(ActorSystem<?> system, Route<DirectoryCommand> directory, long coordinatorUid, byte[] result) {}

    private record Link(long epoch, LinkEnd<ToSupervisor, ToWorker> end) {}

    private final Host host;
    private final StandInSlots slots;
    private final ActorRef<Object> self;
    private final WorkerInfo info;
    private final CompletableFuture<Long> registration = new CompletableFuture<>();
    private final Map<String, Link> links = new HashMap<>();
    private final Set<Link> active = new HashSet<>();
    private boolean isLost;
    private long steps;

    StandIn(Host host, int number, int slotCount, Duration runTime) {
        String id = "stand-in-" + number;
        this.host = host;
        this.steps = number;
        this.slots = new StandInSlots(slotCount, runTime.toNanos());
        this.self = host.system()
                .systemActorOf(
                        Behaviors.receiveMessage(message -> {
                            receive(message);
                            return Behaviors.same();
                        }),
                        id,
                        Props.empty());
        DirectConnections connections = DirectConnections.get(host.system());
        connections.receive(self, (message, more) -> receive(message));
        DirectConnections.Server server = connections.server().orElseThrow();
        this.info = new WorkerInfo(
                id,
                0,
                1,
                Addresses.of(host.system()),
                Set.of(NodeSettings.WORKER),
                slotCount,
                Map.of(),
                0,
                ActorRefResolver.get(host.system()).toSerializationFormat(self),
                server.host(),
                server.port());
    }

    private synchronized void receive(Object message) {
        if (message instanceof WorkerCommand.SupervisorFrame frame) {
            receiveFrame(frame, System.nanoTime());
        } else if (message instanceof LeaseReply.Registered registered) {
            registration.complete(registered.registration());
        } else if (message instanceof LeaseReply.Expired) {
            isLost = true;
        }
    }

    private void receiveFrame(WorkerCommand.SupervisorFrame frame, long now) {
        Link link = links.get(frame.graph());
        if (link == null || link.epoch() < frame.epoch()) {
            active.remove(link);
            link = new Link(frame.epoch(), linkFor(frame));
            links.put(frame.graph(), link);
        } else if (link.epoch() > frame.epoch()) {
            return;
        }
        active.add(link);
        LinkEnd<ToSupervisor, ToWorker> end = link.end();
        for (ToWorker order :
                end.receive(frame.number(), new Payload.Piece(frame.body(), frame.more()), frame.acknowledged(), now)) {
            switch (order) {
                case ToWorker.Dispatch dispatch -> slots.add(frame.graph(), dispatch, now);
                case ToWorker.Retract(var most) -> end.send(slots.retract(frame.graph(), most));
                case ToWorker.Yield request -> end.send(slots.yieldTasks(frame.graph(), request));
                case ToWorker.OpenGraph open
                when !open.anew() -> {
                    // A graph that was passivated has left nothing here.
                    end.send(new ToSupervisor.Inventory(new int[0], new long[0], new int[0], new int[0]));
                }
                case ToWorker.OpenGraph _,
                        ToWorker.DefineOperations _,
                        ToWorker.DefineOptions _,
                        ToWorker.DefineWorkers _,
                        ToWorker.MoveInputs _,
                        ToWorker.SupplyInputs _,
                        ToWorker.Release _,
                        ToWorker.Cancel _,
                        ToWorker.HandBack _,
                        ToWorker.KeepResults _,
                        ToWorker.MayLeave _,
                        ToWorker.RemainingWork _,
                        ToWorker.Recorded _,
                        ToWorker.CloseGraph _,
                        ToWorker.Answer _,
                        ToWorker.EarlierTries _,
                        ToWorker.Recall _,
                        ToWorker.DefineExchange _,
                        ToWorker.ForgetExchange _,
                        ToWorker.FetchInputs _,
                        ToWorker.Unwanted _,
                        ToWorker.ReportRetries _,
                        ToWorker.OpenBranch _,
                        ToWorker.RecordedDigests _ -> {}
            }
        }
        end.flush(now);
    }

    private LinkEnd<ToSupervisor, ToWorker> linkFor(WorkerCommand.SupervisorFrame first) {
        Route<GraphCommand> supervisor = DirectConnections.get(host.system()).to(ActorRecipient.refOf(first.replyTo()));
        return new LinkEnd<>(false, WINDOW, OUT, IN, (number, payload, acknowledged) -> {
            Payload.Piece piece = (Payload.Piece) payload;
            supervisor.send(new GraphCommand.WorkerFrame(
                    info.workerId(),
                    first.epoch(),
                    first.registration(),
                    number,
                    piece.more(),
                    piece.bytes(),
                    acknowledged));
        });
    }

    synchronized void step(long now) {
        if (++steps % STEPS_A_HEARTBEAT == 0) {
            host.directory()
                    .send(
                            registration.isDone()
                                    ? new DirectoryCommand.Heartbeat(
                                            info.workerId(), registration.join(), now, ActorRecipient.of(self.narrow()))
                                    : new DirectoryCommand.Register(
                                            info, host.coordinatorUid(), ActorRecipient.of(self.narrow())));
        }
        if (slots.isAnyDue(now) && active.stream().allMatch(link -> link.end().hasRoom())) {
            send(slots.complete(now, host.result()), now);
        }
        if (steps % STEPS_A_REPORT == 0) {
            send(slots.executing(now), now);
        }
        if (steps % STEPS_A_TICK == 0) {
            if (links.size() > 1) {
                send(slots.stalled(now), now);
            }
            active.forEach(link -> link.end().tick(now));
            active.removeIf(link -> link.end().isIdle());
        }
    }

    private void send(Map<String, ToSupervisor> byGraph, long now) {
        byGraph.forEach((graph, message) -> {
            Link link = Objects.requireNonNull(links.get(graph));
            link.end().send(message);
            link.end().flush(now);
            active.add(link);
        });
    }

    CompletableFuture<Long> registration() {
        return registration;
    }

    synchronized boolean isLost() {
        return isLost;
    }

    synchronized long busyNanos(long now) {
        return slots.busyNanos(now);
    }
}

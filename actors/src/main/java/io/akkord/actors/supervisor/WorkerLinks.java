package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.link.Route;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.WorkerCommand;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** A supervisor's links to the workers of its graph. A link is for one (epoch, registration); frames of others are void. */
final class WorkerLinks {

    private static final int WINDOW = 16;
    private static final CborMessageCodec<ToWorker> OUT = new CborMessageCodec<>(ToWorker.class);
    private static final CborMessageCodec<ToSupervisor> IN = new CborMessageCodec<>(ToSupervisor.class);

    private record Link(int worker, WorkerInfo info, Route<WorkerCommand> route, LinkEnd<ToWorker, ToSupervisor> end) {}

    /** Takes a worker's message. */
    interface Receiver {
        void accept(int worker, ToSupervisor message);
    }

    private final ActorContext<GraphCommand> context;
    private final String graph;
    private final LongSupplier epoch;
    private final TreeMap<Integer, Link> links = new TreeMap<>();
    private final Map<String, Link> byWorkerId = new HashMap<>();
    /** The links that have sent or received something since the last flush, by worker number. */
    private final BitSet active = new BitSet();

    WorkerLinks(ActorContext<GraphCommand> context, String graph, LongSupplier epoch) {
        this.context = context;
        this.graph = graph;
        this.epoch = epoch;
    }

    void open(int worker, WorkerInfo info) {
        ActorRef<WorkerCommand> ref = ActorRefResolver.get(context.getSystem()).resolveActorRef(info.path());
        Route<WorkerCommand> route =
                DirectConnections.get(context.getSystem()).to(ref, info.transferHost(), info.transferPort());
        LinkEnd<ToWorker, ToSupervisor> end = new LinkEnd<>(
                ref.path().address().hasLocalScope(),
                WINDOW,
                OUT,
                IN,
                (number, payload, acknowledged) -> route.send(frame(info, number, payload, acknowledged)));
        Link link = new Link(worker, info, route, end);
        links.put(worker, link);
        byWorkerId.put(info.workerId(), link);
    }

    private WorkerCommand frame(WorkerInfo info, long number, Payload payload, long acknowledged) {
        if (payload instanceof Payload.Piece piece) {
            return new WorkerCommand.SupervisorFrame(
                    graph,
                    epoch.getAsLong(),
                    info.registration(),
                    ActorRecipient.of(context.getSelf()),
                    number,
                    piece.more(),
                    piece.bytes(),
                    acknowledged);
        }
        return new LocalSupervisorFrame(
                graph,
                epoch.getAsLong(),
                info.registration(),
                ActorRecipient.of(context.getSelf()),
                number,
                payload,
                acknowledged);
    }

    void close(int worker) {
        Link link = links.remove(worker);
        if (link != null) {
            byWorkerId.remove(link.info().workerId(), link);
        }
    }

    void send(int worker, ToWorker message) {
        Link link = links.get(worker);
        if (link != null) {
            link.end().send(message);
            active.set(worker);
        }
    }

    /** Takes a frame if it belongs to a present link. */
    void receive(
            String workerId,
            long frameEpoch,
            long registration,
            long number,
            Payload payload,
            long acknowledged,
            Receiver receiver) {
        Link link = byWorkerId.get(workerId);
        if (link != null && link.info().registration() == registration && frameEpoch == epoch.getAsLong()) {
            active.set(link.worker());
            List<ToSupervisor> messages = link.end().receive(number, payload, acknowledged, System.nanoTime());
            messages.forEach(message -> receiver.accept(link.worker(), message));
        }
    }

    void flush() {
        long now = System.nanoTime();
        for (int worker = active.nextSetBit(0); worker >= 0; worker = active.nextSetBit(worker + 1)) {
            Link link = links.get(worker);
            if (link != null) {
                link.end().flush(now);
            }
        }
        active.clear();
    }

    void tick() {
        long now = System.nanoTime();
        for (Link link : links.values()) {
            if (link.end().tick(now)) {
                link.route().doubt();
            }
        }
    }
}

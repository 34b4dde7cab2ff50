package io.akkord.core.supervisor.host;

import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.link.Route;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.WorkerCommand;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A supervisor's links to the workers of its graph. A link is for one (epoch, registration); frames of others are void. */
final class WorkerLinks {

    private static final int WINDOW = 16;

    private record Link(int worker, WorkerInfo info, Route<WorkerCommand> route, LinkEnd<ToWorker, ToSupervisor> end) {}

    private final GraphContext graph;
    private final TreeMap<Integer, Link> links = new TreeMap<>();
    private final Map<String, Link> byWorkerId = new HashMap<>();
    /** The links that have sent or received something since the last flush, by worker number. */
    private final BitSet active = new BitSet();

    /** The links that may owe or await an acknowledgement. */
    private final BitSet unsettled = new BitSet();

    WorkerLinks(GraphContext graph) {
        this.graph = graph;
    }

    void open(int worker, WorkerInfo info) {
        WorkerAccess access = graph.host().workers();
        WorkerAccess.Connection connection = access.connect(info);
        Route<WorkerCommand> route = connection.route();
        LinkEnd<ToWorker, ToSupervisor> end = new LinkEnd<>(
                connection.isLocal(),
                WINDOW,
                access.codecs().toWorker(),
                access.codecs().toSupervisor(),
                (number, payload, acknowledged) -> route.send(frame(info, number, payload, acknowledged)));
        Link link = new Link(worker, info, route, end);
        links.put(worker, link);
        byWorkerId.put(info.workerId(), link);
    }

    private WorkerCommand frame(WorkerInfo info, long number, Payload payload, long acknowledged) {
        if (payload instanceof Payload.Piece piece) {
            return new WorkerCommand.SupervisorFrame(
                    graph.id().value(),
                    graph.scheduler().epoch(),
                    info.registration(),
                    graph.host().self(),
                    number,
                    piece.more(),
                    piece.bytes(),
                    acknowledged);
        }
        return new LocalSupervisorFrame(
                graph.id().value(),
                graph.scheduler().epoch(),
                info.registration(),
                graph.host().self(),
                number,
                payload,
                acknowledged);
    }

    boolean has(int worker) {
        return links.containsKey(worker);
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
    void receive(LocalWorkerFrame frame) {
        Link link = byWorkerId.get(frame.workerId());
        if (link != null
                && link.info().registration() == frame.registration()
                && frame.epoch() == graph.scheduler().epoch()) {
            active.set(link.worker());
            link.end()
                    .receive(frame.number(), frame.payload(), frame.acknowledged(), graph.nanos())
                    .forEach(message -> graph.scheduler().received(link.worker(), message));
        }
    }

    void flush() {
        long now = graph.nanos();
        for (int worker = active.nextSetBit(0); worker >= 0; worker = active.nextSetBit(worker + 1)) {
            Link link = links.get(worker);
            if (link != null) {
                link.end().flush(now);
            }
        }
        unsettled.or(active);
        active.clear();
    }

    void tick() {
        long now = graph.nanos();
        unsettled.or(active);
        for (int worker = unsettled.nextSetBit(0); worker >= 0; worker = unsettled.nextSetBit(worker + 1)) {
            Link link = links.get(worker);
            if (link == null || link.end().isIdle()) {
                unsettled.clear(worker);
            } else if (link.end().tick(now)) {
                link.route().doubt();
            }
        }
    }
}

package io.akkord.core.worker.link;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.link.Route;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A worker's links to the supervisors of its graphs, at most one a graph: that of the highest epoch, and within it of the
 * latest registration. Frames of lower epochs are refused, which fences a supervisor that woke up beside its successor.
 */
public final class SupervisorLinks {

    private static final int WINDOW = 8;

    /** How many links are remembered, so that a late copy of a first frame does not run an ended graph's tasks again. */
    private static final int REMEMBERED = 4096;

    /** A hash stands for the supervisor, because its address may keep its whole state in memory. */
    private record LinkId(String graph, long epoch, long registration, int supervisor) {}

    private record Link(
            long epoch,
            long registration,
            Recipient<GraphCommand> supervisor,
            Route<GraphCommand> route,
            LinkEnd<ToSupervisor, ToWorker> end) {}

    /** Takes a supervisor's message. */
    public interface Receiver {
        void accept(String graph, ToWorker message);
    }

    private final String workerId;
    private final Map<String, Long> epochs;
    private final LeaseTimes leases;
    private final WorkerNetwork network;
    private final Consumer<Runnable> leaving;
    private final Receiver receiver;
    private final Map<String, Link> links = new LinkedHashMap<>();

    private final Set<LinkId> opened = new LinkedHashSet<>();
    /** The graphs whose links have sent or received something since the last flush. */
    private final Set<String> active = new LinkedHashSet<>();

    /** Graphs without a valid link, with the time since when. */
    private final TreeMap<String, Long> unclaimed = new TreeMap<>();

    /**
     * Starts without links.
     *
     * @param epochs highest epoch seen of each graph, kept by the worker
     * @param leases is told under which registration each graph's link is
     * @param leaving takes frames, to be sent when the worker's lock is released
     */
    public SupervisorLinks(
            String workerId,
            Map<String, Long> epochs,
            LeaseTimes leases,
            WorkerNetwork network,
            Consumer<Runnable> leaving,
            Receiver receiver) {
        this.workerId = workerId;
        this.network = network;
        this.leaving = leaving;
        this.receiver = receiver;
        this.leases = leases;
        this.epochs = epochs;
    }

    public void receive(LocalSupervisorFrame frame, long nowNanos) {
        String graph = frame.graph();
        Link link = links.get(graph);
        if (frame.epoch() < epochs.getOrDefault(graph, 0L) || isOfAnother(link, frame)) {
            refuse(frame, epochs.getOrDefault(graph, 0L));
            return;
        }
        if (link == null || isNewer(link, frame.epoch(), frame.registration())) {
            if (frame.number() != 1 || !opensNewLink(frame)) {
                // The first frame will be resent. A later one may belong to a graph that has ended here.
                return;
            }
            link = link(frame.epoch(), frame.registration(), frame.replyTo());
            links.put(graph, link);
            epochs.put(graph, frame.epoch());
            leases.linked(graph, frame.registration());
            unclaimed.remove(graph);
        }
        if (link.epoch() == frame.epoch() && link.registration() == frame.registration()) {
            active.add(graph);
            link.end()
                    .receive(frame.number(), frame.payload(), frame.acknowledged(), nowNanos)
                    .forEach(message -> receiver.accept(graph, message));
        }
    }

    /**
     * Two supervisors have one epoch if a journal lost its end, and with it the first one's beginning. The first that came is
     * obeyed until there is a later epoch.
     */
    private static boolean isOfAnother(@Nullable Link link, LocalSupervisorFrame frame) {
        return link != null
                && frame.epoch() == link.epoch()
                && frame.registration() == link.registration()
                && !frame.replyTo().equals(link.supervisor());
    }

    /** Tells a supervisor that it is not obeyed; if it was no straggler, it begins a later epoch. */
    private void refuse(LocalSupervisorFrame frame, long obeyed) {
        Route<GraphCommand> route = network.toSupervisor(frame.replyTo());
        GraphCommand refusal = new GraphCommand.WorkerFrame(
                workerId, obeyed, frame.registration(), GraphCommand.WorkerFrame.OBEYS_ANOTHER, false, new byte[0], 0);
        leaving.accept(() -> route.send(refusal));
    }

    private boolean opensNewLink(LocalSupervisorFrame first) {
        if (opened.size() > REMEMBERED) {
            opened.remove(opened.iterator().next());
        }
        return opened.add(new LinkId(
                first.graph(),
                first.epoch(),
                first.registration(),
                first.replyTo().hashCode()));
    }

    private static boolean isNewer(Link link, long epoch, long registration) {
        return epoch > link.epoch() || (epoch == link.epoch() && registration > link.registration());
    }

    private Link link(long epoch, long registration, Recipient<GraphCommand> supervisor) {
        Route<GraphCommand> route = network.toSupervisor(supervisor);
        boolean local = network.isLocal(supervisor);
        LinkEnd<ToSupervisor, ToWorker> end = new LinkEnd<>(
                local,
                WINDOW,
                network.codecs().toSupervisor(),
                network.codecs().toWorker(),
                (number, payload, acknowledged) ->
                        leaving.accept(() -> route.send(frame(epoch, registration, number, payload, acknowledged))));
        return new Link(epoch, registration, supervisor, route, end);
    }

    private GraphCommand frame(long epoch, long registration, long number, Payload payload, long acknowledged) {
        return payload instanceof Payload.Piece piece
                ? new GraphCommand.WorkerFrame(
                        workerId, epoch, registration, number, piece.more(), piece.bytes(), acknowledged)
                : new LocalWorkerFrame(workerId, epoch, registration, number, payload, acknowledged);
    }

    /** Links under a registration are void: their graphs wait for a new one, like those that have none. */
    public void registrationEnded(long registration, long nowNanos) {
        for (String graph : epochs.keySet()) {
            Link link = links.get(graph);
            if (link == null || link.registration() == registration) {
                unclaimed.putIfAbsent(graph, nowNanos);
            }
        }
    }

    /** Takes the graphs that no supervisor has claimed for so long. */
    public List<String> abandoned(long nanos, long nowNanos) {
        if (unclaimed.isEmpty()) {
            return List.of();
        }
        List<String> graphs = unclaimed.entrySet().stream()
                .filter(entry -> nowNanos - entry.getValue() > nanos)
                .map(Map.Entry::getKey)
                .toList();
        graphs.forEach(unclaimed::remove);
        return graphs;
    }

    public void send(String graph, ToSupervisor message) {
        Link link = links.get(graph);
        if (link != null) {
            link.end().send(message);
            active.add(graph);
        }
    }

    public boolean isEmpty() {
        return links.isEmpty();
    }

    public boolean hasRoom(String graph) {
        Link link = links.get(graph);
        return link != null && link.end().hasRoom();
    }

    public void flush(long nowNanos) {
        for (String graph : active) {
            Link link = links.get(graph);
            if (link != null) {
                link.end().flush(nowNanos);
            }
        }
        active.clear();
    }

    public void tick(long nowNanos) {
        for (Link link : links.values()) {
            if (link.end().tick(nowNanos)) {
                link.route().doubt();
            }
        }
        links.keySet().removeIf(graph -> !epochs.containsKey(graph));
        unclaimed.keySet().removeIf(graph -> !epochs.containsKey(graph));
    }
}

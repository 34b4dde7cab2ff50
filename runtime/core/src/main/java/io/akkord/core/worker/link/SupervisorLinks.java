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
import io.akkord.core.worker.link.LinkHistory.Position;
import io.akkord.core.worker.link.LinkHistory.Verdict;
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

    /** Supervisors of every release acknowledge this message and do nothing else. */
    private static final ToSupervisor PROBE = new ToSupervisor.InputsUnavailable(new int[0], new int[0]);

    private record Link(
            Position position,
            Recipient<GraphCommand> supervisor,
            Route<GraphCommand> route,
            LinkEnd<ToSupervisor, ToWorker> end) {}

    /** Takes a supervisor's message. */
    public interface Receiver {
        void accept(String graph, ToWorker message);
    }

    /** The state of one question whether a graph's supervisor still answers this worker. */
    public static final class Probe {
        private @Nullable Link link;
        private long frame;
    }

    private final String workerId;
    private final Map<String, Long> epochs;
    private final LeaseTimes leases;
    private final WorkerNetwork network;
    private final Consumer<Runnable> leaving;
    private final Receiver receiver;
    private final Map<String, Link> links = new LinkedHashMap<>();

    private final LinkHistory history = new LinkHistory();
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
        Position position = Position.of(frame);
        if (link == null || link.position().isBefore(position)) {
            // The first frame will be resent. A later one may belong to a graph that has ended here.
            link = frame.number() == 1 ? open(frame, nowNanos) : null;
        }
        if (link != null && link.position().equals(position)) {
            active.add(graph);
            link.end()
                    .receive(frame.number(), frame.payload(), frame.acknowledged(), nowNanos)
                    .forEach(message -> deliver(graph, message));
        }
    }

    /** Returns whether the frame begins a link that supersedes the present one of its graph. */
    public boolean isNew(LocalSupervisorFrame frame) {
        if (frame.number() != 1 || frame.epoch() < epochs.getOrDefault(frame.graph(), 0L)) {
            return false;
        }
        Link link = links.get(frame.graph());
        return link == null || link.position().isBefore(Position.of(frame));
    }

    private @Nullable Link open(LocalSupervisorFrame first, long nowNanos) {
        Verdict verdict = history.judge(first);
        if (verdict == Verdict.IGNORE) {
            return null;
        }
        Link link = link(first.epoch(), first.registration(), first.replyTo());
        if (verdict != Verdict.OPEN) {
            // The supervisor counts the probe as frame 1, so the link that is opened after it must begin with it too.
            link.end().send(PROBE);
            link.end().flush(nowNanos);
        }
        if (verdict == Verdict.PROBE) {
            return null;
        }
        links.put(first.graph(), link);
        epochs.put(first.graph(), first.epoch());
        leases.linked(first.graph(), first.registration());
        unclaimed.remove(first.graph());
        return link;
    }

    private void deliver(String graph, ToWorker message) {
        receiver.accept(graph, message);
        if (message instanceof ToWorker.CloseGraph) {
            // The receiver ignores the end of a graph that it does not have.
            epochs.remove(graph);
            leases.forget(graph);
        }
    }

    /**
     * Two supervisors have one epoch if a journal lost its end, and with it the first one's beginning. The first that came is
     * obeyed until there is a later epoch.
     */
    private static boolean isOfAnother(@Nullable Link link, LocalSupervisorFrame frame) {
        return link != null
                && link.position().epoch() == frame.epoch()
                && !link.position().isBefore(Position.of(frame))
                && !frame.replyTo().equals(link.supervisor());
    }

    /** Tells a supervisor that it is not obeyed; if it was no straggler, it begins a later epoch. */
    private void refuse(LocalSupervisorFrame frame, long obeyed) {
        Route<GraphCommand> route = network.toSupervisor(frame.replyTo());
        GraphCommand refusal = new GraphCommand.WorkerFrame(
                workerId, obeyed, frame.registration(), GraphCommand.WorkerFrame.OBEYS_ANOTHER, false, new byte[0], 0);
        leaving.accept(() -> route.send(refusal));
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
        return new Link(new Position(epoch, registration), supervisor, route, end);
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
            if (link == null || link.position().registration() == registration) {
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

    /**
     * Returns whether the present supervisor of a graph has acknowledged the probe. The first call sends it, and so does
     * the first call after the link has changed. A supervisor that has stopped, or has given this worker up, never answers.
     */
    public boolean isAnswered(String graph, Probe probe) {
        Link link = links.get(graph);
        if (link == null) {
            return false;
        }
        if (!link.equals(probe.link)) {
            probe.link = link;
            probe.frame = link.end().sendTracked(PROBE);
            active.add(graph);
        }
        return link.end().isAcknowledged(probe.frame);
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
        links.forEach((graph, link) -> {
            if (link.end().tick(nowNanos)) {
                link.route().doubt();
            }
            if (!epochs.containsKey(graph)) {
                history.ended(graph, link.position());
            }
        });
        links.keySet().removeIf(graph -> !epochs.containsKey(graph));
        unclaimed.keySet().removeIf(graph -> !epochs.containsKey(graph));
    }
}

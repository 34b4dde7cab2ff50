package io.akkord.core.worker.link;

import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.link.Route;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A worker's links to other workers, each for one pair of incarnations. */
public final class PeerLinks {

    private static final int WINDOW = 16;

    /** A worker that is in no cluster any more, and has not answered for so long, is gone for good. */
    private static final long SILENT_NANOS = 60_000_000_000L;

    /** A worker that accepts connections may be silent for so long before it is reported. */
    private static final long SLOW_NANOS = 30_000_000_000L;

    private record Link(
            long incarnation,
            Recipient<WorkerCommand> recipient,
            Route<WorkerCommand> route,
            LinkEnd<ToPeer, ToPeer> end) {}

    /** Takes a peer's message. */
    public interface Receiver {
        void accept(String workerId, ToPeer message);
    }

    private final String workerId;
    private final long incarnation;
    private final WorkerNetwork network;
    private final Consumer<Runnable> leaving;
    private final Receiver receiver;
    private final TreeMap<String, Link> links = new TreeMap<>();
    private final Map<String, WorkerAddress> addresses = new TreeMap<>();

    /** The links that have sent or received something since the last flush. */
    private final Set<LinkEnd<ToPeer, ToPeer>> active = new LinkedHashSet<>();
    /** Workers that owe an acknowledgement, with the time since when. */
    private final Map<String, Long> silent = new HashMap<>();

    /**
     * Starts without links.
     *
     *  @param leaving takes frames, to be sent when the worker's lock is released
     */
    public PeerLinks(
            String workerId, long incarnation, WorkerNetwork network, Consumer<Runnable> leaving, Receiver receiver) {
        this.workerId = workerId;
        this.incarnation = incarnation;
        this.network = network;
        this.leaving = leaving;
        this.receiver = receiver;
    }

    public void know(List<WorkerAddress> peers) {
        for (WorkerAddress peer : peers) {
            if (!peer.workerId().equals(workerId)) {
                addresses.put(peer.workerId(), peer);
                Recipient<WorkerCommand> ref = network.resolve(peer);
                if (link(peer.workerId(), peer.incarnation(), ref) != null) {
                    network.listensAt(ref, peer);
                }
            }
        }
    }

    public @Nullable WorkerAddress address(String peer) {
        return addresses.get(peer);
    }

    /** The present link to an incarnation, made if it is new; null if that incarnation has been followed by another. */
    private @Nullable Link link(String peer, long peerIncarnation, Recipient<WorkerCommand> ref) {
        Link link = links.get(peer);
        if (link != null && link.incarnation() > peerIncarnation) {
            return null;
        }
        if (link == null || link.incarnation() < peerIncarnation) {
            if (link != null) {
                network.drop(link.recipient(), Optional.of(ref));
            }
            Route<WorkerCommand> route = network.toPeer(ref);
            link = new Link(peerIncarnation, ref, route, end(peerIncarnation, route, network.isLocal(ref)));
            links.put(peer, link);
        }
        return link;
    }

    private LinkEnd<ToPeer, ToPeer> end(long peerIncarnation, Route<WorkerCommand> route, boolean local) {
        return new LinkEnd<>(
                local,
                WINDOW,
                network.codecs().toPeer(),
                network.codecs().toPeer(),
                (number, payload, acknowledged) ->
                        leaving.accept(() -> route.send(frame(peerIncarnation, number, payload, acknowledged))));
    }

    private WorkerCommand frame(long peerIncarnation, long number, Payload payload, long acknowledged) {
        return payload instanceof Payload.Piece piece
                ? new WorkerCommand.PeerFrame(
                        workerId,
                        incarnation,
                        peerIncarnation,
                        network.self(),
                        number,
                        piece.more(),
                        piece.bytes(),
                        acknowledged)
                : new LocalPeerFrame(
                        workerId, incarnation, peerIncarnation, network.self(), number, payload, acknowledged);
    }

    public void receive(LocalPeerFrame frame, long nowNanos) {
        if (frame.toIncarnation() != incarnation) {
            return;
        }
        String from = frame.fromWorkerId();
        Link link = link(from, frame.fromIncarnation(), frame.replyTo());
        if (link != null) {
            active.add(link.end());
            link.end()
                    .receive(frame.number(), frame.payload(), frame.acknowledged(), nowNanos)
                    .forEach(message -> receiver.accept(from, message));
        }
    }

    public void send(String peer, ToPeer message) {
        Link link = links.get(peer);
        if (link != null) {
            link.end().send(message);
            active.add(link.end());
        }
    }

    public void flush(long nowNanos) {
        active.forEach(end -> end.flush(nowNanos));
        active.clear();
    }

    /** Whether nothing waits for an acknowledgement or has to be acknowledged. */
    public boolean isIdle() {
        return links.values().stream().allMatch(link -> link.end().isIdle());
    }

    public void tick(long nowNanos) {
        links.forEach((peer, link) -> {
            if (link.route().isCongested()) {
                link.end().postponeResending(nowNanos);
            }
            if (link.end().tick(nowNanos)) {
                link.route().doubt();
                silent.putIfAbsent(peer, nowNanos);
            } else if (!link.end().awaitsAcknowledgement()) {
                silent.remove(peer);
            }
        });
        List<String> gone =
                silent.keySet().stream().filter(peer -> isGone(peer, nowNanos)).toList();
        gone.forEach(this::forget);
    }

    /** Ids of workers that do not answer. */
    public List<String> unanswered(long nowNanos) {
        return links.entrySet().stream()
                .filter(link ->
                        link.getValue().end().isUnanswered() && !mayBeSlow(link.getKey(), link.getValue(), nowNanos))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean mayBeSlow(String peer, Link link, long now) {
        return link.route().isOpen() && now - silent.getOrDefault(peer, now) < SLOW_NANOS;
    }

    private boolean isGone(String peer, long nowNanos) {
        Link link = links.get(peer);
        return link == null
                || (nowNanos - silent.getOrDefault(peer, nowNanos) > SILENT_NANOS
                        && !network.isMember(link.recipient()));
    }

    /** Stops resending frames to a worker. Its process never comes back under this id. */
    private void forget(String peer) {
        Optional.ofNullable(links.remove(peer)).ifPresent(link -> network.drop(link.recipient(), Optional.empty()));
        addresses.remove(peer);
        silent.remove(peer);
    }
}

package io.akkord.execution.transfer;

import io.akkord.execution.handshake.Handshake;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Fetches results from other workers. A few connections are kept for a few seconds; so many fetches go on at once as there are
 * threads, the others wait. Safe for use by several threads.
 */
public final class TransferClient implements ResultClient, AutoCloseable {

    private static final Duration MOST_IDLE = Duration.ofSeconds(5);

    private final FetchQueue queue;
    private final PeerConnections connections;

    /**
     * A client without connections.
     *
     * @param handshake begins each connection
     * @param threads fetches at once, at least 1
     * @param connectTimeout time to make a connection
     * @param readTimeout time without a single byte after which a peer is given up
     */
    public TransferClient(Handshake handshake, int threads, Duration connectTimeout, Duration readTimeout) {
        this(
                (socket, peer) -> PeerConnection.open(socket, peer, handshake, connectTimeout, readTimeout),
                threads,
                MOST_IDLE);
    }

    TransferClient(PeerConnections.Opener opener, int threads, Duration mostIdle) {
        this.queue = new FetchQueue(threads);
        this.connections = new PeerConnections(opener, mostIdle, queue.threads());
    }

    /** As {@link #fetch(String, int, String, int, Intake)}: the bytes of a result. */
    public CompletableFuture<byte[]> fetch(String host, int port, String graph, int task) {
        return fetch(host, port, graph, task, Intake::bytes);
    }

    /**
     * Fetches one result, and makes something of it as it comes. The future is completed on a thread of this client, which must not be blocked; it fails with a
     * {@link TransferException}, or with what the intake throws. Cancelling it before its turn comes spares the fetch.
     */
    @Override
    public <T> CompletableFuture<T> fetch(String host, int port, String graph, int task, Intake<T> intake) {
        InetSocketAddress peer = InetSocketAddress.createUnresolved(host, port);
        Wire.Request request = new Wire.Request(graph, task);
        PeerConnections.Exchange<Wire.Answer<T>> exchange = connection ->
                Wire.readResponse(connection.ask(out -> Wire.write(out, request)), connection.in(), intake);
        return queue.add(peer, askedNanos -> {
            try {
                return connections.use(peer, askedNanos, exchange).orThrow(peer, request);
            } catch (IOException e) {
                throw connections.failure(peer, request, e);
            }
        });
    }

    /**
     * As {@link #fetch(String, int, String, int, Intake)}, from the holder or from a relay that it names.
     *
     * @param intake runs again for another source if a relay fails
     * @param keep is given the verified value once, before other workers are sent to the receiver
     */
    @Override
    public <T> CompletableFuture<RelayRequest.Delivery> fetchRelayed(
            String host, int port, RelayRequest request, Intake<T> intake, Consumer<T> keep) {
        InetSocketAddress holder = InetSocketAddress.createUnresolved(host, port);
        RelayedFetch<T> fetch = new RelayedFetch<>(connections, request, intake, keep);
        return queue.add(holder, askedNanos -> fetch.run(holder, askedNanos));
    }

    /**
     * Fetches parts of several results from one worker.
     *
     * @param arrived is given the parts of each result once their checksum is verified, and the result's position in the request
     * @return the reasons why the other results did not arrive, by position
     */
    @Override
    public <T> CompletableFuture<Map<Integer, Throwable>> fetchParts(
            String host, int port, PartsRequest request, Intake<T> each, ObjIntConsumer<List<T>> arrived) {
        InetSocketAddress peer = InetSocketAddress.createUnresolved(host, port);
        PartsFetch<T> fetch = new PartsFetch<>(request, each, arrived);
        return queue.add(peer, askedNanos -> fetch.run(connections, peer, askedNanos));
    }

    /** Ends all connections; fetches that have not ended fail. */
    @Override
    public void close() {
        queue.close();
        connections.close();
    }
}

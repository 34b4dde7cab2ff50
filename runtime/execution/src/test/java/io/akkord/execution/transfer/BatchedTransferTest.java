package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BatchedTransferTest {

    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Handshake HANDSHAKE = SecretHandshake.ofThisProcess();
    private static final int MISSING = -1;
    private static final int FAILING = -2;
    private static final int BREAKING = -3;
    private static final int BLOCKING = -4;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Semaphore connects = new Semaphore(0);
    private final Semaphore blocked = new Semaphore(0);
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final Map<Integer, List<String>> arrived = new ConcurrentHashMap<>();

    private final class Source implements ResultSource {
        @Override
        public Optional<EncodedValue> find(String graph, int task) {
            return Optional.of(EncodedValue.of(new byte[1]));
        }

        @Override
        public Optional<List<EncodedValue>> findParts(String graph, int task, int[] parts) {
            if (task == BLOCKING) {
                blocked.release();
                unblocked.join();
            }
            return switch (task) {
                case MISSING -> Optional.empty();
                case FAILING -> throw new IllegalStateException("the disk is gone");
                case BREAKING ->
                    Optional.of(List.of(new EncodedValue(9, out -> {
                        throw new IOException("damaged");
                    })));
                default ->
                    Optional.of(Arrays.stream(parts)
                            .mapToObj(part -> EncodedValue.of((task + "/" + part).getBytes()))
                            .toList());
            };
        }
    }

    @AfterEach
    void close() throws Exception {
        unblocked.complete(null);
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @Test
    void eachResultOfABatchHasItsOwnOutcome() throws Exception {
        PartsRequest request = request(2, 7, MISSING, 8, BREAKING, FAILING, 9);
        Map<Integer, Throwable> failures =
                fetch(client(1, PATIENCE), server(4), request).get();
        assertThat(arrived)
                .isEqualTo(Map.of(0, List.of("7/0", "7/1"), 2, List.of("8/0", "8/1"), 5, List.of("9/0", "9/1")));
        assertThat(failures).containsOnlyKeys(1, 3, 4);
        assertThat(failures.get(1)).hasMessageContaining("not there");
        assertThat(failures.get(4)).hasMessageContaining("the disk is gone");
    }

    @Test
    void aBatchOfAnySizeTakesOneConnection() throws Exception {
        PartsRequest request = request(1000, IntStream.range(0, 70).toArray());
        assertThat(fetch(client(4, PATIENCE), server(4), request).get()).isEmpty();
        assertThat(arrived.get(69)).hasSize(1000).endsWith("69/999");
        assertThat(connects.availablePermits()).isOne();
    }

    @Test
    void aDeadWorkerIsTriedOnceForAWholeBatch() throws Exception {
        TransferServer server = server(4);
        server.close();
        assertThat(fetch(client(1, PATIENCE), server, request(1, 1, 2, 3)).get())
                .hasSize(3);
        assertThat(connects.availablePermits()).isOne();
    }

    @Test
    void aBusyServerMakesItsClientsWaitAndLeavesTheirThreadsFree() throws Exception {
        TransferServer busy = server(100);
        TransferClient crowd = client(ServerLoad.MOST_SENDING, PATIENCE);
        for (int i = 0; i < ServerLoad.MOST_SENDING; i++) {
            fetch(crowd, busy, request(1, BLOCKING));
        }
        blocked.acquire(ServerLoad.MOST_SENDING);
        TransferClient late = client(1, PATIENCE);
        CompletableFuture<Map<Integer, Throwable>> waiting = fetch(late, busy, request(1, 1));
        assertThat(fetch(late, server(4), request(1, 1)).get()).isEmpty();

        assertThat(waiting).isNotDone();
        unblocked.complete(null);
        assertThat(waiting.get()).isEmpty();
    }

    @Test
    void farMoreClientsThanConnectionsAreAllServed() throws Exception {
        TransferServer server = server(2);
        List<CompletableFuture<Map<Integer, Throwable>>> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            TransferClient client = client(2, PATIENCE);
            IntStream.range(0, 10).forEach(task -> all.add(fetch(client, server, request(1, task))));
        }
        assertThat(all).allSatisfy(fetch -> assertThat(fetch.get()).isEmpty());
        assertThat(server.connections()).isLessThanOrEqualTo(2);
    }

    @Test
    void aClientKeepsOnlyItsLatestConnections() throws Exception {
        TransferClient client = client(1, PATIENCE);
        List<TransferServer> servers = new ArrayList<>();
        for (int i = 0; i <= PeerConnections.MOST_IDLE; i++) {
            servers.add(server(4));
            fetch(client, servers.get(i), request(1, 1)).get();
        }
        connects.drainPermits();
        fetch(client, servers.get(1), request(1, 1)).get();
        assertThat(connects.availablePermits()).isZero();
        fetch(client, servers.get(0), request(1, 1)).get();
        assertThat(connects.availablePermits()).isOne();
    }

    @Test
    void aClientClosesAnIdleConnection() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<byte[]> fetched =
                    client(1, Duration.ofMillis(20)).fetch(HOST, listener.getLocalPort(), "g", 1);
            try (Socket socket = listener.accept()) {
                DataOutputStream out =
                        new DataOutputStream(HANDSHAKE.accept(socket).out());
                Wire.write(out, new Wire.Response(Wire.FOUND, EncodedValue.of(new byte[3])));
                assertThat(fetched.get()).hasSize(3);
                assertThat(socket.getInputStream().readAllBytes())
                        .as("the request, and then the end")
                        .hasSize(12);
            }
        }
    }

    private static PartsRequest request(int count, int... tasks) {
        int[][] parts = new int[tasks.length][];
        Arrays.fill(parts, IntStream.range(0, count).toArray());
        return new PartsRequest("g", tasks, parts);
    }

    private CompletableFuture<Map<Integer, Throwable>> fetch(
            TransferClient client, TransferServer server, PartsRequest request) {
        Intake<String> text = (body, length) -> new String(Intake.bytes(body, length));
        return client.fetchParts(HOST, server.port(), request, text, (parts, at) -> arrived.put(at, parts));
    }

    private TransferClient client(int threads, Duration mostIdle) {
        PeerConnections.Opener counting = (socket, peer) -> {
            connects.release();
            return PeerConnection.open(socket, peer, HANDSHAKE, PATIENCE, PATIENCE);
        };
        TransferClient client = new TransferClient(counting, threads, mostIdle);
        opened.add(client);
        return client;
    }

    private TransferServer server(int mostConnections) throws IOException {
        TransferServer server =
                TransferServer.start(new InetSocketAddress(HOST, 0), HANDSHAKE, new Source(), mostConnections);
        opened.add(server);
        return server;
    }
}

package io.akkord.actors.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.actors.measure.TransferTally;
import io.akkord.actors.node.TransferChannel;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.core.graph.Conventions;
import io.akkord.core.message.WorkerAddress;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.fetch.FetchTarget;
import io.akkord.execution.fetch.ResultArrival;
import io.akkord.execution.fetch.ServedResults;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.result.Stored;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.transfer.TransferServer;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real stores, servers and clients, of workers that release their copy as soon as they have read it. */
@Timeout(120)
class RelayTest {

    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final Handshake HANDSHAKE = SecretHandshake.ofThisProcess();
    private static final int SIZE = 1 << 20;
    private static final long ROOMY = 4L * SIZE;
    private static final Model MODEL = new Model("a".repeat(SIZE));
    private static final Model OTHER = new Model("b".repeat(SIZE));

    record Model(String text) {}

    @TempDir
    Path directory;

    private final List<Worker> all = new ArrayList<>();
    private ValueCodec codec =
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()).forGraph(Conventions.DEFAULT);

    private final class Worker {
        final String id = "worker-" + all.size();
        final CheckpointStore checkpoints = new CheckpointStore(StoreLocation.of(directory.resolve("stored")));
        final TransferClient client = TransferChannel.client(HANDSHAKE);
        final ResultStore store;
        final TransferServer server;

        Worker(long memory) throws IOException {
            store = new ResultStore(codec, memory, directory.resolve(id));
            server = TransferServer.start(
                    new InetSocketAddress(HOST, 0), HANDSHAKE, new ServedResults(store, checkpoints), 1024);
            all.add(this);
        }

        Worker holding(int task, Model value) {
            store.put(
                    "g",
                    task,
                    ResultSnapshot.shared(value),
                    codec.digestAndSize(value).size());
            return this;
        }

        CompletableFuture<Boolean> gets(Model expected, Worker holder) {
            FetchTarget target =
                    new FetchTarget("g", codec, store, checkpoints, WorkerEnvironment.current(), new TransferTally());
            WorkerAddress address = new WorkerAddress(0, holder.id, 0, "", HOST, holder.server.port());
            return new ResultArrival(target, 0)
                    .fetch(client, address, new Relay(id, HOST, server.port()))
                    .thenApply(size -> store.get("g", 0, true).equals(Optional.of(new Stored(expected))))
                    .whenComplete((isRight, error) -> store.release("g", 0))
                    .toCompletableFuture();
        }

        long sends() {
            return server.sentBytes() / SIZE;
        }
    }

    @AfterEach
    void close() {
        for (Worker worker : all) {
            worker.client.close();
            worker.server.close();
            worker.store.close();
        }
    }

    @Test
    void aHundredWorkersThatAskTogetherGetTheValueFromEachOther() throws Exception {
        Worker holder = new Worker(ROOMY).holding(0, MODEL);
        for (int i = 0; i < 100; i++) {
            new Worker(ROOMY);
        }
        List<CompletableFuture<Boolean>> fetches =
                all.stream().skip(1).map(worker -> worker.gets(MODEL, holder)).toList();
        assertThat(fetches).allMatch(CompletableFuture::join);
        assertThat(holder.sends()).isBetween(3L, 6L);
        assertThat(all.stream().mapToLong(Worker::sends).sum()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, ROOMY})
    void workersThatAskInTurnGetItFromMemoryOrDiskOfTheOneBefore(long memory) throws Exception {
        spread(8, memory);
        assertThat(all).extracting(Worker::sends).containsExactly(4L, 0L, 0L, 0L, 1L, 1L, 1L, 1L, 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead", "released", "other bytes", "other size"})
    void relaysThatFailOnlyCauseAFallback(String fault) throws Exception {
        Worker holder = spread(9, ROOMY);
        for (Worker relay : all.subList(1, all.size())) {
            switch (fault) {
                case "dead" -> relay.server.close();
                case "released" -> relay.store.closeGraph("g");
                case "other bytes" -> relay.holding(0, OTHER);
                default -> relay.holding(0, new Model(""));
            }
        }
        assertThat(new Worker(ROOMY).gets(MODEL, holder).get()).isTrue();
        assertThat(new Worker(ROOMY).gets(MODEL, holder).get()).isTrue();
        assertThat(holder.sends()).isEqualTo(5);
    }

    @Test
    void aResultThatIsReplacedOrReleasedDoesNotComeFromItsRelays() throws Exception {
        Worker holder = spread(5, ROOMY).holding(0, OTHER);
        assertThat(new Worker(ROOMY).gets(OTHER, holder).get()).isTrue();
        holder.store.release("g", 0);
        assertThatThrownBy(new Worker(ROOMY).gets(MODEL, holder)::get).hasMessageContaining("not there");
    }

    @Test
    void aReleasedCopyIsInvisibleAndMakesRoomWithoutBeingSpilled() throws Exception {
        spread(4, SIZE * 3L / 2);
        ResultStore store = all.get(4).store;
        assertThat(store.encoded("g", 0)).isEmpty();
        assertThat(store.relayCopies().encoded("g", 0)).isPresent();
        all.get(4).holding(1, OTHER);
        assertThat(store.relayCopies().encoded("g", 0)).isEmpty();
        assertThat(store.spilledBytes()).isZero();
    }

    /** Returns the holder, from which so many workers have fetched in turn. */
    private Worker spread(int workers, long memory) throws Exception {
        Worker holder = new Worker(ROOMY).holding(0, MODEL);
        for (int i = 0; i < workers; i++) {
            assertThat(new Worker(memory).gets(MODEL, holder).get()).isTrue();
        }
        return holder;
    }
}

package io.akkord.samples.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.execution.checkpoint.ResultReader;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.execution.fetch.StoreWaits;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checkpoint store in a bucket: by itself, under a session, and under the tools of the journal. */
@Timeout(300)
class BucketCheckpointsTest {

    private static final String SETTING = "akkord.storage.checkpoints";
    private static final String RETRY = "AKKORD_STORAGE_RETRY_SECONDS";
    private static final GraphId GRAPH = new GraphId("nightly");
    private static final Storage STORAGE = Storage.unguarded();
    private static final CountDownLatch BEGUN = new CountDownLatch(2);
    private static final CountDownLatch AWAY = new CountDownLatch(1);
    private static final AtomicInteger RUNS = new AtomicInteger();

    @TempDir
    Path directory;

    private S3Server server;
    private String url;
    private CheckpointStore store;

    @BeforeEach
    void newBucket() throws IOException {
        server = S3Server.shared();
        url = server.newFolder() + "/results";
        store = new CheckpointStore(StoreLocation.of(url));
    }

    @AfterEach
    void patientAgain() {
        System.clearProperty(RETRY);
    }

    static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    static byte[] bytesWhenAway(int count) throws InterruptedException {
        RUNS.incrementAndGet();
        BEGUN.countDown();
        AWAY.await();
        return bytes(count);
    }

    static int hash(byte[] bytes) {
        return Arrays.hashCode(bytes);
    }

    private Session open(String node, String checkpoints) {
        return Akkord.local(LocalOptions.DEFAULT
                .withDirectory(directory.resolve(node))
                .withThreads(2)
                .withSetting(SETTING, checkpoints));
    }

    private Command tool(String node, String checkpoints, String... words) {
        return Command.run(Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--directory=" + directory.resolve(node),
                                "--set",
                                SETTING + "=\"" + checkpoints + "\""))
                .toArray(String[]::new));
    }

    @Test
    void aResultHasTheNameAndTheBytesThatItHasInADirectory() throws IOException {
        store.store(GRAPH, 7, bytes(1000));
        new CheckpointStore(StoreLocation.of(directory)).store(GRAPH, 7, bytes(1000));

        assertThat(STORAGE.read(STORAGE.stat(url + "/nightly/7.result"), 0, 2000))
                .isEqualTo(Files.readAllBytes(directory.resolve("nightly/7.result")));
        assertThat(store.read(GRAPH, 7)).contains(bytes(1000));
        assertThat(store.read(GRAPH, 8)).isEmpty();
    }

    @Test
    void theStateOfAStreamIsReadInPartsAndIsNotTakenForAGraph() throws IOException {
        STORAGE.write(url + "/.state/s.1/a.sst", Storage.Content.of(bytes(StateFiles.PART_BYTES)));
        StateFiles state = new StateFiles(StoreLocation.of(url));

        assertThat(state.of("s")).containsExactly("s.1/a.sst");
        assertThat(state.read("s.1/a.sst", 0)).contains(bytes(StateFiles.PART_BYTES));
        assertThat(state.read("s.1/a.sst", StateFiles.PART_BYTES)).contains(new byte[0]);
        assertThat(state.read("s.1/b.sst", 0)).isEmpty();
        assertThat(store.graphs(any -> true)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 9 << 20})
    void onlyADifferentResultNeedsPermissionToOverwrite(int size) {
        Runnable refusal = () -> {
            throw new CancellationException();
        };
        store.storeOrOverwrite(GRAPH, 1, ResultBytes.of(bytes(size)), () -> {}, new CheckpointStore.Branch(0, refusal));
        store.storeOrOverwrite(GRAPH, 1, ResultBytes.of(bytes(size)), () -> {}, new CheckpointStore.Branch(0, refusal));
        ResultBytes other = ResultBytes.of(bytes(size + 1));

        assertThatThrownBy(
                        () -> store.storeOrOverwrite(GRAPH, 1, other, () -> {}, new CheckpointStore.Branch(0, refusal)))
                .isInstanceOf(CancellationException.class);
        assertThat(store.size(GRAPH, 1)).hasValue(size);

        store.storeOrOverwrite(GRAPH, 1, other, () -> {}, new CheckpointStore.Branch(0, () -> {}));
        assertThat(store.size(GRAPH, 1)).hasValue(size + 1);
    }

    @Test
    void theFirstResultStaysUnlessItIsDamagedAndAWriterThatWasGivenUpLeavesNothing() throws IOException {
        assertThatThrownBy(() -> store.store(GRAPH, 1, ResultBytes.of(bytes(5)), () -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(10)), () -> {}, ResultReader::bytes))
                .isEmpty();
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, ResultReader::bytes))
                .contains(bytes(10));

        STORAGE.write(url + "/nightly/1.result", Storage.Content.of(bytes(50)));
        assertThat(store.storeFirst(GRAPH, 1, ResultBytes.of(bytes(20)), () -> {}, ResultReader::bytes))
                .isEmpty();
        assertThat(store.read(GRAPH, 1)).contains(bytes(20));
    }

    @Test
    void aValueThatIsHeldOutlivesItsOwnerAndWhatIsNoResultStays() throws IOException {
        GraphId reader = new GraphId("reader");
        int digest = store.store(GRAPH, 1, bytes(10));
        STORAGE.write(url + "/nightly/2.result", Storage.Content.of(bytes(50)));

        assertThat(new GivenValues(store, reader).hold(1 << 30, GRAPH, 1, digest))
                .isPresent();
        store.delete(GRAPH);

        assertThat(store.read(reader, 1 << 30)).contains(bytes(10));
        assertThat(STORAGE.names(url + "/nightly")).containsExactly("2.result");
        assertThat(store.graphs(any -> true)).containsExactly(reader);
    }

    @Test
    void aGraphThatBeginsSetsTheResultsOfAnotherOfItsNameAside() throws IOException {
        store.store(GRAPH, 0, bytes(10));
        int large = 20 << 20;

        try (Session session = open("node", url)) {
            Task<byte[]> drawn = Task.call(BucketCheckpointsTest::bytes, large).impure();
            assertThat(hash(session.compute("nightly", drawn))).isEqualTo(hash(bytes(large)));
        }

        assertThat(STORAGE.stat(url + "/nightly.set-aside-1/0.result").size()).isEqualTo(42);
        assertThat(directory.resolve("node/checkpoints")).doesNotExist();
    }

    @Test
    void whileTheServerIsAwayWritersAndReadersWaitAndOtherGraphsGoOn() throws Exception {
        System.setProperty(RETRY, "0");
        store.store(GRAPH, 1, bytes(10));
        try (Session session = open("node", url)) {
            GraphHandle<byte[]> large =
                    session.submit("large", Task.call(BucketCheckpointsTest::bytesWhenAway, 300_000));
            GraphHandle<byte[]> small = session.submit("small", Task.call(BucketCheckpointsTest::bytesWhenAway, 3));
            BEGUN.await();
            server.kill();
            AWAY.countDown();
            CompletableFuture<Optional<byte[]>> read = new CompletableFuture<>();
            new Thread(() -> read.complete(new StoreWaits(() -> false).repeat("", () -> store.read(GRAPH, 1)))).start();

            assertThat(Results.await(small.result())).isEqualTo(bytes(3));
            assertThatThrownBy(() -> store.read(GRAPH, 1)).isInstanceOf(StoreAwayException.class);
            assertThatThrownBy(() -> store.problem(GRAPH, 1, 0)).isInstanceOf(StoreAwayException.class);
            CompletableFuture<byte[]> submitted = CompletableFuture.supplyAsync(
                    () -> session.compute("new", Task.call(BucketCheckpointsTest::bytes, 1)));
            assertThat(Results.await(large.status()).state().isFinal()).isFalse();

            server.restart();
            assertThat(Results.await(large.result())).isEqualTo(bytes(300_000));
            assertThat(read.get()).contains(bytes(10));
            assertThat(submitted.get()).isEqualTo(bytes(1));
            assertThat(RUNS).hasValue(2);
        }
    }

    @Test
    void aNodeDoesNotStartWithABucketThatItCannotUse() {
        assertThatThrownBy(() -> open("node", "s3://no-such-bucket/results"))
                .hasMessageContainingAll(SETTING, "no-such-bucket", "does not exist");
        assertThatThrownBy(() -> open("node", "s3://me:secret@bucket/results"))
                .hasMessageContaining("must not contain a user or password")
                .hasMessageNotContaining("secret");
    }

    @Test
    void codeIsRestoredIntoABucketOnlyIfItHasItsHash() throws IOException {
        StoreLocation store = StoreLocation.of(url);
        String ofNoBytes = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        String path = CodeFiles.pathOf(ofNoBytes);

        assertThatThrownBy(() -> new SupportFiles(store).write(path, Storage.Content.of(bytes(50))))
                .hasMessageContaining("is damaged");
        assertThat(new CodeFiles(store).problem(ofNoBytes)).contains(path + " is missing");
        new SupportFiles(store).write(path, Storage.Content.of(new byte[0]));
        assertThat(new CodeFiles(store).problem(ofNoBytes)).isEmpty();
    }

    @Test
    void theToolsOfTheJournalVerifyExportImportRerunAndPrune() throws IOException {
        try (Session session = open("here", url)) {
            Task<byte[]> stored =
                    Task.call(BucketCheckpointsTest::bytes, 300_000).checkpointed();
            session.compute("nightly", stored.map(BucketCheckpointsTest::hash).withKey("hash"));
        }
        String other = server.newFolder();
        open("there", other).close();
        String file = directory.resolve("nightly.akkord").toString();

        assertWorks(tool("here", url, "journal", "export", "nightly", file));
        assertWorks(tool("there", other, "journal", "import", file));
        assertWorks(tool("there", other, "journal", "verify"));
        assertWorks(tool("there", other, "rerun", "nightly", "--local", "--task=hash"));
        assertThat(STORAGE.names(other + "/nightly")).containsExactly("0.result");

        STORAGE.write(other + "/nightly/0.result", Storage.Content.of(bytes(50)));
        assertThat(tool("there", other, "journal", "verify").said()).contains("its header is damaged");
        assertWorks(tool("here", url, "journal", "prune", "--keep=0"));
        assertThat(STORAGE.files(url, 2)).isEmpty();
    }

    private static void assertWorks(Command command) {
        assertThat(command.code()).as(command.said()).isZero();
    }
}

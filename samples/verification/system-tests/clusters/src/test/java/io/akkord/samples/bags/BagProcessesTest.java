package io.akkord.samples.bags;

import static io.akkord.TestClassPath.withoutUnusedLibraries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Blob;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.Task;
import io.akkord.api.TaskStatus;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.bag.Output;
import io.akkord.bag.value.Pair;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Place;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Bags on two worker processes with small heaps. After each test, no blob is left on their disks. */
@Timeout(300)
class BagProcessesTest {
    private static final int HEAP_MEGABYTES = 64;
    private static final int LOAD_BYTES = 2000;
    private static final int PARTITIONS = 2;

    /** A partition of so many has more bytes than a heap, and so has the key 0. */
    private static final int MANY = 40_000;

    private static final int FEW = 500;

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    @TempDir
    Path folder;

    /** Every other one has the key 0, and each of the rest a key of its own. */
    record Parcel(int number, byte[] load) {
        static Parcel of(int number) {
            byte[] load = new byte[LOAD_BYTES];
            new SplittableRandom(number).nextBytes(load);
            return new Parcel(number, load);
        }

        int key() {
            return number % 2 * number;
        }
    }

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(ProcessCluster.Plan.of(directory, 2)
                .withFlags(JvmFlags.QUICK.with("-Xmx" + HEAP_MEGABYTES + "m"))
                .withSetting(Place.ALL_FILES));
    }

    @AfterEach
    void noBlobIsLeft() {
        await(() -> blobsIn(directory.toFile()) == 0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aKeyWithHalfOfAllRecordsNeedsNoHeapOfItsSize() {
        int all = PARTITIONS * MANY;
        try (Session session = cluster.connect()) {
            Bag<Parcel> parcels = parcels(session, MANY);
            Bag<Integer> wanted = Bags.in(session).of(List.of(0, 1, 2));

            assertThat(parcels.groupBy(Parcel::key)
                            .map(group -> group.second().stream()
                                    .mapToLong(Parcel::number)
                                    .sum())
                            .named("groups")
                            .topK(2, sum -> sum))
                    .containsExactly(all / 2L * (all / 2 - 1), all - 1L);
            assertThat(parcels.join(wanted, Parcel::key, key -> key).count()).isEqualTo(all / 2 + 1);
            assertThat(parcels.reduceByKey(Parcel::key, (first, later) -> later)
                            .map(last -> new Pair<>(last.first(), last.second().number()))
                            .bottomK(2, Pair::first))
                    .containsExactly(new Pair<>(0, all - 2), new Pair<>(1, 1));
        }
        assertThat(cluster.workers()).allMatch(NodeProcess::isAlive);
        assertThat(cluster.workers())
                .anySatisfy(worker -> assertThat(worker.log()).content().contains("tasks have spilled"));
    }

    @Test
    void aBlobThatIsLargerThanTheHeapIsStoredAndReadAgain() {
        Task<Blob> stored =
                Task.call(BagProcessesTest::zeros, HEAP_MEGABYTES + 1).checkpointed();
        List<Task<Long>> readers = Stream.of("here", "there")
                .map(name -> stored.map(blob -> read(blob) + name.length()))
                .toList();
        GraphOptions apart = GraphOptions.DEFAULT.withSharding(ShardingStrategy.ROUND_ROBIN);
        long bytes = (HEAP_MEGABYTES + 1L) << 20;
        try (Session session = cluster.connect()) {
            assertThat(session.submit(Task.gather(readers), apart).await()).containsExactly(bytes + 4, bytes + 5);
        }
    }

    private static Blob zeros(int megabytes) throws IOException {
        return Blob.write(out -> {
            for (int i = 0; i < megabytes; i++) {
                out.write(new byte[1 << 20]);
            }
        });
    }

    private static long read(Blob blob) throws IOException {
        try (InputStream in = blob.open()) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Test
    @Tag("release")
    void aProgramGoesOnAfterAllProcessesWereKilledAndReadsNothingTwice() throws IOException {
        String marks = folder.toString();
        Output out = Output.text(folder.resolve("out").toString());
        try (Session session = cluster.connect()) {
            Thread program = new Thread(() -> write(session, marks, out));
            program.setUncaughtExceptionHandler((thread, killed) -> {});
            program.start();
            await(() -> Files.exists(folder.resolve("waiting")));
            GraphHandle<?> graph = session.attach("parcels");
            await(() -> Results.await(graph.tasks()).stream()
                            .filter(task -> task.key().contains("checkpoint"))
                            .filter(task -> task.state() == TaskStatus.State.COMPLETED)
                            .count()
                    == PARTITIONS);
            cluster.killAll();
        }
        assertThat(blobsIn(directory.toFile())).isPositive();
        assertThat(folder.resolve("out")).doesNotExist();

        Files.createFile(folder.resolve("open"));
        cluster.startAgain();
        try (Session session = cluster.connect()) {
            write(session, marks, out);

            Map<Integer, Long> sizes = IntStream.range(0, PARTITIONS * FEW)
                    .mapToObj(Parcel::of)
                    .collect(Collectors.groupingBy(Parcel::key, Collectors.counting()));
            assertThat(Bags.in(session).lines(marks + "/out").toList())
                    .containsExactlyInAnyOrderElementsOf(
                            sizes.entrySet().stream().map(Object::toString).toList());
        }
        assertThat(folder.toFile().list((in, name) -> name.startsWith("read"))).hasSize(PARTITIONS);
    }

    private static void write(Session session, String marks, Output out) {
        parcels(session, FEW)
                .mapPartitions(all -> marked(marks, all))
                .groupBy(Parcel::key)
                .map(group ->
                        whenOpen(marks, group.first() + "=" + group.second().size()))
                .named("parcels")
                .write(out);
    }

    @Test
    void anActionThatFailsOrIsCancelledLeavesNoBlob() {
        String marks = folder.toString();
        try (Session session = cluster.connect()) {
            Bag<Integer> keys = parcels(session, FEW).groupBy(Parcel::key).map(Pair::first);
            assertThatThrownBy(keys.map(key -> 1 / key)::count).hasCauseInstanceOf(ArithmeticException.class);

            GraphHandle<Long> graph =
                    session.submit(keys.map(key -> whenOpen(marks, key)).tasks().count());
            await(() -> Files.exists(folder.resolve("waiting")));
            assertThat(blobsIn(directory.toFile())).isPositive();
            Results.await(graph.cancel("enough"));
        }
    }

    /** In every build, {@code UserProjectsTest} sends a program's records and functions to a worker. */
    @Test
    @Tag("release")
    void recordsAndLambdasThatNoWorkerHasComeWithTheirProgram() throws Exception {
        Path sales = Files.writeString(
                folder.resolve("sales.jsonl"),
                "{\"city\":\"Ulm\",\"cents\":2}\n{\"city\":\"Bonn\",\"cents\":4}\n".repeat(3));
        Path source = Files.writeString(folder.resolve("Program.java"), """
                public class Program {
                    record City(String name) {}
                    record Sale(String city, int cents) {}

                    public static void main(String[] given) {
                        int factor = given.length;
                        try (var akkord = io.akkord.Akkord.connect(given[0])) {
                            System.out.println(io.akkord.bag.Bags.in(akkord).withPartitionBytes(60)
                                    .jsonLines(given[1], Sale.class)
                                    .reduceByKey(sale -> new City(sale.city()), sale -> factor * sale.cents(), Integer::sum)
                                    .sortBy(sum -> sum.first().name())
                                    .toList());
                        }
                    }
                }
                """);
        Path log = folder.resolve("log");
        Process program = JavaCommand.of(
                        "-cp",
                        withoutUnusedLibraries(),
                        source.toString(),
                        cluster.address().toString(),
                        sales.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            program.waitFor();
        } finally {
            program.destroyForcibly();
        }

        assertThat(log).content().contains("[(City[name=Bonn], 24), (City[name=Ulm], 12)]");
    }

    private static Bag<Parcel> parcels(Session session, int each) {
        return Bags.in(session)
                .of(IntStream.range(0, PARTITIONS).boxed().toList())
                .<Integer>flatMap(partition -> IntStream.range(partition * each, (partition + 1) * each)::iterator)
                .map(Parcel::of);
    }

    private static <T> Stream<T> marked(String marks, Stream<T> partition) throws IOException {
        Files.createTempFile(Path.of(marks), "read", "");
        return partition;
    }

    /** Never comes back if it is called too early. */
    private static <T> T whenOpen(String marks, T record) throws IOException, InterruptedException {
        if (Files.notExists(Path.of(marks, "open"))) {
            Files.writeString(Path.of(marks, "waiting"), "");
            new CountDownLatch(1).await();
        }
        return record;
    }

    /** By {@link File}, which does not mind that files go meanwhile. */
    private static long blobsIn(File tree) {
        return Stream.ofNullable(tree.listFiles())
                .flatMap(Stream::of)
                .mapToLong(file -> file.getName().endsWith(".blob") ? 1 : blobsIn(file))
                .sum();
    }

    private static void await(BooleanSupplier condition) {
        long until = System.nanoTime() + 120_000_000_000L;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - until)
                    .as("nanoseconds past the deadline")
                    .isNegative();
            LockSupport.parkNanos(50_000_000);
        }
    }
}

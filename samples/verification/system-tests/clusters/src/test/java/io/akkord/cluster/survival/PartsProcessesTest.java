package io.akkord.cluster.survival;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.Stateful;
import io.akkord.api.Task;
import io.akkord.api.TaskFutures;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Exchanges and stateful objects on two worker processes. */
@Timeout(300)
class PartsProcessesTest {

    private static final int WIDTH = 8;
    private static final int PART_BYTES = 512 * 1024;
    private static final long ALL_BYTES = (long) WIDTH * WIDTH * PART_BYTES;

    /** What is moved then follows from the design, and not from luck in placement. */
    private static final GraphOptions SPREAD = GraphOptions.DEFAULT.withSharding(ShardingStrategy.ROUND_ROBIN);

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    /** Too large for the journal, and not to be had again by repeating its calls. */
    static final class Draws {
        private final List<String> drawn = new ArrayList<>(List.of("x".repeat(2000)));

        String draw() {
            drawn.add(UUID.randomUUID().toString());
            return drawn.get(drawn.size() - 1);
        }
    }

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(ProcessCluster.Plan.of(directory.resolve("node"), 2)
                .withSlots(2)
                .withAllow(PartsProcessesTest.class.getName()));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static Parts<byte[]> produce(int producer, int bytes) {
        List<byte[]> parts = Stream.generate(() -> new byte[bytes]).limit(WIDTH).toList();
        for (int part = 0; part < WIDTH; part++) {
            Arrays.fill(parts.get(part), (byte) (part * WIDTH + producer));
        }
        return Parts.of(parts);
    }

    static List<Integer> read(List<byte[]> parts) {
        return parts.stream().map(part -> (int) part[part.length - 1]).toList();
    }

    private static List<Task<Parts<byte[]>>> producers(int bytes) {
        return IntStream.range(0, WIDTH)
                .mapToObj(each -> Task.call(PartsProcessesTest::produce, each, bytes))
                .toList();
    }

    private static Task<List<List<Integer>>> exchange(
            List<Task<Parts<byte[]>>> producers, Operation1<List<byte[]>, List<Integer>> reader) {
        return Task.gather(Parts.exchange(producers, WIDTH).stream()
                .map(parts -> parts.map(reader))
                .toList());
    }

    private static void assertExchanged(List<List<Integer>> read) {
        assertThat(read.stream().flatMap(List::stream))
                .isEqualTo(IntStream.range(0, WIDTH * WIDTH).boxed().toList());
    }

    /** From sockets and files, as the kernel has counted them. */
    private static long bytesReadByWorkers() throws IOException {
        long sum = 0;
        for (NodeProcess worker : cluster.workers()) {
            sum += Long.parseLong(Files.readAllLines(Path.of("/proc/" + worker.pid() + "/io"))
                    .get(0)
                    .replace("rchar: ", ""));
        }
        return sum;
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aWorkerGetsOnlyThePartsThatItReads() throws IOException {
        try (Session session = cluster.connect();
                OpenGraph graph = session.open(SPREAD)) {
            assertExchanged(graph.submit(exchange(producers(1000), PartsProcessesTest::read))
                    .await());
            long before = bytesReadByWorkers();
            assertExchanged(graph.submit(exchange(producers(PART_BYTES), PartsProcessesTest::read))
                    .await());
            double moved = (bytesReadByWorkers() - before) / (double) ALL_BYTES;
            assertThat(moved).as("of all bytes; whole results would be 1").isBetween(0.05, 0.9);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void ofAStoredResultOnlyThePartIsRead() throws IOException {
        try (Session session = cluster.connect();
                OpenGraph graph = session.open()) {
            List<Task<Parts<byte[]>>> producers = producers(PART_BYTES);
            TaskFutures.awaitAll(producers.stream().map(graph::submit).toList());
            long before = bytesReadByWorkers();
            assertThat(graph.submit(Parts.exchange(producers, WIDTH).get(1).map(PartsProcessesTest::read))
                            .await())
                    .startsWith(WIDTH);
            assertThat(bytesReadByWorkers() - before).isLessThan(2 * ALL_BYTES / WIDTH);
        }
    }

    @Test
    void anObjectOutlivesAMethodThatIsNotAllowed() {
        try (Session session = cluster.connect();
                OpenGraph graph = session.open()) {
            Stateful<Draws> draws = graph.stateful("draws", Draws::new);
            assertThatThrownBy(draws.call(System::identityHashCode)::await).hasMessageContaining("akkord.allow");
            assertThat(draws.call(Draws::draw).await()).isNotEmpty();
        }
    }
}

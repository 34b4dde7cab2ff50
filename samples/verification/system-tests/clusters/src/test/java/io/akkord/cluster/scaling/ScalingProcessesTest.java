package io.akkord.cluster.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator, scalers and their workers, each a process. {@code -Dworkers=6} makes the pool larger. */
public class ScalingProcessesTest {
    private static final int WORKERS = Integer.getInteger("workers", 2);

    /** Too large for the journal: only a worker has it. */
    private static final int RESULT_BYTES = 200_000;

    @TempDir
    Path directory;

    private final List<AutoCloseable> started = new ArrayList<>();

    public static byte[] piece(String runs, int number) throws IOException {
        Files.writeString(Path.of(runs), number + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Session.current().coordination().event("all are busy").await(Duration.ofMinutes(10));
        return new byte[RESULT_BYTES + number];
    }

    public static int length(byte[] piece, boolean signal) {
        return piece.length;
    }

    @AfterEach
    void endAll() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPoolGrowsAndShrinksDuringOneGraphAndNothingRunsTwiceThoughItsScalerIsKilled() throws Exception {
        ProcessCluster cluster = keep(ProcessCluster.start(ProcessCluster.Plan.of(directory, 0)
                .withSetting("akkord.coordinator.lease=60s")
                .withSetting("akkord.coordinator.adoption-grace=60s")));
        ScalerProcess first = scaler(cluster, WORKERS);
        Session session = cluster.connect();
        started.add(0, session);
        first.awaitOnly(0, "idle");

        Path runs = directory.resolve("runs");
        GraphHandle<List<Integer>> graph = session.submit("wide", lengthsAfterASignal(runs));
        first.awaitOnly(WORKERS, "busy");
        List<ProcessHandle> workers = first.workers();
        workers.forEach(worker -> started.add(worker::destroyForcibly));

        ScalerProcess second = scaler(cluster, WORKERS);
        second.awaitLine(line -> line.contains("waits for its turn"));
        first.kill();

        second.awaitOnly(WORKERS, "busy");
        session.coordination().event("all are busy").set();
        second.awaitOnly(1, "idle");
        assertThat(second.started()).isZero();
        session.signal("wide", "go on", true);
        assertThat(graph.await())
                .isEqualTo(
                        numbers().map(number -> RESULT_BYTES + number).boxed().toList());
        second.awaitOnly(0, "idle");

        GraphStatus status = graph.status().toCompletableFuture().join();
        assertThat(status.recomputed()).isZero();
        assertThat(status.attemptsLost()).isZero();
        assertThat(Files.readAllLines(runs)).hasSize(WORKERS).doesNotHaveDuplicates();
        assertThat(workers)
                .hasSize(WORKERS)
                .allMatch(worker -> worker.info().command().isEmpty());
        assertThat(first.started()).isEqualTo(WORKERS);

        second.kill();
        assertThat(scaler(cluster, 0).exitCode()).isZero();
    }

    private static IntStream numbers() {
        return IntStream.range(0, WORKERS);
    }

    private static Task<List<Integer>> lengthsAfterASignal(Path runs) {
        Task<Boolean> signal = Task.awaiting("go on", Boolean.class);
        return Task.gather(numbers()
                .mapToObj(number -> Task.call(ScalingProcessesTest::piece, runs.toString(), number))
                .map(piece -> Task.combine(ScalingProcessesTest::length, piece, signal))
                .toList());
    }

    private ScalerProcess scaler(ProcessCluster cluster, int maximum) throws IOException {
        return keep(new ScalerProcess(List.of(
                "local",
                "--cluster=" + cluster.address(),
                "--max=" + maximum,
                "--target=1s",
                "--idle=3s",
                "--json",
                "--",
                "--slots=1",
                "--allow=*",
                "--directory=" + directory)));
    }

    private <T extends AutoCloseable> T keep(T each) {
        started.add(each);
        return each;
    }
}

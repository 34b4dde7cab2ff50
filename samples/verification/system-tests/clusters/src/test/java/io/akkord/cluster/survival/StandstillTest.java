package io.akkord.cluster.survival;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that stand still ({@code SIGSTOP}) for longer than others are waited for, and go on. */
class StandstillTest {

    /** Twice the lease of a worker, which is as shipped: a shorter one ends while a busy machine starts the nodes. */
    private static final int STANDSTILL_SECONDS = 6;

    private static final List<String> NUMBERS =
            IntStream.range(0, Counting.NUMBERS).mapToObj(Integer::toString).toList();

    @TempDir
    static Path nodes;

    private static ProcessCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(Plan.of(nodes, 1).withSetting("akkord.worker.orphan-after=1 minute"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aProgramThatIsTheWholeClusterGoesOnWhereItWas() throws Exception {
        countAcrossAStandstill();
    }

    @Test
    @Tag("release")
    void soDoesAClientWhoseClusterWasAwake() throws Exception {
        countAcrossAStandstill(cluster.address().toString());
    }

    @Test
    void aCoordinatorThatStoodStillGivesUpNoWorkerAndAnswersItsClients() throws Exception {
        try (Session session = cluster.connect()) {
            GraphHandle<List<Integer>> graph = submit(session);
            standStill(cluster.coordinator());
            assertThat(graph.result().toCompletableFuture().get(2, TimeUnit.MINUTES))
                    .hasSize(Counting.NUMBERS);
            assertThat(status(graph).attemptsLost()).isZero();
        }
    }

    private static GraphHandle<List<Integer>> submit(Session session) {
        List<Task<Integer>> tasks = new ArrayList<>();
        for (int number = 0; number < Counting.NUMBERS; number++) {
            tasks.add(Task.call(Counting::slowly, number).withKey("number-" + number));
        }
        return session.submit(Task.gather(tasks), GraphOptions.DEFAULT.withId("numbers"));
    }

    private static GraphStatus status(GraphHandle<?> graph) throws Exception {
        return graph.status().toCompletableFuture().get(2, TimeUnit.MINUTES);
    }

    private static void standStill(NodeProcess node) {
        node.suspend();
        assertStands(ProcessHandle.of(node.pid()).orElseThrow());
        node.resume();
    }

    private static void assertStands(ProcessHandle process) {
        assertThatThrownBy(() -> process.onExit().get(STANDSTILL_SECONDS, TimeUnit.SECONDS))
                .isInstanceOf(TimeoutException.class);
    }

    private void countAcrossAStandstill(String... coordinator) throws Exception {
        Process program = program(coordinator);
        try (BufferedReader lines = program.inputReader()) {
            // Between them stands what the program logs.
            Iterator<String> numbers =
                    lines.lines().filter(line -> line.matches("[0-9]+")).iterator();
            List<String> printed = new ArrayList<>(List.of(numbers.next()));
            signal(program, "-STOP");
            assertStands(program.toHandle());
            signal(program, "-CONT");
            numbers.forEachRemaining(printed::add);
            assertThat(printed).isEqualTo(NUMBERS);
            assertThat(program.waitFor()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }

    private Process program(String... coordinator) throws IOException {
        List<String> command = JavaCommand.of(
                        "-Dakkord.worker.orphan-after=2s",
                        "-Dakkord.directory=" + directory.resolve("program"),
                        Counting.class.getName())
                .command();
        command.addAll(List.of(coordinator));
        return new ProcessBuilder(command)
                .redirectError(directory.resolve("program.log").toFile())
                .start();
    }

    private static void signal(Process program, String signal) throws Exception {
        int code = new ProcessBuilder("kill", signal, Long.toString(program.pid()))
                .start()
                .waitFor();
        assertThat(code).isZero();
    }
}

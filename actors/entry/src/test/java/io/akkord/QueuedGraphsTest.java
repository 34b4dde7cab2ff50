package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Graphs queue for the only GPU of a local session, which a task holds until the gate opens. */
@Timeout(120)
class QueuedGraphsTest {
    private static final TaskOptions ON_GPU = TaskOptions.DEFAULT
            .withResource("gpu", 1)
            .withExpectedRun(Duration.ofSeconds(1))
            .asEffect();

    /** Long enough for one request that met a stopping supervisor to be repeated. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Queue<Integer> RAN = new ConcurrentLinkedQueue<>();
    private static final Semaphore ARRIVALS = new Semaphore(0);
    private static volatile CountDownLatch gate;

    private AkkordNode node;
    private Session session;

    @BeforeEach
    void start(@TempDir Path directory) throws InterruptedException {
        RAN.clear();
        gate = new CountDownLatch(1);
        node = AkkordNode.startLocal(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory.toString(),
                        "akkord.coordinator.queued-graphs-limit",
                        100,
                        "akkord.pools.reports.weight",
                        1,
                        "akkord.worker.slots",
                        2,
                        "akkord.worker.resources.gpu",
                        1))
                .withFallback(ConfigFactory.load()));
        session = node.akkord();
        session.submit("holder", Task.call(QueuedGraphsTest::hold).withOptions(ON_GPU));
        ARRIVALS.acquire();
    }

    @AfterEach
    void stop() {
        gate.countDown();
        node.close();
    }

    static int hold() throws InterruptedException {
        ARRIVALS.release();
        gate.await();
        return 0;
    }

    static int note(int number) {
        RAN.add(number);
        return number;
    }

    static int trip() {
        return Saga.run(saga -> saga.step(job(1), token -> Task.call(QueuedGraphsTest::note, -1)));
    }

    private static Task<Integer> job(int number) {
        return Task.call(QueuedGraphsTest::note, number).withOptions(ON_GPU);
    }

    /** Asks for the status, since a subscription would keep the graph from being passivated. */
    private static GraphStatus until(GraphHandle<?> graph, Predicate<GraphStatus> wanted) {
        return Stream.generate(() -> Results.await(graph.status()))
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void passivatedGraphsAllRunAndCanBeCancelledOrPromoted() {
        List<GraphHandle<Integer>> queue = IntStream.range(0, 80)
                .mapToObj(number -> session.submit("job-" + number, job(number)))
                .toList();
        CompletableFuture<Integer> awaited = queue.get(77).result().toCompletableFuture();
        CompletableFuture<Integer> cancelled = queue.get(78).result().toCompletableFuture();
        Statuses.awaitMessage(queue.get(0), "the most slots are used by graph holder");
        for (GraphHandle<Integer> graph : queue.subList(75, 80)) {
            assertThat(until(graph, status -> status.workers() == 0).message().orElseThrow())
                    .contains("waits for a slot and 1 of gpu in pool", "behind graph job-");
        }

        CompletableFuture<Integer> repeated = queue.get(77).result().toCompletableFuture();
        assertThat(Results.await(queue.get(77).status()).workers())
                .as("a repeated request starts no supervisor")
                .isZero();
        assertThat(queue.get(77).result("misspelt"))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(GraphNotFoundException.class);
        Results.await(queue.get(78).cancel("not needed"));
        assertThat(cancelled)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(GraphCancelledException.class);
        Results.await(queue.get(79).reassign(Sharing.NONE.withPriority(100), "ada"));
        Statuses.awaitMessage(queue.get(0), "behind graph job-79");
        gate.countDown();

        queue.forEach(graph -> until(graph, status -> status.state().isFinal()));
        assertThat(awaited.thenCombine(repeated, Integer::sum))
                .succeedsWithin(PATIENCE)
                .isEqualTo(2 * 77);
        assertThat(RAN).startsWith(79, 0, 1).doesNotContain(78).hasSize(79).doesNotHaveDuplicates();
    }

    @Test
    void aStepThatWasTakenBackFromItsWorkerIsNeitherRunNorUndoneAfterACancellation() {
        GraphHandle<Integer> trip = session.submit("trip", Task.call(QueuedGraphsTest::trip));
        until(trip, status -> status.dispatched() >= 2);
        GraphHandle<Integer> other = session.submit(job(2));
        Statuses.awaitMessage(trip, "waits for a slot");

        Results.await(trip.cancel("not needed"));
        assertThat(Statuses.awaitEnd(trip).state()).isEqualTo(GraphStatus.State.CANCELLED);
        gate.countDown();

        assertThat(other.await()).isEqualTo(2);
        assertThat(RAN).containsExactly(2);
    }

    @Test
    void aFullQueueHoldsUpTheSubmissionsOfItsOwnPoolOnly() {
        IntStream.range(0, 100).forEach(number -> session.submit(job(number)));
        assertThat(Stream.generate(node.access().admin().requests()::pools)
                        .filter(known -> known.pools().stream().anyMatch(pool -> pool.queuedGraphs() == 100))
                        .findFirst())
                .isPresent();

        CompletableFuture<Integer> late =
                CompletableFuture.supplyAsync(() -> session.compute(Task.call(QueuedGraphsTest::note, -1)));
        assertThat(session.withPool("reports").compute(Task.call(QueuedGraphsTest::note, -2)))
                .isEqualTo(-2);
        assertThat(late).failsWithin(Duration.ofSeconds(1)).withThrowableOfType(TimeoutException.class);

        gate.countDown();
        assertThat(late.join()).isEqualTo(-1);
    }
}

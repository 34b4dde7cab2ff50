package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.call.OutputNames;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.ReplayProof;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tasks that return tasks, with a supervisor, a worker and a journal; {@code runtime/execution} has what holds inline. */
@Timeout(120)
class GrowingGraphsTest {

    private static final Semaphore MAY_GROW = new Semaphore(0);

    @TempDir
    Path directory;

    public static Task<Long> fibonacci(int n) {
        return n < 2
                ? Task.literal((long) n)
                : Task.combine(
                        Long::sum,
                        Task.literal(n - 1).flatMap(GrowingGraphsTest::fibonacci),
                        Task.literal(n - 2).flatMap(GrowingGraphsTest::fibonacci));
    }

    public static Task<Integer> countUp(int n) {
        return n == 0
                ? Task.literal(0)
                : Task.literal(n - 1).flatMap(GrowingGraphsTest::countUp).map(GrowingGraphsTest::next);
    }

    public static int next(int n) {
        return n + 1;
    }

    public static Task<Integer> none(int n) {
        throw new IllegalStateException("no tasks for " + n);
    }

    public static Task<Integer> taken(int n) {
        return Task.call(GrowingGraphsTest::next, n).withKey("one");
    }

    private List<StoredEvent<GraphEvent>> events(String graph) {
        List<StoredEvent<GraphEvent>> events = new ArrayList<>();
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            assertThat(journal.forEach("graph|" + graph, GraphEventSchema.INSTANCE, events::add))
                    .isEmpty();
        }
        return events;
    }

    @Test
    void theJournalGivesEveryStateAgainFromItsBeginningAndFromASnapshotAnywhere() {
        try (Session session = Akkord.local(directory)) {
            assertThat(session.compute("sum", Task.literal(9).flatMap(GrowingGraphsTest::fibonacci)))
                    .isEqualTo(34);
            assertThat(session.compute("deep", Task.literal(40).flatMap(GrowingGraphsTest::countUp)))
                    .isEqualTo(40);
        }
        for (String graph : List.of("sum", "deep")) {
            List<StoredEvent<GraphEvent>> events = events(graph);
            for (int at = 0; at <= events.size(); at++) {
                assertThat(ReplayProof.ofGraphs().withOwnSnapshot(events, at).difference())
                        .as(graph + " at " + at)
                        .isEmpty();
            }
        }
    }

    @Test
    void aLaterProgramFindsTheSameGraphWhateverHasGrownInIt() {
        Task<Long> sum = Task.literal(7).flatMap(GrowingGraphsTest::fibonacci).withKey("sum");
        try (Session session = Akkord.local(directory)) {
            session.compute("kept", sum);
        }
        int before = events("kept").size();
        try (Session session = Akkord.local(directory)) {
            assertThat(session.compute("kept", sum)).isEqualTo(13);
            assertThat(session.attach("kept")
                            .result("sum")
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(13L);
            assertThat(session.attach("kept").await()).isEqualTo(Map.of("sum", 13L));
        }
        assertThat(events("kept")).hasSize(before);
    }

    @Test
    void whoAttachesWhileTheOutputHasNoNumberYetWaitsForIt() {
        try (Session session = Akkord.local(directory)) {
            session.submit("late", Task.literal(3).flatMap(n -> {
                MAY_GROW.acquire();
                return countUp(n);
            }));
            GraphHandle<Map<String, Object>> attached = session.attach("late");
            assertThat(Results.await(((OutputNames) attached).outputNames())).containsExactly("result");
            CompletionStage<Map<String, Object>> result = attached.result();

            MAY_GROW.release();

            assertThat(Results.await(result)).isEqualTo(Map.of("result", 3));
        }
    }

    @Test
    void whoWaitsForTasksThatDoNotComeIsToldWhy() {
        try (Session session = Akkord.local(directory)) {
            Task<Integer> grown =
                    Task.literal(7).flatMap(GrowingGraphsTest::none).map(GrowingGraphsTest::next);
            GraphHandle<Integer> handle = session.submit(grown.withKey("behind"), GraphOptions.DEFAULT);
            assertThatThrownBy(
                            () -> handle.result("behind").toCompletableFuture().join())
                    .hasMessageContaining("no tasks for 7");

            Task<Integer> twice = Task.combine(
                    Integer::sum,
                    Task.literal(1).flatMap(GrowingGraphsTest::taken),
                    Task.literal(2).flatMap(GrowingGraphsTest::taken));
            assertThatThrownBy(() -> session.compute(twice))
                    .isInstanceOf(TaskFailedException.class)
                    .hasMessageContaining("has a task with the key \"one\" already");
        }
    }

    @Test
    void anOpenGraphGoesOnBesideWhatHasGrownInIt() {
        try (Session session = Akkord.local(directory);
                OpenGraph open = session.open(GraphOptions.DEFAULT)) {
            TaskFuture<Long> first = open.submit(Task.literal(8).flatMap(GrowingGraphsTest::fibonacci));
            TaskFuture<Long> second = open.submit(Task.combine(Long::sum, first.task(), Task.literal(1L)));
            TaskFuture<Integer> third = open.submit(Task.call(GrowingGraphsTest::next, 9));
            assertThat(third.result().toCompletableFuture().join()).isEqualTo(10);
            assertThat(second.result().toCompletableFuture().join()).isEqualTo(22);
            assertThat(first.result().toCompletableFuture().join()).isEqualTo(21);
        }
    }
}

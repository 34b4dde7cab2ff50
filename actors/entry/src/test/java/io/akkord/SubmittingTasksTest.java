package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.reference.ClassBytes;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tasks that submit tasks, begin other graphs, or give up what they have asked for. */
class SubmittingTasksTest extends OnOneSlot {

    private static final Task<Integer> RUN = Task.call(WaitingTasksTest::run).impure();
    private static final Task<Integer> FOR_EVER = Task.call(WaitingTasksTest::forEver);

    private static GraphStatus end(GraphHandle<?> graph) {
        CompletableFuture<GraphStatus> end = new CompletableFuture<>();
        graph.onProgress(status -> {
            if (status.state().isFinal()) {
                end.complete(status);
            }
        });
        return Results.await(end);
    }

    public static int leaves(int depth) {
        if (depth == 0) {
            return 1;
        }
        try (Session inner = Akkord.local()) {
            GraphHandle<Integer> left = inner.submit(Task.call(SubmittingTasksTest::leaves, depth - 1));
            GraphHandle<Integer> right = inner.submit(Task.call(SubmittingTasksTest::leaves, depth - 1));
            return left.result()
                    .thenCombine(right.result(), Integer::sum)
                    .toCompletableFuture()
                    .join();
        }
    }

    public static String never() {
        return Session.current().compute(Task.awaiting("never", String.class));
    }

    public static int chain(int left) {
        if (left > 1) {
            Session.current().submit(Task.call(SubmittingTasksTest::chain, left - 1));
        }
        return RUNS.incrementAndGet();
    }

    /** Has a class file in a jar that cannot be opened, for the first two reads. */
    private static final class Unreadable extends ClassLoader {
        private static final AtomicInteger RECOVERIES = new AtomicInteger();

        /** Each read looks for the file twice. */
        private final AtomicInteger failuresLeft = new AtomicInteger(4);

        @Override
        protected URL findResource(String name) {
            int left = failuresLeft.getAndDecrement();
            if (left <= 0) {
                RECOVERIES.addAndGet(left == 0 ? 1 : 0);
                return null;
            }
            try {
                return URI.create("jar:" + Path.of("pom.xml").toUri() + "!/" + name)
                        .toURL();
            } catch (MalformedURLException e) {
                throw new AssertionError(e);
            }
        }
    }

    public static String meetsAnUnreadableClassTwice() {
        int attempt = TRIES.incrementAndGet();
        try {
            return Saga.run(saga -> {
                if (attempt == 2) {
                    ClassBytes.of(new Unreadable(), "Shop");
                }
                saga.step(RUN.effect(), RUN.effect());
                if (attempt == 1) {
                    ClassBytes.of(new Unreadable(), "Shop");
                }
                return "shipped";
            });
        } catch (Exception _) {
            return "refunded";
        }
    }

    @Test
    void aWorkflowWaitsAndUndoesNothingWhileAClassFileCannotBeRead() {
        TRIES.set(0);
        Task<String> order =
                Task.call(SubmittingTasksTest::meetsAnUnreadableClassTwice).impure();

        assertThat(node.akkord().compute(order)).isEqualTo("shipped");
        assertThat(TRIES).hasValue(3);
        assertThat(RUNS).hasValue(1);
        assertThat(Unreadable.RECOVERIES).hasValue(2);
    }

    @Test
    void aLocalSessionWithinATaskIsItsOwnAndWaitingForHandlesLendsTheSlot() {
        everywhere(session -> assertThat(session.compute(Task.call(SubmittingTasksTest::leaves, 5)))
                .isEqualTo(32));
    }

    @Test
    void aTaskGoesOnAfterItsSubmissionAndTheGraphEndsOnlyWithThat() {
        everywhere(session -> {
            GraphHandle<Integer> graph = session.submit(Task.call(SubmittingTasksTest::chain, 250));

            assertThat(graph.await()).isEqualTo(1);
            assertThat(end(graph).state()).isEqualTo(GraphStatus.State.COMPLETED);
            assertThat(RUNS).hasValue(250);
        });
    }

    @Test
    void equalSubmissionsAreTwoAndTheSameInEveryTry() {
        Task<Integer> twice = Task.call(() -> {
            Session.current().submit(RUN);
            Session.current().submit(RUN);
            return 1 / TRIES.getAndIncrement();
        });
        everywhere(session -> {
            end(session.submit(twice.withRetry(RetryPolicy.tries(2))));

            assertThat(TRIES).hasValue(2);
            assertThat(RUNS).hasValue(2);
        });
    }

    @Test
    void aSubmissionThatFailsOrIsRefusedFailsTheGraph() {
        Task<String> failing = Task.call(() -> Session.current()
                .submit(Task.call(WaitingTasksTest::fail, 0))
                .id()
                .value());
        Task<String> refused = Task.call(
                        () -> Session.current().submit(RUN.withKey("one")).id().value())
                .withKey("one");
        everywhere(session -> {
            GraphHandle<String> graph = session.submit(failing);

            assertThat(end(graph).state()).isEqualTo(GraphStatus.State.FAILED);
            assertThat(graph.await()).isEqualTo(graph.id().value());
            assertThatThrownBy(() -> session.compute(refused)).hasMessageContaining("key \"one\" already");
        });
    }

    @Test
    void aHandleCancelsItsSubmissionAndNotTheGraph() {
        Task<Integer> cancelling = Task.call(() -> {
            GraphHandle<Integer> endless = Session.current().submit(FOR_EVER);
            Results.await(endless.cancel("enough"));
            assertThatThrownBy(endless::await).isInstanceOf(TaskCancelledException.class);
            return 1;
        });
        everywhere(
                session -> assertThat(end(session.submit(cancelling)).state()).isEqualTo(GraphStatus.State.COMPLETED));
    }

    @Test
    void aCallWhoseTimeIsOverIsCancelledForAllTries() {
        Task<Integer> impatient = Task.call(() -> {
            Duration limit = TRIES.get() == 0 ? Duration.ofMillis(100) : Duration.ofDays(1);
            assertThatThrownBy(() -> Session.current().compute(FOR_EVER, limit))
                    .isInstanceOf(WaitTimeoutException.class);
            return Session.current().compute(RUN, Duration.ofDays(1)) / TRIES.getAndIncrement();
        });
        everywhere(session -> {
            GraphHandle<Integer> graph = session.submit(impatient.withRetry(RetryPolicy.tries(2)));

            assertThat(graph.await()).isEqualTo(1);
            assertThat(end(graph).state()).isEqualTo(GraphStatus.State.COMPLETED);
        });
    }

    @Test
    void theTimeOfACallAlsoEndsWhatThatWaitsFor() {

        Task<String> impatient = Task.call(
                () -> Session.current().compute(Task.call(SubmittingTasksTest::never), Duration.ofMillis(300)));
        everywhere(session ->
                assertThat(end(session.submit(impatient)).message().orElse("")).contains("no result within 300 ms"));
    }

    @Test
    void severalOutputsComeByTheirNamesAndOptionsNeedAGraph() {
        Task<Map<String, Object>> both = Task.call(() -> {
            assertThatThrownBy(() -> Session.current().submit(RUN, GraphOptions.DEFAULT.withFailFast()))
                    .hasMessageContaining("withId");
            return Session.current()
                    .submit(new Graph(Map.of("a", RUN, "b", Task.literal("x"))), GraphOptions.DEFAULT)
                    .await();
        });
        everywhere(session -> assertThat(session.compute(both)).isEqualTo(Map.of("a", 1, "b", "x")));
    }

    @Test
    void withANameItIsAGraphOfItsOwnForWhichTheSlotIsLent() {
        Task<Integer> naming = Task.call(() -> {
            Session own = Session.current();
            int first = own.compute("inner", RUN);
            assertThat(Results.await(own.graphs())).extracting(GraphStatus::id).contains(new GraphId("inner"));
            return first + own.attach("inner", Integer.class).await();
        });
        everywhere(session -> {
            assertThat(session.compute(naming)).isEqualTo(2);
            assertThat(session.compute("inner", RUN)).isEqualTo(1);
        });
    }
}

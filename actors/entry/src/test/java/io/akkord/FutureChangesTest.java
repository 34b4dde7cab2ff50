package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Gates.Gate;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskFutures;
import io.akkord.api.TaskStatus;
import io.akkord.api.TaskStatus.State;
import io.akkord.api.WaitTimeoutException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Single futures are watched, cancelled and retried. */
class FutureChangesTest extends InEverySession {
    private final Gate gate = new Gate();
    private final Gate other = new Gate();

    private static State state(TaskFuture<?> future) {
        return Results.await(future.status()).state();
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void aCancelledFutureTakesWithItWhatOnlyItNeededAndWhatNeedsIt(Session session) throws Exception {
        try (OpenGraph graph = session.open()) {
            Task<Integer> first = gate.waiting();
            Task<Integer> second = other.waiting();
            TaskFuture<Integer> both = graph.submit(Task.combine(Gates::add, first, second));
            TaskFuture<String> behind = graph.submit(both.task().map(Gates::text));
            TaskFuture<String> beside = graph.submit(second.map(Gates::text));
            assertThat(state(beside)).isIn(State.WAITING, State.DISPATCHED);
            gate.entered.get();
            other.entered.get();

            assertThat(both.cancel()).isTrue();
            gate.interrupted.get();
            assertThatThrownBy(behind::await)
                    .isInstanceOf(TaskCancelledException.class)
                    .hasMessageContaining("was cancelled, and");
            assertThat(List.of(state(both), state(behind))).containsExactly(State.CANCELLED, State.SKIPPED);
            other.open();
            assertThat(beside.await()).isEqualTo("#1");
            assertThat(other.runs).hasValue(1);
            assertThat(beside.cancel()).isFalse();

            gate.open();
            assertThat(graph.submit(first.map(Gates::text)).await())
                    .as("needs what was skipped")
                    .isEqualTo("#1");
            assertThatThrownBy(both::await).isInstanceOf(TaskCancelledException.class);
            assertThat(Results.await(graph.seal()).state()).isEqualTo(GraphStatus.State.COMPLETED);
        }
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void aFutureBehindAFlatMapIsCancelledAndRetriedLikeAnyOther(Session session) throws Exception {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> shared = graph.submit(other.waiting().flatMap(Gates::doubled));
            TaskFuture<Integer> late = graph.submit(
                    Task.combine(Gates::add, shared.task(), gate.waiting().flatMap(Gates::doubled)));
            gate.entered.get();

            assertThat(late.cancel()).isTrue();
            gate.interrupted.get();
            other.open();
            assertThat(shared.await()).isEqualTo(2);
            assertThatThrownBy(() -> late.await(LONG)).isInstanceOf(TaskCancelledException.class);
            assertThatThrownBy(() -> late.retry().await(SHORT)).isInstanceOf(WaitTimeoutException.class);
            gate.open();
            assertThat(late.await(LONG)).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void anEffectThatHasBegunIsNotCancelled(Session session) throws Exception {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> effect = graph.submit(gate.waiting().effect());
            gate.entered.get();

            assertThat(effect.cancel()).isFalse();
            assertThat(Results.await(effect.status()).node()).isPresent();
            gate.open();
            assertThat(effect.await()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aRetryRunsOnlyWhatFailedAndWhatWaitedForIt(Session session) {
        try (OpenGraph graph = session.open()) {
            Task<Integer> flaky = gate.failing(2).withKey("flaky");
            TaskFuture<Integer> sum = graph.submit(Task.combine(Gates::add, flaky, other.failing(0)));
            TaskFuture<Integer> grown = graph.submit(flaky.flatMap(Gates::doubled));
            TaskFutures.awaitAll(List.of(sum, grown));

            assertThat(sum.cancel()).isFalse();
            assertThatThrownBy(() -> sum.retry().await()).hasMessageContainingAll("task flaky", "attempt 2", "run 2");
            assertThat(sum.retry().await()).isEqualTo(2);
            assertThat(grown.await(LONG)).isEqualTo(2);
            assertThat(sum.retry().await()).isEqualTo(2);
            assertThat(List.of(gate.runs.get(), other.runs.get())).containsExactly(3, 1);
            assertThat(Results.await(graph.seal()).state()).isEqualTo(GraphStatus.State.COMPLETED);
            assertThatThrownBy(sum::retry).hasMessageContaining("is sealed");
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aFailureThatWasNotRetriedIsThatOfTheGraph(Session session) {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> first = graph.submit(gate.failing(1).withKey("first"));
            TaskFutures.awaitAll(List.of(first));
            TaskFutures.awaitAll(List.of(graph.submit(
                    Task.combine(Gates::add, first.task(), other.failing(1).withKey("second"))
                            .withKey("sum"))));
            first.retry().await();

            assertThat(Results.await(graph.seal()).message().orElseThrow()).contains("task second failed");
            assertThat(Results.await(session.attach(graph.id()).tasks()))
                    .map(task -> task.key() + " " + task.state())
                    .containsExactly("first COMPLETED", "second FAILED", "sum SKIPPED");
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void allTasksAreListedAlthoughTheyFillSeveralMessages(Session session) {
        List<String> keys =
                IntStream.range(0, 100).mapToObj(i -> "k".repeat(900) + i).toList();
        GraphHandle<?> graph = session.submit(Task.gather(
                keys.stream().map(key -> Task.call(Gates::text, 1).withKey(key)).toList()));
        graph.await();

        assertThat(Results.await(graph.tasks()))
                .hasSize(101)
                .map(TaskStatus::key)
                .containsSequence(keys);
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void whatABodyHasCalledForIsCancelledAndRevivedWithIt(Session session) throws Exception {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> caller = graph.submit(Task.call(Gates::callWaiting, gate.name));
            gate.entered.get();

            assertThat(caller.cancel()).isTrue();
            gate.interrupted.get();
            gate.open();
            assertThat(caller.retry().await()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aRetryReachesAFailureDeepInCalls(Session session) {
        try (OpenGraph graph = session.open()) {
            TaskFuture<Integer> caller = graph.submit(Task.call(Gates::callFailing, gate.name, 2));

            assertThatThrownBy(caller::await).hasMessageContaining("run 1");
            assertThat(caller.retry().await()).isEqualTo(2);
            assertThat(Results.await(graph.seal()).state()).isEqualTo(GraphStatus.State.COMPLETED);
        }
    }
}

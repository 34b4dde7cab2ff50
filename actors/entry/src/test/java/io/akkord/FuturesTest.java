package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.Gates.Gate;
import io.akkord.api.Graph;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation8;
import io.akkord.api.RemoteException;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskFutures;
import io.akkord.api.TaskValues;
import io.akkord.api.WaitTimeoutException;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls, waiting and errors are the same in every session. */
class FuturesTest extends InEverySession {
    private final Gate gate = new Gate();
    private final Task<Integer> three = Task.call(Gates::add, 1, 2);

    public static String join(int a, String b, long c) {
        return a + b + c;
    }

    public record Eight(String end)
            implements Operation8<Integer, Integer, Integer, Integer, Integer, Integer, Integer, Integer, String> {
        @Override
        public String apply(Integer a, Integer b, Integer c, Integer d, Integer e, Integer f, Integer g, Integer h) {
            return "" + a + b + c + d + e + f + g + h + end;
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aCallThatTakesTooLongEndsWithItsGraph(Session session) {
        // A call that times out before the session has reached its cluster submits no graph.
        session.compute(three);
        Task<Integer> endless = gate.waiting().withRetry(RetryPolicy.tries(1000));

        Throwable late = catchThrowable(() -> session.compute(endless, SHORT));

        assertThat(late).isInstanceOf(WaitTimeoutException.class).hasMessageContaining("within PT0.05S");
        assertThat(Thread.interrupted()).isFalse();
        if (!(session instanceof InlineSession)) {
            String id = late.getMessage().split(" ")[1];
            assertThat(session.compute(three, LONG)).isEqualTo(3);
            assertThatThrownBy(session.attach(id)::await).isInstanceOf(GraphCancelledException.class);
        }
        assertThat(session.compute(three, Duration.ofSeconds(Long.MAX_VALUE))).isEqualTo(3);
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void waitingEndsWithTheFirstWithAllOrWithTheTime(Session session) {
        try (OpenGraph graph = session.open()) {
            TaskFuture<String> fast = graph.submit(three.map(Gates::text));
            TaskFuture<Integer> slow = graph.submit(gate.waiting());
            List<TaskFuture<?>> both = List.of(slow, fast);

            assertThat(TaskFutures.awaitAny(both).done()).containsExactly(fast);
            assertThat(TaskFutures.awaitAll(both, SHORT).notDone()).containsExactly(slow);
            assertThat(TaskFutures.awaitAny(List.of(slow), Duration.ZERO).done())
                    .isEmpty();
            slow.whenDone().toCompletableFuture().cancel(true);
            assertThatThrownBy(() -> slow.await(SHORT)).isInstanceOf(WaitTimeoutException.class);
            gate.open();
            assertThat(TaskFutures.awaitAll(both).done()).isEqualTo(both);
            assertThat(slow.await(Duration.ZERO)).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aFailedFutureIsDoneAndNoFuturesAreNotWaitedFor(Session session) {
        try (OpenGraph graph = session.open()) {
            assertThat(TaskFutures.awaitAll(List.of(graph.submit(gate.failing(1))))
                            .done())
                    .hasSize(1);
            assertThat(TaskFutures.awaitAny(List.of()).done()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void resultsOfDifferentTypesComeFromOneGraph(Session session) {
        Task<Integer> number = gate.failing(0);
        Task<String> text = number.map(Gates::text);
        TaskValues values = session.computeAll(number, text);

        assertThat(values.get(number)).isEqualTo(1);
        assertThat(values.get(text)).isEqualTo("#1");
        assertThat(gate.runs).hasValue(1);
        assertThatThrownBy(() -> values.get(three)).hasMessageContaining("was not computed here");
        List<?> both = session.compute(List.of(number, text));
        assertThat(both).isEqualTo(List.of(1, "#1"));
    }

    @ParameterizedTest
    @MethodSource("all")
    void tasksAndValuesAreMixedInAnyOrder(Session session) {
        Task<String> b = Task.call(String::strip, "b");
        Task<Long> c = Task.call(Long::sum, 3L, 4L);
        assertThat(session.compute(List.of(
                        Task.combine(FuturesTest::join, three, b, 7L),
                        Task.combine(FuturesTest::join, three, "b", c),
                        Task.combine(FuturesTest::join, 3, b, c),
                        Task.combine(FuturesTest::join, three, "b", 7L),
                        Task.combine(FuturesTest::join, 3, b, 7L),
                        Task.combine(FuturesTest::join, 3, "b", c))))
                .containsOnly("3b7");
        Task<Integer> left = Task.combine((x, y) -> x - y, three, 10);
        Task<Integer> right = Task.combine(Math::subtractExact, 10, three);
        assertThat(session.compute(List.of(left, right, Task.combine((x, y) -> x * y, left, right))))
                .containsExactly(-7, 7, -49);
    }

    @ParameterizedTest
    @MethodSource("all")
    void anOperationHasUpToEightArguments(Session session) {
        Task<Integer> one = Task.literal(1);
        assertThat(session.compute(List.of(
                        Task.call((a, b, c, d, e) -> "" + a + b + c + d + e, 1, 2, 3, 4, 5),
                        Task.call((a, b, c, d, e, f) -> "" + a + b + c + d + e + f, 1, 2, 3, 4, 5, 6),
                        Task.call((a, b, c, d, e, f, g) -> "" + a + b + c + d + e + f + g, 1, 2, 3, 4, 5, 6, 7),
                        Task.call(new Eight("!"), 1, 2, 3, 4, 5, 6, 7, 8),
                        Task.combine(new Eight("?"), three, one, one, one, one, one, one, three))))
                .containsExactly("12345", "123456", "1234567", "12345678!", "31111113?");
    }

    @ParameterizedTest
    @MethodSource("all")
    void whoAttachesWithATypeGetsItOrIsToldWhatThereIs(Session session) {
        session.submit(gate.name, three);
        GraphId two = session.submit(Graph.of(List.of(three, three.map(Gates::text))), GraphOptions.DEFAULT)
                .id();

        assertThat(session.attach(gate.name, int.class).await()).isEqualTo(3);
        assertThatThrownBy(session.attach(gate.name, Long.class)::await)
                .hasMessageContaining("is a java.lang.Integer, not a java.lang.Long");
        assertThatThrownBy(session.attach(two, Integer.class)::await).hasMessageContaining("has 2 outputs");
    }

    @ParameterizedTest
    @MethodSource("all")
    void graphsAreFoundByIdAndStateHoweverManyHaveEndedSince(Session session) {
        assertThatThrownBy(() -> session.compute(gate.name + "-bad", gate.failing(1)))
                .isInstanceOf(TaskFailedException.class);
        IntStream.range(0, 33)
                .mapToObj(i -> session.submit(gate.name + "-" + i, three))
                .toList()
                .forEach(GraphHandle::await);
        GraphFilter mine = GraphFilter.ALL.withPrefix(gate.name);
        try (OpenGraph open = session.open(GraphOptions.DEFAULT.withId(gate.name + "-open"))) {
            open.submit(three).await();

            assertThat(ids(session, mine)).hasSize(35).isSorted();
            assertThat(ids(session, mine.withStates(GraphStatus.State.FAILED))).containsExactly(gate.name + "-bad");
            assertThat(ids(session, mine.withStates(GraphStatus.State.IDLE))).containsExactly(gate.name + "-open");
        }
    }

    private static List<String> ids(Session session, GraphFilter filter) {
        return Results.await(session.graphs(filter)).stream()
                .map(each -> each.id().value())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("all")
    void howeverOneWaitsTheErrorHasTheCallersLineAndTheSameAttempt(Session session) {
        Task<String> bad = gate.failing(1000)
                .withRetry(new RetryPolicy(3, Duration.ZERO, 1, Duration.ZERO))
                .map(Gates::text);
        try (OpenGraph graph = session.open()) {
            List<ThrowingCallable> ways = List.of(
                    () -> session.compute(bad),
                    () -> session.compute(bad, LONG),
                    () -> session.compute(gate.name, bad),
                    () -> session.computeAll(bad, three),
                    () -> session.attach(gate.name, String.class).await(),
                    () -> session.submit(bad).result().toCompletableFuture().join(),
                    () -> graph.submit(bad).await(LONG),
                    () -> graph.submit(bad).result().toCompletableFuture().get());
            assertThat(ways).allSatisfy(way -> {
                Throwable thrown = catchThrowable(way);
                assertThat(thrown.getStackTrace()).anyMatch(line -> "FuturesTest.java".equals(line.getFileName()));
                assertThat(((TaskFailedException) Results.causeOf(thrown)).attempt())
                        .isEqualTo(3);
            });
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPolicyTriesAgainOnlyAfterTheExceptionsThatItNames(Session session) {
        RetryPolicy thrice = new RetryPolicy(3, Duration.ZERO, 1, Duration.ZERO);
        Stream<RetryPolicy> policies = Stream.of(
                thrice.on(IOException.class).on(ArithmeticException.class),
                thrice.except(RuntimeException.class),
                thrice.on(RuntimeException.class),
                thrice.on(Exception.class).except(IOException.class));

        assertThat(policies.map(policy -> attempts(session, gate.failing(1000).withRetry(policy))))
                .containsExactly(3, 3, 1, 1);
        assertThat(gate.runs).hasValue(8);
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void aDeadlineThatPassesIsATimeoutToAPolicy(Session session) {
        Task<Integer> late = gate.waiting().withDeadline(SHORT);
        RetryPolicy twice = new RetryPolicy(2, Duration.ZERO, 1, Duration.ZERO);

        assertThat(attempts(session, late.withRetry(twice.on(TimeoutException.class))))
                .isEqualTo(2);
        assertThat(attempts(session, late.withRetry(twice.on(IOException.class))))
                .isEqualTo(1);
    }

    private static int attempts(Session session, Task<?> task) {
        return ((TaskFailedException) catchThrowable(() -> session.compute(task))).attempt();
    }

    static final class Declined extends RuntimeException {
        final Object detail;

        Declined(Object detail) {
            super("declined");
            this.detail = detail;
        }
    }

    static Object decline(boolean travels) {
        throw new Declined(travels ? 51 : new Thread());
    }

    static Object detailOfRefusal() {
        try {
            return Session.current().compute(Task.call(FuturesTest::decline, true));
        } catch (TaskFailedException e) {
            return ((Declined) e.getCause()).detail;
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void anExceptionHasItsFieldsWhereverItIsCaughtOrIsARemoteOne(Session akkord) {
        Task<Object> declined = Task.call(FuturesTest::decline, true);

        assertThat(akkord.compute(Task.call(FuturesTest::detailOfRefusal))).isEqualTo(51);
        assertThat(akkord.compute(declined.recover(Declined.class, e -> Task.literal(e.detail))))
                .isEqualTo(51);
        assertThatThrownBy(() -> akkord.compute(declined)).cause().hasFieldOrPropertyWithValue("detail", 51);
        assertThatThrownBy(() -> akkord.compute(Task.call(FuturesTest::decline, false)))
                .hasCauseInstanceOf(RemoteException.class);
    }
}

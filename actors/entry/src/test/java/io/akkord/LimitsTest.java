package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Durability;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Named limits and rates as users see them; the bodies run in this JVM and count themselves. */
class LimitsTest extends InEverySession {

    /** What the bodies of one test share. */
    private static final class Room {
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger most = new AtomicInteger();
        final Semaphore entered = new Semaphore(0);
        final CompletableFuture<Boolean> open = new CompletableFuture<>();
        final List<Long> beginnings = new CopyOnWriteArrayList<>();
    }

    private static final Map<String, Room> ROOMS = new ConcurrentHashMap<>();

    private final String name = "limit-" + ROOMS.size();
    private final Room room = ROOMS.computeIfAbsent(name, any -> new Room());

    /** Stays until the room is open, whoever interrupts it. */
    public static int stay(String name, int number) {
        Room room = ROOMS.get(name);
        room.most.accumulateAndGet(room.inside.incrementAndGet(), Math::max);
        room.entered.release();
        room.open.join();
        room.inside.decrementAndGet();
        return number;
    }

    public static int failFourTimes(String name) {
        List<Long> beginnings = ROOMS.get(name).beginnings;
        beginnings.add(System.nanoTime());
        if (beginnings.size() < 5) {
            throw new IllegalStateException("not yet");
        }
        return 5;
    }

    public static int next(int number) {
        return number + 1;
    }

    public static int waitFor(String limit, int number) {
        return Session.current().compute(Task.call(LimitsTest::next, number).withLimit(limit, 1));
    }

    public static int descend(String rate, int depth) {
        return depth == 0
                ? 0
                : 1
                        + Session.current()
                                .compute(Task.call(LimitsTest::descend, rate, depth - 1)
                                        .withRate(rate, 100, SHORT));
    }

    private Task<List<Integer>> stays(int count, int atOnce) {
        return Task.gather(IntStream.range(0, count)
                .mapToObj(i -> Task.call(LimitsTest::stay, name, i).withLimit(name, atOnce))
                .toList());
    }

    private String awaitHeldBack(GraphHandle<?> graph) {
        String message = "";
        while (!message.contains(name)) {
            message = Results.await(graph.status()).message().orElse("");
        }
        return message;
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void graphsShareALimitAndSayThatTheyWaitForIt(Session session) throws Exception {
        GraphHandle<List<Integer>> first = session.submit(stays(20, 2));
        room.entered.acquire(2);
        GraphHandle<List<Integer>> second =
                session.submit(stays(20, 4), GraphOptions.DEFAULT.withDurability(Durability.NONE));

        assertThat(awaitHeldBack(second)).endsWith("waits for limit \"" + name + "\" (4 at once)");
        session.compute(Task.call(LimitsTest::next, 1).withLimit(name + "-asked-later", 1));
        assertThat(room.most).hasValue(2);

        room.open.complete(true);
        assertThat(first.await()).hasSize(20).isEqualTo(second.await());
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void tasksThatWaitStayWithTheirSupervisorAndHoldUpNoOthers(Session session) {
        Task<Integer> free = Task.call(LimitsTest::next, 1).withPriority(-1).withKey("free");
        GraphHandle<Integer> graph = session.submit(Task.combine((all, two) -> two, stays(5000, 1), free));

        assertThat(Results.await(graph.result("free"))).isEqualTo(2);
        assertThat(Results.await(graph.status()).dispatched()).isLessThanOrEqualTo(8);
        Results.await(graph.cancel("seen"));
        room.open.complete(true);
        assertThat(session.compute(stays(2, 1))).containsExactly(0, 1);
    }

    @ParameterizedTest
    @MethodSource("withWorkers")
    void aCancelledBodyKeepsItsPlaceUntilItReallyEnds(Session session) throws Exception {
        GraphHandle<List<Integer>> cancelled = session.submit(stays(1, 1));
        room.entered.acquire();
        Results.await(cancelled.cancel("enough"));
        GraphHandle<List<Integer>> second = session.submit(stays(1, 1));
        awaitHeldBack(second);
        session.compute(Task.call(LimitsTest::next, 1).withLimit(name + "-asked-later", 1));

        room.open.complete(true);
        assertThat(second.await()).containsExactly(0);
        assertThat(room.most).hasValue(1);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aRateCountsEachRetry(Session session) {
        Duration period = Duration.ofMillis(200);
        RetryPolicy atOnce = new RetryPolicy(5, Duration.ofMillis(1), 1, Duration.ofMillis(1));
        long before = System.nanoTime();

        session.compute(Task.call(LimitsTest::failFourTimes, name)
                .withRetry(atOnce)
                .withRate(name, 2, period)
                .withLimit(name, 1));

        assertThat(Duration.ofNanos(room.beginnings.get(4) - before)).isGreaterThan(period.multipliedBy(2));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aBodyMayWaitForTasksOfAnotherLimitOrOfItsOwnRate(Session session) {
        assertThat(session.compute(
                        Task.call(LimitsTest::waitFor, name + "-inner", 1).withLimit(name, 1)))
                .isEqualTo(2);
        assertThat(session.compute(Task.call(LimitsTest::descend, name, 20))).isEqualTo(20);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aBodyThatWaitsForItsOwnLimitFailsInsteadOfHanging(Session session) {
        assertThatThrownBy(() ->
                        session.compute(Task.call(LimitsTest::waitFor, name, 1).withLimit(name, 1)))
                .isInstanceOf(TaskFailedException.class)
                .hasMessageContaining("while it holds that limit")
                .hasMessageContaining("flatMap");
    }

    @ParameterizedTest
    @MethodSource("all")
    void soDoBodiesThatTakeTwoLimitsInOppositeOrders(Session session) {
        String other = name + "-other";
        List<Task<Integer>> crossed = List.of(
                Task.call(LimitsTest::waitFor, other, 1).withLimit(name, 1),
                Task.call(LimitsTest::waitFor, name, 2).withLimit(other, 1));

        assertThatThrownBy(() -> session.compute(crossed)).hasMessageContaining("in the opposite order");
    }

    public static int submitNext(String limit, boolean waits) {
        GraphHandle<Integer> next =
                Session.current().submit(Task.call(LimitsTest::next, 1).withLimit(limit, 1));
        return waits ? next.await() : 0;
    }

    @ParameterizedTest
    @MethodSource("all")
    void aBodyMaySubmitATaskOfItsOwnLimitUnlessItThenWaitsForIt(Session session) {
        Task<Integer> goesOn = Task.call(LimitsTest::submitNext, name, false).withLimit(name, 1);
        Task<Integer> waits = Task.call(LimitsTest::submitNext, name, true).withLimit(name, 1);

        assertThat(session.compute(goesOn)).isZero();
        assertThatThrownBy(() -> session.compute(waits)).hasMessageContaining("while it holds that limit");
    }

    @Test
    void aLimitThatCannotBeKeptIsRefusedWhereItIsWritten() {
        Task<Integer> task = Task.call(LimitsTest::next, 1);

        assertThatThrownBy(() -> task.withLimit("x", 0))
                .hasMessage("the size of limit \"x\" is 0; it must be from 1 to 10000");
        assertThatThrownBy(() -> task.withLimit("", 1)).hasMessageContaining("1 to 100");
        assertThatThrownBy(() -> task.withRate("x", 1, Duration.ZERO)).hasMessageContaining("from 1 ms");
        assertThatThrownBy(() -> task.withRate("x", 1, Duration.ofNanos(5))).hasMessageContaining("whole milliseconds");
    }
}

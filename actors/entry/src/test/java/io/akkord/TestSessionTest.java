package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TestSessionTest {

    private static final List<String> CALLS = new ArrayList<>();

    private final TestSession akkord = TestSession.start();
    private final Instant start = akkord.now();

    @AfterEach
    void forget() {
        CALLS.clear();
        akkord.close();
    }

    public static int post(Object any) {
        CALLS.add(EffectToken.current().text());
        return CALLS.size();
    }

    @Test
    void timeStandsUntilItIsAdvanced() {
        GraphHandle<Integer> graph = akkord.submit(
                Task.after(Duration.ofDays(2)).map(TestSessionTest::post).effect());

        akkord.advance(Duration.ofDays(2).minusMillis(1));
        assertThat(CALLS).isEmpty();
        akkord.advance(Duration.ofMillis(1));

        assertThat(graph.result()).isCompletedWithValue(1);
    }

    @Test
    void waitingJumpsOverTimersAndThePausesOfRetries() {
        RetryPolicy hourly = new RetryPolicy(3, Duration.ofHours(1), 1.0, Duration.ofHours(1));

        assertThat(akkord.compute(new Gates.Gate().failing(2).withRetry(hourly).delayedBy(Duration.ofHours(10))))
                .isEqualTo(1);

        assertThat(Duration.between(start, akkord.now())).hasHours(12);
        assertThatThrownBy(() -> akkord.compute(Task.after(Duration.ofDays(2)), Duration.ofDays(1)))
                .isInstanceOf(WaitTimeoutException.class);
    }

    @Test
    void aWaitThatNothingEndsFailsAtOnceAlsoBesideASchedule() {
        akkord.schedule("tick", Schedule.every("@hourly"), Task.literal(1));

        assertThatThrownBy(() -> akkord.compute(Task.awaiting("approved", Boolean.class)))
                .hasMessageContaining("would wait forever")
                .hasMessageContaining("approved");
    }

    @Test
    void eachRunOfAScheduleIsDoneAndAWaitingGraphOutlastsThemAll() {
        assertAWaitingGraphOutlastsDailyRuns(40);
    }

    @Test
    @Tag("release")
    void aWaitingGraphOutlastsAYearOfDailyRuns() {
        assertAWaitingGraphOutlastsDailyRuns(365);
    }

    private void assertAWaitingGraphOutlastsDailyRuns(int days) {
        GraphHandle<String> waiting = akkord.submit("old", Task.awaiting("word", String.class));
        akkord.schedule(
                "tick",
                Schedule.every("@daily"),
                due -> due.map(TestSessionTest::post).effect());

        akkord.advance(Duration.ofDays(days));
        akkord.signal("old", "word", "here");

        assertThat(CALLS).hasSize(days).doesNotHaveDuplicates();
        assertThat(waiting.await()).isEqualTo("here");
    }

    @Test
    void theTaskOfAKilledWorkerRunsAgainWithItsToken() {
        akkord.killWorker();

        GraphHandle<Integer> graph = akkord.submit(
                "g",
                Task.call(TestSessionTest::post, 0)
                        .effect()
                        .map(TestSessionTest::post)
                        .effect());

        assertThat(CALLS).containsExactly("g-0", "g-0", "g-1");
        assertThat(Results.await(graph.status()).attemptsLost()).isEqualTo(1);
    }

    @Test
    void aWorkerIsKilledOnceInEachTaskThatIsNamed() {
        akkord.killWorkerIn("second"::equals);

        akkord.compute(
                "g",
                Task.call(TestSessionTest::post, 0)
                        .effect()
                        .map(TestSessionTest::post)
                        .effect()
                        .withKey("second"));

        assertThat(CALLS).containsExactly("g-0", "g-1", "g-1");
    }

    @Test
    void aRegisteredInstanceIsCalledItselfAndIsNeverCopied() {
        List<String> ledger = new ArrayList<>();
        akkord.withInstance("ledger", ledger);

        akkord.compute(Task.call(() -> ledger.add("tea")).effect());

        assertThat(ledger).containsExactly("tea");
        assertThatThrownBy(() -> akkord.compute(Task.call(List::size, ledger)))
                .hasMessageContaining("\"ledger\", and a task would work on a copy");
        assertThatThrownBy(() -> akkord.withInstance("ledger", new Object())).hasMessageContaining("a name of its own");
        assertThatThrownBy(() -> akkord.withInstance("other", ledger))
                .hasMessageContaining("register each object once");
    }

    @Test
    void thousandsOfGraphsThatWaitForEachOtherAllEnd() {
        GraphHandle<String> last = akkord.submit(Task.awaiting("word", String.class));
        GraphId first = last.id();
        for (int i = 0; i < 2000; i++) {
            last = akkord.submit(Task.of(last.id(), "result", String.class));
        }

        akkord.signal(first, "word", "x");

        assertThat(last.await()).isEqualTo("x");
    }

    public static String threadName() {
        return Thread.currentThread().getName();
    }

    public static String takes(int seconds) throws InterruptedException {
        TestSession.sleep(Duration.ofSeconds(seconds));
        return "done";
    }

    @Test
    void aTaskThatCannotWaitRunsInTheThreadOfTheTest() {
        try (TestSession own = TestSession.start()) {
            assertThat(own.compute(Task.call(TestSessionTest::threadName).effect()))
                    .isEqualTo(threadName());
        }
    }

    @Test
    void stepsWithDurationsOverlapAsFarAsTheWorkersHaveSlots() {
        try (TestSession own = TestSession.start().withWorkers(2)) {
            Instant start = own.now();
            own.compute(IntStream.range(0, 16)
                    .mapToObj(i -> Task.call(TestSessionTest::takes, 60).impure())
                    .toList());
            assertThat(Duration.between(start, own.now())).isEqualTo(Duration.ofMinutes(2));
        }
    }

    private static List<Integer> orderWith(long seed) {
        List<Integer> order = new CopyOnWriteArrayList<>();
        try (TestSession own = TestSession.start().withWorkers(3).withSeed(seed).withInstance("order", order)) {
            own.compute(IntStream.range(0, 12)
                    .mapToObj(i -> Task.call(() -> order.add(i)).impure())
                    .toList());
        }
        return order;
    }

    @Test
    void theSeedDecidesTheOrderOfConcurrentTasks() {
        assertThat(orderWith(1)).hasSize(12).isEqualTo(orderWith(1)).isNotEqualTo(orderWith(2));
    }

    @Test
    void aGraphOutlivesTheFurtherClientThatSubmittedIt() {
        try (TestSession own = TestSession.start()) {
            try (TestSession other = own.newClient()) {
                other.submit("offer", Task.awaiting("answer", String.class));
            }
            own.signal("offer", "answer", "yes");
            assertThat(own.attach("offer", String.class).await()).isEqualTo("yes");
        }
    }

    @Test
    void aHandleKeepsItsGraphBeyondTheRetention() {
        try (TestSession own = TestSession.start()) {
            List<GraphHandle<byte[]>> graphs = IntStream.range(0, 300)
                    .mapToObj(i -> own.submit(Task.call(() -> new byte[2000 + i])))
                    .toList();
            own.advance(Duration.ofDays(90));
            assertThat(graphs.get(0).await()).hasSize(2000);
        }
    }

    @Test
    void closingEndsWaitingGraphsAndLeavesResultsReadable() {
        TestSession own = TestSession.start();
        GraphHandle<byte[]> done = own.submit(Task.call(() -> new byte[5000]));
        GraphHandle<String> waiting = own.submit(Task.awaiting("never", String.class));
        own.close();

        assertThat(done.await()).hasSize(5000);
        assertThatThrownBy(waiting::await)
                .isInstanceOf(GraphCancelledException.class)
                .hasMessageContaining("closed");
    }

    public interface Carrier {
        String quote(int millis) throws InterruptedException;
    }

    private static final Carrier HIDDEN_SLEEPER = millis -> {
        TestSession.sleep(Duration.ofMillis(millis));
        return millis + " ms";
    };

    public static String quote(int millis) throws InterruptedException {
        return HIDDEN_SLEEPER.quote(millis);
    }

    @Test
    void theFasterStepWinsARaceAlthoughItSleepsOnTheCallersStack() {
        Task<String> fast = Task.call(TestSessionTest::quote, 50);
        Task<String> slow = Task.call(TestSessionTest::quote, 30_000);
        try (TestSession own = TestSession.start();
                Session inline = Akkord.inline()) {
            Instant start = own.now();
            for (Session session : List.of(own, inline)) {
                assertThat(session.compute(Task.first(fast, slow))).isEqualTo("50 ms");
                assertThat(session.compute(Task.first(slow, fast))).isEqualTo("50 ms");
            }
            assertThat(own.now()).isEqualTo(start.plusMillis(100));
        }
    }

    @Test
    void aSleepThatWouldHoldUpTheTestIsRefusedWhateverTheProgramRecoversFrom() {
        Task<String> forgiving = Task.call(TestSessionTest::quote, 60_000)
                .recover(RuntimeException.class, failure -> Task.literal("none"));
        try (TestSession own = TestSession.start()) {
            assertThatThrownBy(() -> own.submit("quote", forgiving)).hasMessageContaining("withSeed");
        }
        try (TestSession own = TestSession.start().withSeed(1)) {
            assertThat(own.submit("quote", forgiving).await()).isEqualTo("60000 ms");
        }
    }
}

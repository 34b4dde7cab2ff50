package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One program gives the same result and the same effects in every kind of session. */
@Timeout(120)
class SessionParityTest {
    private static final List<String> DONE = new CopyOnWriteArrayList<>();
    private static final Duration SHORT = Duration.ofMillis(100);
    private static Session local;

    @BeforeAll
    static void start(@TempDir Path directory) {
        local = Akkord.local(LocalOptions.DEFAULT.withDirectory(directory).withThreads(2));
    }

    @AfterAll
    static void stop() {
        local.close();
    }

    public static String takes(Duration time, String result) throws InterruptedException {
        TestSession.sleep(time);
        return result;
    }

    public static String note(String what) {
        DONE.add(what);
        return what;
    }

    public static String napsBetweenNotes() {
        note("before");
        try {
            Session.current().compute(Task.after(SHORT));
            return "rested";
        } finally {
            note("finally");
        }
    }

    public static String outlivesCancellation() {
        Session.current().compute(Task.call(SessionParityTest::note, "reserve").effect());
        try {
            return Session.current().compute(Task.awaiting("paid", String.class));
        } catch (GraphCancelledException cancelled) {
            return "gave up";
        }
    }

    private static Task<String> slow() {
        return Task.call(SessionParityTest::takes, Duration.ofHours(1), "slow");
    }

    private static void inEach(Consumer<Session> program) {
        try (Session plain = TestSession.start();
                Session seeded = TestSession.start().withWorkers(2).withSeed(7);
                Session inline = Akkord.inline()) {
            for (Session session : List.of(plain, seeded, inline, local)) {
                DONE.clear();
                program.accept(session);
            }
        }
    }

    @Test
    void aSlowStepExceedsItsTimeLimit() {
        inEach(session -> assertThatThrownBy(() -> session.compute(slow().within(SHORT)))
                .hasCauseInstanceOf(WaitTimeoutException.class));
    }

    @Test
    void aSlowStepExceedsItsDeadline() {
        inEach(session -> assertThatThrownBy(() -> session.compute(slow().withDeadline(SHORT)))
                .isInstanceOf(TaskFailedException.class)
                .hasMessageContaining("deadline"));
    }

    @Test
    void theFasterStepWinsARace() {
        Task<String> fast = Task.call(SessionParityTest::takes, Duration.ofMillis(1), "fast");
        inEach(session -> assertThat(session.compute(Task.first(slow(), fast))).isEqualTo("fast"));
    }

    @Test
    void anEffectThatWaitsRunsOnceWithItsFinallyBlock() {
        inEach(session -> {
            assertThat(session.compute(
                            Task.call(SessionParityTest::napsBetweenNotes).effect()))
                    .isEqualTo("rested");
            assertThat(DONE).containsExactly("before", "finally");
        });
    }

    @Test
    void aNameOutlastsTheHistoryOfItsGraph() {
        Task<String> charge = Task.call(SessionParityTest::note, "charge").effect();
        inEach(session -> {
            session.compute("order", charge);
            IntStream.range(0, 150).forEach(i -> session.compute(Task.literal(i)));
            assertThat(session.compute("order", charge)).isEqualTo("charge");
            assertThat(DONE).containsExactly("charge");
        });
    }

    @Test
    void aMethodThatCatchesItsCancellationGivesItsValue() {
        inEach(session -> {
            GraphHandle<String> graph = session.submit(
                    Task.call(SessionParityTest::outlivesCancellation).impure());
            Statuses.awaitMessage(graph, "paid");
            graph.cancel("not wanted");
            assertThat(graph.await()).isEqualTo("gave up");
            assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(GraphStatus.State.CANCELLED);
        });
    }
}

package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.api.WaitTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks that recover, race and time out behave alike inline and with a journal. */
class ChoicesTest extends OnOneSlot {

    private static void withBroken(String step, Consumer<Session> check) {
        everywhere(session -> {
            LedgerSteps.reset(step);
            check.accept(session);
        });
    }

    private static State end(GraphHandle<?> graph) {
        return Statuses.awaitEnd(graph).state();
    }

    @Test
    void aFailureThatIsRecoveredFromDoesNotFailTheGraph() {
        withBroken("hotel", session -> {
            Task<String> trip = step("car")
                    .flatMap(car -> step("hotel")
                            .map(String::strip)
                            .recover(IOException.class, e -> step("release " + car + " for " + e.getMessage())));
            GraphHandle<String> graph = session.submit(trip, GraphOptions.DEFAULT.withFailFast());
            assertThat(graph.await()).isEqualTo("release car for hotel");
            assertThat(end(graph)).isEqualTo(State.COMPLETED);
            assertThat(LEDGER).containsExactly("car", "release car for hotel");
        });
    }

    @Test
    void aValueOrAnotherTypeOfFailurePassesTheHandler() {
        withBroken("hotel", session -> {
            assertThat(session.compute(step("car").recover(Exception.class, e -> step("never"))))
                    .isEqualTo("car");
            assertThat(session.compute(Task.<String>call(() -> null).recover(Exception.class, e -> step("never"))))
                    .isNull();
            Task<String> unmatched =
                    step("hotel").withKey("booking").recover(IllegalStateException.class, e -> step("never"));
            assertThatThrownBy(() -> session.compute(unmatched))
                    .isInstanceOfSatisfying(
                            TaskFailedException.class, e -> assertThat(e).hasMessageContaining("booking"))
                    .hasCauseInstanceOf(IOException.class);
            assertThat(session.compute(unmatched.recover(IOException.class, e -> Task.literal("outer"))))
                    .isEqualTo("outer");
            assertThat(LEDGER).containsExactly("car");
        });
    }

    @Test
    void aSharedTaskRunsOnceAndFailsTheGraphOnlyIfSomeReaderDoesNotRecover() {
        withBroken("shared", session -> {
            Task<String> shared = step("shared");
            Task<String> left = shared.recover(IOException.class, e -> Task.literal("left"));
            Task<String> right = shared.map(String::strip).recover(IOException.class, e -> Task.literal("right"));
            assertThat(session.compute(List.of(left, right))).containsExactly("left", "right");
            assertThat(LedgerSteps.TOKENS).hasSize(1);
            assertThat(end(session.submit(Task.gather(List.of(left, shared))))).isEqualTo(State.FAILED);
        });
    }

    @Test
    void aRecoveryCancelsTheWaitsThatOnlyItNeededAndAlsoWorksInACallAndOnAFuture() {
        withBroken("hotel", session -> {
            assertThat(session.compute(Task.call(() -> Session.current()
                            .compute(Task.combine(String::concat, signal("never"), step("hotel"))
                                    .recover(IOException.class, e -> Task.literal("instead"))))))
                    .isEqualTo("instead");
            try (OpenGraph graph = session.open()) {
                TaskFuture<String> failed = graph.submit(step("hotel"));
                Results.await(failed.whenDone());
                assertThat(graph.submit(failed.task().recover(IOException.class, e -> Task.literal("late")))
                                .await())
                        .isEqualTo("late");
            }
        });
    }

    @Test
    void manyFailuresAreEachRecoveredFromWithTheirOwnException() {
        assertEachIsRecoveredFrom(100);
    }

    @Test
    @Tag("release")
    void thousandsOfFailuresAreEachRecoveredFromWithTheirOwnException() {
        assertEachIsRecoveredFrom(1500);
    }

    private void assertEachIsRecoveredFrom(int failures) {
        everywhere(session -> {
            List<Task<String>> all = IntStream.range(0, failures)
                    .mapToObj(n -> Task.call(ChoicesTest::parse, "x" + n)
                            .recover(NumberFormatException.class, e -> Task.literal(e.getMessage())))
                    .toList();
            assertThat(session.compute(all))
                    .isEqualTo(
                            IntStream.range(0, failures).mapToObj(n -> "x" + n).toList());
        });
    }

    public static class Refused extends Exception {
        private static final long serialVersionUID = 1L;
    }

    public static final class Declined extends Refused {
        private static final long serialVersionUID = 1L;
        final int code;

        Declined(int code) {
            this.code = code;
        }
    }

    public static int decline(int code) throws Refused {
        throw new Declined(code);
    }

    @Test
    void aHandlerTakesSubclassesOfTheProgramsOwnExceptionsWithTheirFields() {
        everywhere(session -> assertThat(session.compute(Task.call(ChoicesTest::decline, 51)
                        .recover(Refused.class, e -> Task.literal(((Declined) e).code))))
                .isEqualTo(51));
    }

    public static String parse(String text) {
        throw new NumberFormatException(text);
    }

    @Test
    void theFirstOfTwoSignalsWinsAndTheGraphEndsWithoutTheOther() {
        everywhere(session -> {
            GraphHandle<String> graph = session.submit(
                    Task.first(signal("approved"), signal("rejected").map(String::strip)));
            session.signal(graph.id(), "rejected", "no");
            assertThat(graph.await()).isEqualTo("no");
            assertThat(end(graph)).isEqualTo(State.COMPLETED);
        });
    }

    @Test
    void theSignalOfALoserGoesToTheNextWait() {
        everywhere(session -> {
            Task<String> both = signal("go")
                    .flatMap(go -> Task.first(
                                    signal("a").map(String::strip), signal("b").map(String::trim))
                            .flatMap(won -> Task.first(signal("a"), signal("b")).map(won::concat)));
            GraphHandle<String> graph = session.submit(both);
            List.of("a", "b", "go").forEach(name -> session.signal(graph.id(), name, name));
            assertThat(graph.await()).isIn("ab", "ba");
        });
    }

    @Test
    void aLoserThatAnotherTaskNeedsGoesOn() {
        everywhere(session -> {
            Task<String> slow = signal("slow");
            GraphHandle<String> graph = session.submit(Task.combine(
                    String::concat,
                    Task.first(slow, Task.literal("quick ")).checkpointed().withKey("race"),
                    slow.delayedBy(Duration.ZERO)));
            assertThat(Results.await(graph.result("race"))).isEqualTo("quick ");
            session.signal(graph.id(), "slow", "slow");
            assertThat(graph.await()).isEqualTo("quick slow");
        });
    }

    @Test
    void aTimeLimitCoversAllThatATaskReturnsAndEndsWithIt() {
        withBroken("broken", session -> {
            Task<String> waiting = Task.literal(1).flatMap(n -> signal("paid")).flatMap(LedgerSteps::step);
            GraphHandle<String> late = session.submit(waiting.within(Duration.ofMillis(100)));
            assertThatThrownBy(late::await).hasCauseInstanceOf(WaitTimeoutException.class);
            assertThat(end(late)).isEqualTo(State.FAILED);
            assertThat(session.compute(waiting.within(Duration.ZERO)
                            .recover(WaitTimeoutException.class, e -> Task.literal("expired"))))
                    .isEqualTo("expired");
            assertThat(end(session.submit(step("quick").within(Duration.ofDays(7)))))
                    .isEqualTo(State.COMPLETED);
            assertThat(end(session.submit(Task.gather(List.of(step("broken"), signal("never")))
                            .within(Duration.ofDays(7)))))
                    .isEqualTo(State.FAILED);
        });
    }

    @Test
    void aWaitUntilADeadlineThatHasPassedIsOverAtOnce() {
        everywhere(session -> assertThat(session.compute(Task.awaiting("paid", String.class, Duration.ofMillis(-3))
                        .delayedBy(Duration.ofDays(-1))))
                .isEmpty());
    }

    @Test
    void anOptionThatCannotApplyIsRefusedWhereItIsGiven() {
        Task<String> returned = Task.literal("x").flatMap(LedgerSteps::step);
        assertThatThrownBy(() -> signal("paid").withDeadline(Duration.ofSeconds(1)))
                .hasMessageContaining("within");
        assertThatThrownBy(() -> returned.withDeadline(Duration.ofSeconds(1))).hasMessageContaining("within");
        assertThatThrownBy(() -> returned.withRetry(RetryPolicy.tries(5))).hasMessageContaining("each step");
    }
}

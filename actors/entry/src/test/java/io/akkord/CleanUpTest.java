package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Entity;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskStatus;
import io.akkord.api.WaitTimeoutException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is cancelled cleans up, the inner parts first, inline and with a journal. */
class CleanUpTest extends OnOneSlot {

    private static void fresh(Consumer<Session> check) {
        everywhere(session -> {
            LedgerSteps.reset();
            check.accept(session);
        });
    }

    private static Task<String> reservations() {
        return step("seat")
                .flatMap(seat -> step("room")
                        .flatMap(room -> signal("paid").onCancel(() -> step("release " + room)))
                        .onCancel(() -> step("release " + seat)));
    }

    public static String trip(String child) {
        Session own = Session.current();
        own.compute(step("seat"));
        boolean paid = false;
        try {
            String receipt =
                    own.submit(child, signal("paid").flatMap(LedgerSteps::step)).await();
            paid = true;
            return receipt;
        } finally {
            if (!paid) {
                own.compute(step("release seat"));
            }
        }
    }

    public static String stubborn() {
        Session own = Session.current();
        own.compute(step("seat"));
        try {
            return own.compute(signal("paid"), Duration.ofDays(1));
        } catch (GraphCancelledException cancelled) {
            own.expose("state", "refusing");
            return own.compute(signal("permission"));
        }
    }

    private static GraphStatus cancelAt(String wait, GraphHandle<?> graph) {
        Statuses.awaitMessage(graph, wait);
        Results.await(graph.cancel("changed their mind"));
        return Statuses.awaitEnd(graph);
    }

    @Test
    void aCancelledGraphRunsItsCleanUpsFromTheInsideOut() {
        fresh(session -> {
            GraphHandle<String> graph = session.submit(reservations());
            assertThat(cancelAt("paid", graph).state()).isEqualTo(State.CANCELLED);
            assertThat(LEDGER).containsExactly("seat", "room", "release room", "release seat");
            assertThatThrownBy(graph::await)
                    .isInstanceOf(GraphCancelledException.class)
                    .hasMessageContaining("changed their mind");
        });
    }

    @Test
    void nothingIsCleanedUpAfterASuccessAFailureOrATermination() {
        fresh(session -> {
            GraphHandle<String> paid = session.submit(reservations());
            session.signal(paid.id(), "paid", "yes");
            assertThat(paid.await()).isEqualTo("yes");
            LedgerSteps.BROKEN.add("charge");
            assertThat(session.compute(step("charge")
                            .onCancel(() -> step("release"))
                            .recover(IOException.class, e -> Task.literal("failed"))))
                    .isEqualTo("failed");
            GraphHandle<String> ended = session.submit(reservations());
            Statuses.awaitMessage(ended, "paid");
            assertThat(Results.await(ended.terminate("now")).state()).isEqualTo(State.CANCELLED);
            assertThat(LEDGER).containsExactly("seat", "room", "seat", "room");
        });
    }

    @Test
    void aCleanUpThatFailsIsNamedInTheStatus() {
        fresh(session -> {
            LedgerSteps.BROKEN.add("release room");
            assertThat(cancelAt("paid", session.submit(reservations()))
                            .message()
                            .orElseThrow())
                    .contains("changed their mind", "release room");
            assertThat(LEDGER).containsExactly("seat", "room", "release seat");
        });
    }

    @Test
    void theLoserOfARaceAndACallWhoseTimeIsOverCleanUp() {
        fresh(session -> {
            GraphHandle<String> race = session.submit(Task.first(reservations(), signal("stop")));
            Statuses.awaitTasks(race, 6);
            session.signal(race.id(), "stop", "stopped");
            assertThat(race.await()).isEqualTo("stopped");
            assertThat(Statuses.awaitEnd(race).state()).isEqualTo(State.COMPLETED);
            assertThat(LEDGER).endsWith("release seat");
            GraphHandle<String> limited = session.submit(Task.call(() ->
                    Session.current().compute(signal("paid").onCancel(() -> step("expired")), Duration.ofMillis(50))));
            assertThatThrownBy(limited::await).hasCauseInstanceOf(WaitTimeoutException.class);
            Statuses.awaitEnd(limited);
            assertThat(LEDGER).endsWith("expired");
        });
    }

    @Test
    void aMethodRunsItsFinallyBlockAndItsChildIsCancelled() {
        fresh(session -> {
            GraphHandle<String> graph =
                    session.submit(Task.call(CleanUpTest::trip, "payment").impure());
            assertThat(cancelAt("of graph payment", graph).message()).contains("changed their mind");
            assertThat(LEDGER).containsExactly("seat", "release seat");
            assertThat(Statuses.awaitEnd(session.attach("payment")).state()).isEqualTo(State.CANCELLED);
        });
    }

    @Test
    void aMethodThatAnotherHasCalledCleansUpBeforeItsCaller() {
        fresh(session -> {
            Task<String> outer = Task.call(() -> {
                        try {
                            return Session.current()
                                    .compute(Task.call(CleanUpTest::trip, "inner")
                                            .impure());
                        } finally {
                            Session.current().compute(step("close order"));
                        }
                    })
                    .impure();
            cancelAt("of graph inner", session.submit(outer));
            assertThat(LEDGER).containsExactly("seat", "release seat", "close order");
        });
    }

    @Test
    void aMethodThatLosesARaceCleansUpWithoutFailingTheGraph() {
        fresh(session -> {
            Task<String> stop =
                    Task.<String>first(Task.call(CleanUpTest::trip, "losing").impure(), signal("stop"));
            GraphHandle<String> race = session.submit(stop);
            Statuses.awaitTasks(race, 5);
            session.signal(race.id(), "stop", "stopped");
            assertThat(Statuses.awaitEnd(race).state()).isEqualTo(State.COMPLETED);
            assertThat(LEDGER).containsExactly("seat", "release seat");
        });
    }

    public static String seat(boolean releases) {
        Session own = Session.current();
        own.compute(step("seat"));
        try {
            return own.compute(signal("paid"));
        } catch (GraphCancelledException cancelled) {
            if (releases) {
                own.compute(Task.after(Duration.ofMillis(20)));
                own.compute(step("release seat"));
            }
            throw cancelled;
        }
    }

    private static Task<String> seating(boolean releases) {
        return Task.call(CleanUpTest::seat, releases).impure();
    }

    public static String impatient(boolean mapped) {
        Session own = Session.current();
        GraphHandle<String> seated = own.submit(mapped ? seating(true).map(String::trim) : seating(true));
        own.compute(signal("give up"));
        Results.await(seated.cancel("too late"));
        return "gave up";
    }

    @Test
    void aMethodWhoseTimeIsOverCleansUp() {
        try (TestSession session = TestSession.start()) {
            LedgerSteps.reset();
            assertThatThrownBy(() -> session.compute(
                            Task.call(() -> Session.current().compute(seating(true), Duration.ofDays(1)))
                                    .impure()))
                    .hasCauseInstanceOf(WaitTimeoutException.class);
            session.advance(Duration.ofSeconds(1));
            assertThat(LEDGER).containsExactly("seat", "release seat");
        }
        LedgerSteps.reset();
        GraphHandle<String> graph = node.akkord()
                .submit(Task.call(() -> Session.current().compute(seating(true), Duration.ofSeconds(2)))
                        .impure());
        assertThatThrownBy(graph::await).hasCauseInstanceOf(WaitTimeoutException.class);
        Statuses.awaitEnd(graph);
        assertThat(LEDGER).containsExactly("seat", "release seat");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMethodWhoseSubmissionIsCancelledCleansUp(boolean mapped) {
        fresh(session -> {
            GraphHandle<String> graph =
                    session.submit(Task.call(CleanUpTest::impatient, mapped).impure());
            Statuses.awaitTasks(graph, mapped ? 6 : 5);
            session.signal(graph.id(), "give up", "now");
            assertThat(graph.await()).isEqualTo("gave up");
            assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.COMPLETED);
            assertThat(LEDGER).containsExactly("seat", "release seat");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMethodWhoseFutureIsCancelledCleansUpAndCannotBeRetriedThen(boolean mapped) {
        fresh(session -> {
            OpenGraph graph = session.open();
            TaskFuture<String> future = graph.submit(mapped ? seating(true).map(String::trim) : seating(true));
            Results.await(future.status());
            Statuses.awaitMessage(session.attach(graph.id()), "paid");
            assertThat(future.cancel()).isTrue();
            assertThatThrownBy(future::await).isInstanceOf(TaskCancelledException.class);
            Statuses.awaitState(session.attach(graph.id()), State.IDLE);
            assertThat(LEDGER).containsExactly("seat", "release seat");
            assertThatThrownBy(future::retry).hasMessageContaining("cleaned up");
            assertThat(Results.await(future.status()).state()).isEqualTo(TaskStatus.State.CANCELLED);
            assertThat(Results.await(graph.seal()).state()).isEqualTo(State.COMPLETED);
        });
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aCancelledMethodThatHasUndoneNothingCanBeRetried(boolean mapped, boolean hasEnded) {
        fresh(session -> {
            OpenGraph graph = session.open();
            TaskFuture<String> future = graph.submit(mapped ? seating(false).map(String::trim) : seating(false));
            Results.await(future.status());
            Statuses.awaitMessage(session.attach(graph.id()), "paid");
            assertThat(future.cancel()).isTrue();
            if (hasEnded) {
                Statuses.awaitState(session.attach(graph.id()), State.IDLE);
            }
            future.retry();
            session.signal(graph.id(), "paid", "receipt");
            assertThat(future.await()).isEqualTo("receipt");
            assertThat(Results.await(graph.seal()).state()).isEqualTo(State.COMPLETED);
            assertThat(LEDGER).containsExactly("seat");
        });
    }

    public static Task<String> carryOn(String any) {
        try {
            return step(seat(false));
        } catch (GraphCancelledException cancelled) {
            return step("charge anyway");
        }
    }

    @Test
    void theTasksThatACancelledFunctionReturnsDoNotRun() {
        fresh(session -> {
            assertThat(cancelAt("paid", session.submit(Task.literal("order").flatMap(CleanUpTest::carryOn)))
                            .state())
                    .isEqualTo(State.CANCELLED);
            assertThat(LEDGER).containsExactly("seat");
        });
    }

    private static Task<String> charge(Duration pause) {
        return step("charge").withRetry(new RetryPolicy(100_000, pause, 1, pause));
    }

    public static String chargeInTime(Duration pause) {
        try {
            return Session.current().compute(charge(pause), Duration.ofMillis(300));
        } catch (WaitTimeoutException late) {
            return Session.current().compute(step("fallback"));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3_600_000})
    void anEffectWhoseTimeIsOverBeginsNoFurtherTry(long pauseMillis) {
        Duration pause = Duration.ofMillis(pauseMillis);
        fresh(session -> {
            LedgerSteps.BROKEN.add("charge");
            for (Task<String> payment : List.of(
                    Task.call(CleanUpTest::chargeInTime, pause).impure(),
                    charge(pause)
                            .within(Duration.ofMillis(300))
                            .recover(WaitTimeoutException.class, late -> step("fallback")))) {
                GraphHandle<String> graph = session.submit(payment);
                assertThat(graph.await()).isEqualTo("fallback");
                assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.COMPLETED);
            }
        });
    }

    public static String slowFailure() throws InterruptedException, IOException {
        RUNS.incrementAndGet();
        BLOCKED.release();
        LedgerSteps.GO_ON.acquire();
        throw new IOException("the bank is away");
    }

    private static Task<String> failingSlowly() {
        return Task.call(CleanUpTest::slowFailure).effect().withRetry(RetryPolicy.tries(5));
    }

    public static String failInMethod() {
        try {
            return Session.current().compute(failingSlowly());
        } finally {
            Session.current().compute(step("release"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTryThatIsUnderWayAtACancellationIsTheLastOne(boolean inMethod) throws InterruptedException {
        LedgerSteps.reset();
        GraphHandle<String> graph = node.akkord()
                .submit(
                        inMethod
                                ? Task.call(CleanUpTest::failInMethod).impure()
                                : failingSlowly().onCancel(() -> step("release")));
        BLOCKED.acquire();
        graph.cancel("changed their mind");
        Statuses.awaitMessage(graph, "cleaning up");
        LedgerSteps.GO_ON.release();
        assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.CANCELLED);
        assertThat(RUNS).hasValue(1);
        assertThat(LEDGER).containsExactly("release");
    }

    static final class Account {
        long cents;

        long book(long amount) throws InterruptedException {
            if (amount > 0) {
                slowReservation();
            }
            return cents += amount;
        }
    }

    public static String borrow() {
        Entity<Account> account = Session.current().entity("account", Account::new);
        account.call(Account::book, 10L);
        try {
            return Session.current().compute(signal("paid"));
        } finally {
            account.call(Account::book, -10L);
        }
    }

    @Test
    void aCallThatAnEntityWasSentGivesItsAnswerAlthoughTheCallerIsCancelled() throws InterruptedException {
        LedgerSteps.reset();
        GraphHandle<String> graph =
                node.akkord().submit(Task.call(CleanUpTest::borrow).impure());
        BLOCKED.acquire();
        graph.cancel("changed their mind");
        Statuses.awaitMessage(graph, "cleaning up");
        LedgerSteps.GO_ON.release();
        assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.CANCELLED);
        assertThat(node.akkord().entity("account", Account::new).call(Account::book, 0L))
                .isZero();
    }

    public static String parent() {
        try {
            return Session.current().compute("seating", seating(true));
        } finally {
            Session.current().compute(step("close order"));
        }
    }

    @Test
    void aParentCleansUpAfterItsNamedChildHas() {
        fresh(session -> {
            GraphHandle<String> graph =
                    session.submit(Task.call(CleanUpTest::parent).impure());
            Statuses.awaitMessage(graph, "of graph seating");
            Statuses.awaitMessage(session.attach("seating"), "paid");
            assertThat(cancelAt("of graph seating", graph).message()).contains("changed their mind");
            assertThat(LEDGER).containsExactly("seat", "release seat", "close order");
        });
    }

    @Test
    void aClientsCallWhoseVirtualTimeIsOverCleansUp() {
        try (TestSession session = TestSession.start()) {
            LedgerSteps.reset();
            assertThatThrownBy(() -> session.compute(seating(true), Duration.ofDays(1)))
                    .isInstanceOf(WaitTimeoutException.class);
            session.advance(Duration.ofSeconds(1));
            assertThat(LEDGER).containsExactly("seat", "release seat");
        }
    }

    private static volatile boolean hasNewStep;

    public static String deployed() {
        Session own = Session.current();
        own.compute(step("seat"));
        if (hasNewStep) {
            own.compute(step("notify"));
        }
        try {
            return own.compute(signal("paid"));
        } finally {
            own.compute(step("release seat"));
        }
    }

    @Test
    void aStepThatADeployHasInsertedDoesNotTakeTheCancellationFromTheOpenCall(@TempDir Path directory) {
        LedgerSteps.reset();
        try (Session before = Akkord.local(directory)) {
            Statuses.awaitMessage(
                    before.submit("order", Task.call(CleanUpTest::deployed).impure()), "paid");
        }
        hasNewStep = true;
        try (Session after = Akkord.local(directory)) {
            GraphHandle<?> graph = after.attach("order");
            graph.cancel("changed their mind");
            assertThat(Statuses.awaitMessage(graph, "has diverged")).contains("--force");
            assertThat(LEDGER).containsExactly("seat");
        }
        hasNewStep = false;
        try (Session rolledBack = Akkord.local(directory)) {
            assertThatThrownBy(rolledBack.attach("order")::await).isInstanceOf(GraphCancelledException.class);
            assertThat(LEDGER).containsExactly("seat", "release seat");
        }
    }

    @Test
    void aCleanUpThatDoesNotEndCanBeTerminated() {
        fresh(session -> {
            GraphHandle<String> graph =
                    session.submit(Task.call(CleanUpTest::stubborn).impure());
            Statuses.awaitMessage(graph, "paid");
            graph.cancel("changed their mind");
            Statuses.awaitMessage(graph, "permission");
            assertThat(Results.await(graph.exposed("state", String.class))).contains("refusing");
            assertThat(Results.await(graph.terminate("enough")).state()).isEqualTo(State.CANCELLED);
        });
    }

    public static String slowReservation() throws InterruptedException {
        BLOCKED.release();
        LedgerSteps.GO_ON.acquire();
        LEDGER.add("reserved");
        return "seat";
    }

    @Test
    void aCleanUpWaitsForTheEffectThatIsUnderWay() throws InterruptedException {
        LedgerSteps.reset();
        GraphHandle<String> graph = node.akkord()
                .submit(Task.call(CleanUpTest::slowReservation)
                        .effect()
                        .flatMap(LedgerSteps::signal)
                        .onCancel(() -> step("release")));
        BLOCKED.acquire();
        graph.cancel("changed their mind");
        Statuses.awaitMessage(graph, "cleaning up");
        assertThat(Results.await(graph.tasks()))
                .extracting(TaskStatus::state)
                .endsWith(TaskStatus.State.SKIPPED)
                .hasSize(2);
        LedgerSteps.GO_ON.release();
        assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.CANCELLED);
        assertThat(LEDGER).containsExactly("reserved", "release");
    }
}

package io.akkord;

import static io.akkord.LedgerSteps.BROKEN;
import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.TOKENS;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Cancellation;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphHandle.Resolution;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Saga;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Declared compensations, shields, and steps that ask for their cancellation. */
class SagaTest extends OnVirtualCluster {

    private static String book(Saga saga, String item, int seconds) {
        return saga.step(slow(item, seconds), slow("undo " + item, 10));
    }

    private static String trip() {
        return Saga.run(saga -> book(saga, "flight", 10) + book(saga, "car", 10) + book(saga, "hotel", 10));
    }

    @Test
    void aSagaThatReturnsKeepsItsSteps() {
        assertThat(workflow(SagaTest::trip).await()).isEqualTo("flightcarhotel");
        assertThat(LEDGER).containsExactly("flight", "car", "hotel");
    }

    @Test
    void aFailureUndoesEveryStepThatHasStartedInReverseOrder() {
        BROKEN.add("car");

        assertThatThrownBy(workflow(SagaTest::trip)::await).hasMessageContaining("car");
        assertThat(LEDGER).containsExactly("flight", "undo car", "undo flight");
    }

    @ParameterizedTest
    @CsvSource({"5, flight;undo flight", "25, flight;car;hotel;undo hotel;undo car;undo flight"})
    void aCancellationUndoesTheRunningStepAfterItHasEnded(int second, String history) {
        GraphHandle<String> trip = workflow(SagaTest::trip);
        pass(second);
        trip.cancel("no need");

        assertThatThrownBy(trip::await).isInstanceOf(GraphCancelledException.class);
        assertThat(LEDGER).containsExactly(history.split(";"));
        assertThat(messageOf(trip)).isEqualTo("no need");
    }

    @Test
    void aCancellationDoesNotReachAnUndo() {
        BROKEN.add("hotel");
        GraphHandle<String> trip = workflow(SagaTest::trip);
        pass(45);
        trip.cancel("no need");
        pass(100);

        assertThat(LEDGER).containsExactly("flight", "car", "undo hotel", "undo car", "undo flight");
        assertThat(stateOf(trip)).isEqualTo(State.CANCELLED);
    }

    @Test
    void aCancellationAfterTheLastStepWasKeptComesTooLate() {
        GraphHandle<String> trip = workflow(() -> trip() + Cancellation.shield(() -> inside(slow("mail", 10))));
        pass(35);
        trip.cancel("no need");
        pass(100);

        assertThat(stateOf(trip)).isEqualTo(State.COMPLETED);
        assertThat(LEDGER).containsExactly("flight", "car", "hotel", "mail");
    }

    @Test
    void anUndoGetsTheTokenOfItsStepAndHasAnotherOneItself() {
        workflow(() -> Saga.run(saga -> {
                    saga.step(
                            Task.call(LedgerSteps::act, "charge"),
                            token -> Task.call(LedgerSteps::act, "refund of " + token));
                    saga.undo();
                    return "not approved";
                }))
                .await();

        String token = TOKENS.get(0).substring("charge ".length());
        assertThat(LEDGER).containsExactly("charge", "refund of " + token);
        assertThat(TOKENS.get(1)).doesNotEndWith(token);
    }

    @Test
    void parallelStepsAreUndoneAfterTheyHaveEndedAndStepsThatHaveNotStartedNeverDo() {
        BROKEN.add("hotel");
        GraphHandle<String> trip = workflow(() -> Saga.run(saga -> {
            saga.start(slow("car", 50).within(Duration.ofSeconds(30)), step("undo car"));
            saga.start(after(500).map(time -> LedgerSteps.act("boat")).effect(), step("undo boat"));
            return saga.start(slow("hotel", 5), step("undo hotel")).await();
        }));

        assertThatThrownBy(trip::await).hasMessageContaining("hotel");
        pass(1_000);
        assertThat(LEDGER).containsExactly("car", "undo hotel", "undo car");
        assertThat(stateOf(trip)).isEqualTo(State.FAILED);
    }

    @Test
    void aStepThatNobodyAwaitsFailsTheSagaAtItsEnd() {
        BROKEN.add("car");
        GraphHandle<String> trip = workflow(() -> Saga.run(saga -> {
            saga.start(slow("car", 50), step("undo car"));
            return book(saga, "hotel", 1);
        }));

        assertThatThrownBy(trip::await).hasMessageContaining("car");
        assertThat(LEDGER).containsExactly("hotel", "undo hotel", "undo car");
    }

    @Test
    void aSagaThatTimesOutIsUndoneBeforeTheHandlerRuns() {
        akkord.compute(Task.call(SagaTest::trip)
                .impure()
                .within(Duration.ofSeconds(15))
                .recover(WaitTimeoutException.class, late -> step("apology")));

        assertThat(LEDGER).containsExactly("flight", "car", "undo car", "undo flight", "apology");
    }

    @Test
    void aGraphThatFailsFastUndoesItsSagaStartsNothingElseAndCannotBeResumed() {
        BROKEN.add("other");
        GraphHandle<List<String>> graph = akkord.submit(
                Task.gather(List.of(
                        Task.call(SagaTest::trip).impure(),
                        slow("other", 15),
                        after(20).map(time -> LedgerSteps.act("late")).effect())),
                GraphOptions.DEFAULT.withId("fast").withFailFast());

        assertThatThrownBy(graph::await).hasMessageContaining("other");
        assertThat(LEDGER).containsExactly("flight", "car", "undo car", "undo flight");
        assertThatThrownBy(() -> Results.await(graph.retry("ada"))).hasMessageContaining("cleaned up");
    }

    @Test
    void aResumeNeitherRepeatsNorReliesOnAStepThatWasUndone() {
        BROKEN.add("hotel");
        GraphHandle<String> trip = workflow(SagaTest::trip);
        assertThatThrownBy(trip::await).hasMessageContaining("hotel");
        List<String> history = List.copyOf(LEDGER);
        BROKEN.clear();

        Results.await(trip.retry("ada"));

        assertThatThrownBy(trip::await).hasMessageContaining("hotel");
        assertThat(LEDGER).isEqualTo(history);
    }

    @Test
    void mendedCodeCannotGoOnBeyondTheUndoOfItsSaga() {
        GraphHandle<String> order = workflow(() -> Saga.run(saga -> {
            book(saga, "reserve", 1);
            if (!isDeployed) {
                throw new IllegalStateException("a bug");
            }
            return book(saga, "ship", 1);
        }));
        assertThatThrownBy(order::await).hasMessageContaining("a bug");
        deploy();
        Results.await(order.retry("ada"));
        pass(60);

        assertThatThrownBy(() -> resolve(order, Resolution.ABANDON_CALL)).hasMessageContaining("undone");
        assertThat(LEDGER).containsExactly("reserve", "undo reserve");
    }

    @Test
    void anUndoIsRetriedUntilItSucceedsOrAnOperatorGivesItUp() {
        BROKEN.addAll(List.of("hotel", "undo hotel", "undo car"));
        GraphHandle<String> trip = workflow(SagaTest::trip);
        pass(3_600);
        assertThat(messageOf(trip)).contains("a saga waits for its undo", "--abandon-effect");

        BROKEN.remove("undo hotel");
        pass(3_600);
        resolve(trip, Resolution.ABANDON_EFFECT);
        pass(60);

        assertThat(LEDGER).containsExactly("flight", "car", "undo hotel", "undo flight");
        assertThat(stateOf(trip)).isEqualTo(State.FAILED);
    }

    @Test
    void anUndoThatFailsForGoodFailsTheGraphEvenIfItIsCaughtAndAResumeRunsIt() {
        BROKEN.add("undo car");
        GraphHandle<String> trip = workflow(() -> {
            try {
                return Saga.run(saga -> {
                    saga.step(step("car"), step("undo car").withRetry(RetryPolicy.tries(2)));
                    throw new IOException("no hotel");
                });
            } catch (IOException failure) {
                return "caught with " + failure.getSuppressed().length;
            }
        });
        assertThatThrownBy(trip::await).isInstanceOf(TaskFailedException.class).hasMessageContaining("undo car");
        assertThat(stateOf(trip)).isEqualTo(State.FAILED);
        BROKEN.clear();

        Results.await(trip.retry("ada"));
        pass(60);

        assertThat(LEDGER).containsExactly("car", "undo car");
        assertThat(trip.await()).isEqualTo("caught with 1");
        assertThat(stateOf(trip)).isEqualTo(State.COMPLETED);
    }

    @Test
    void aCancelledSagaWhoseReplayIsBrokenIsUndoneAfterTheRollback() {
        GraphHandle<String> order = workflow(() -> Saga.run(saga -> {
            book(saga, "reserve", 0);
            if (isDeployed) {
                throw new NoClassDefFoundError("a library");
            }
            return inside(signal("go"));
        }));
        deploy();
        order.cancel("no need");
        pass(60);
        assertThat(LEDGER).containsExactly("reserve");

        rollBack();

        assertThat(LEDGER).containsExactly("reserve", "undo reserve");
        assertThat(stateOf(order)).isEqualTo(State.CANCELLED);
    }

    @Test
    void aStepWithSeveralEffectsIsRefusedBeforeAnyRuns() {
        GraphHandle<List<String>> trip =
                workflow(() -> Saga.run(saga -> saga.step(Task.gather(List.of(step("a"), step("b"))), step("undo"))));

        assertThatThrownBy(trip::await).hasMessageContaining("exactly one effect");
        assertThat(LEDGER).isEmpty();
    }

    private static String job(boolean isShielded) {
        inside(step("start"));
        try {
            return inside(slow("work", 10));
        } finally {
            Supplier<String> stop = () -> inside(slow("stop", 10).withKey("stop"));
            assertThat(isShielded ? Cancellation.shield(stop) : stop.get()).isEqualTo("stop");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 15})
    void aShieldedStepRunsWheneverTheCancellationComes(int second) {
        GraphHandle<String> job = workflow(() -> job(true) + inside(step("next")));
        pass(second);
        job.cancel("enough");

        assertThatThrownBy(job::await).isInstanceOf(GraphCancelledException.class);
        assertThat(LEDGER).containsExactly("start", "work", "stop");
    }

    @Test
    void theStatusNamesTheStepThatACancellationHasReplaced() {
        GraphHandle<String> job = workflow(() -> job(false));
        pass(5);
        job.cancel("enough");
        pass(60);

        assertThat(messageOf(job)).startsWith("enough; the cancellation replaced the step OnVirtualCluster.slowly");
    }

    static String export() throws Exception {
        while (!Cancellation.isRequested()) {
            TestSession.sleep(Duration.ofSeconds(1));
        }
        return LedgerSteps.act("stopped early");
    }

    @Test
    void aRunningStepLearnsOfItsCancellationAlsoAfterARestart() {
        GraphHandle<String> export =
                workflow(() -> inside(Task.call(SagaTest::export).effect()));
        pass(60);
        assertThat(LEDGER).isEmpty();

        export.cancel("enough");
        restart(false);

        assertThat(LEDGER).contains("stopped early");
        assertThat(stateOf(export)).isEqualTo(State.CANCELLED);
    }

    @Test
    void aRunningStepLearnsThatItsTimeIsOver() {
        akkord.compute(Task.call(SagaTest::export)
                .effect()
                .within(Duration.ofSeconds(5))
                .recover(WaitTimeoutException.class, late -> step("report")));

        assertThat(LEDGER).containsExactly("stopped early", "report");
    }
}

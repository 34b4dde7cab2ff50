package io.akkord;

import static io.akkord.LedgerSteps.BROKEN;
import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.TOKENS;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphHandle.Resolution;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.Operation0;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler runs only when the effects of the failed work have ended, and only for effects that have really failed. */
class HandlersTest extends OnVirtualCluster {

    private static Task<List<String>> withFullHotel(Task<String> car) {
        BROKEN.add("hotel");
        return Task.gather(List.of(car, slow("hotel", 1)));
    }

    private static String releasingAfter(Supplier<?> booking) {
        try {
            return "booked " + booking.get();
        } catch (TaskFailedException | WaitTimeoutException failure) {
            inside(step("release"));
            inside(after(100));
            return "released";
        }
    }

    @Test
    void aCatchBlockWaitsForTheRunningEffectsOfItsCall() {
        workflow(() -> releasingAfter(() -> inside(withFullHotel(slow("car", 20)))))
                .await();

        assertThat(LEDGER).containsExactly("car", "release");
    }

    @Test
    void aCatchBlockWaitsForTheEffectsOfASubmission() {
        workflow(() -> releasingAfter(() ->
                        Session.current().submit(withFullHotel(slow("car", 20))).await()))
                .await();

        assertThat(LEDGER).containsExactly("car", "release");
    }

    @Test
    void aTimeLimitReachesItsHandlerAfterTheEffect() {
        workflow(() -> releasingAfter(
                        () -> Session.current().compute(slow("car", 20).map(String::strip), Duration.ofSeconds(5))))
                .await();

        assertThat(LEDGER).containsExactly("car", "release");
    }

    @Test
    void noEffectOfAFailedCallBeginsAfterItsHandler() {
        Operation0<String> method = () -> releasingAfter(() -> inside(withFullHotel(slow("car", 20)
                .recover(IOException.class, failure -> step("taxi"))
                .flatMap(car -> step("insurance")))));
        workflow(method).await();

        assertThat(LEDGER).containsExactly("car", "release");
    }

    @Test
    void anEffectThatWaitsForItsNextTryIsNotTriedAgain() {
        BROKEN.add("car");
        workflow(() -> releasingAfter(() -> inside(withFullHotel(
                        step("car").withRetry(new RetryPolicy(3, Duration.ofSeconds(20), 1, Duration.ofSeconds(20)))))))
                .await();

        assertThat(TOKENS).filteredOn(token -> token.startsWith("car")).hasSize(1);
    }

    @Test
    void aRecoveryWaitsForTheEffectThatHasTimedOutButAClientDoesNot() {
        Instant start = akkord.now();
        assertThatThrownBy(() -> akkord.compute(slow("other", 3_000).within(Duration.ofSeconds(5))))
                .isInstanceOf(AkkordException.class);
        assertThat(akkord.now()).isBefore(start.plusSeconds(10));

        akkord.compute(slow("charge", 20)
                .within(Duration.ofSeconds(5))
                .recover(WaitTimeoutException.class, late -> step("refund")));

        assertThat(LEDGER).containsExactly("charge", "refund");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusNamesAnEffectThatHoldsUpAHandlerAndAnOperatorGivesItUp(boolean isChain) {
        GraphHandle<String> trip = isChain
                ? akkord.submit(withFullHotel(slow("car", 9_000).withKey("car"))
                        .map(Object::toString)
                        .recover(IOException.class, failure -> step("release")))
                : workflow(() -> releasingAfter(
                        () -> inside(withFullHotel(slow("car", 9_000).withKey("car")))));
        pass(60);
        assertThat(messageOf(trip)).contains("the effect car", "--abandon-effect");

        resolve(trip, Resolution.ABANDON_EFFECT);

        assertThat(trip.await()).startsWith("release");
        assertThat(LEDGER).containsExactly("release");
        assertThat(stateOf(trip)).isEqualTo(State.COMPLETED);
        assertThatThrownBy(() -> resolve(trip, Resolution.ABANDON_EFFECT)).hasMessageContaining("nothing to abandon");
    }

    static Object unencodable() throws IOException {
        String receipt = LedgerSteps.act("charge");
        return isDeployed ? receipt : Thread.currentThread();
    }

    private static String paying() {
        return releasingAfter(() -> inside(Task.call(HandlersTest::unencodable).effect()));
    }

    @Test
    void aNamedWorkflowWaitsForMendedCodeIfTheResultOfAnEffectCannotBeEncoded() {
        GraphHandle<String> order = workflow(() -> {
            inside(after(30));
            return paying();
        });
        restart(false);
        assertThat(messageOf(order)).contains("the effect has happened");

        deploy();

        assertThat(order.await()).isEqualTo("booked charge");
        assertThat(TOKENS).containsOnly(TOKENS.get(0));
    }

    @Test
    void whereNoCodeCanBeMendedTheGraphEndsWithoutItsHandler() {
        try (Session inline = Akkord.inline()) {
            assertThatThrownBy(
                            () -> inline.compute(Task.call(HandlersTest::paying).impure()))
                    .hasMessageContaining("the effect has happened");
        }
        assertThat(LEDGER).containsExactly("charge");
    }

    @Test
    void theFailureOfASubmissionThatNobodyAwaitsFailsTheGraph() {
        BROKEN.add("mail");
        GraphHandle<Instant> order = workflow(() -> {
            Session.current().submit(step("mail"));
            return inside(after(5));
        });
        order.await();

        assertThat(stateOf(order)).isEqualTo(State.FAILED);
    }
}

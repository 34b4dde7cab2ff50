package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphHandle.Resolution;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release changes how a waiting workflow replays. */
class BrokenReplayTest extends OnVirtualCluster {

    private static final long DAY = 86_400;

    private static void library() {
        if (isDeployed) {
            throw new NoClassDefFoundError("a library");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"signal", "timer", "submission", "computation", "nested"})
    void aReplayThatThrowsBeforeItsWaitRunsNoFinallyBlockAndContinuesAfterARollback(String kind) {
        GraphHandle<String> order = workflow(() -> {
            inside(step("reserve"));
            GraphHandle<String> submitted =
                    Session.current().submit(slow("check", kind.equals("submission") ? 1_000 : 0));
            boolean isPaid = false;
            try {
                library();
                switch (kind) {
                    case "signal" -> inside(signal("go"));
                    case "timer" -> inside(after(1_000));
                    case "submission" -> submitted.await();
                    case "computation" -> inside(Task.call(BrokenReplayTest::think, 1_000));
                    default -> inside(Task.call(() -> inside(signal("go"))));
                }
                isPaid = true;
                return "paid";
            } finally {
                if (!isPaid) {
                    inside(step("release"));
                }
            }
        });
        deploy();
        assertThat(messageOf(order)).contains("has diverged", "at which the workflow was waiting");

        rollBack();
        akkord.signal("workflow", "go", "");

        assertThat(order.await()).isEqualTo("paid");
        assertThat(LEDGER).doesNotContain("release");
    }

    static int think(int seconds) throws InterruptedException {
        TestSession.sleep(Duration.ofSeconds(seconds));
        return seconds;
    }

    @Test
    void aPureStepInTheFinallyBlockDoesNotClearTheWayForItsEffect() {
        GraphHandle<String> order = workflow(() -> {
            try {
                library();
                return inside(signal("go"));
            } finally {
                inside(step(inside(Task.call(String::strip, "notify"))));
            }
        });
        deploy();
        assertThat(messageOf(order)).contains("has diverged");
        assertThat(LEDGER).isEmpty();

        rollBack();
        akkord.signal("workflow", "go", "done");

        assertThat(order.await()).isEqualTo("done");
    }

    @Test
    void aStepThatIsInsertedBeforeTheWaitRunsWithTheConsentOfAnOperator() {
        GraphHandle<String> order = workflow(() -> {
            if (isDeployed) {
                inside(step("remind"));
            }
            return inside(signal("go"));
        });
        deploy();
        resolve(order, Resolution.ABANDON_CALL);
        akkord.signal("workflow", "go", "done");

        assertThat(order.await()).isEqualTo("done");
        assertThat(LEDGER).containsExactly("remind");
    }

    @Test
    void aChangedDelayKeepsItsRecordedLength() {
        Instant start = akkord.now();
        GraphHandle<Instant> trial = workflow(() -> {
            inside(step("begin"));
            return inside(after(isDeployed ? DAY : 30 * DAY));
        });
        deploy();

        assertThat(Duration.between(start, trial.await()).toDays()).isEqualTo(30);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedTimerIsADivergenceAndTheNextOneKeepsItsTime(boolean hasStepBetween) {
        Instant start = akkord.now();
        GraphHandle<Instant> trial = workflow(() -> {
            if (!isDeployed) {
                inside(after(1));
            }
            if (hasStepBetween) {
                inside(step("welcome"));
            }
            Instant end = inside(after(30 * DAY));
            inside(step("charge"));
            return end;
        });
        pass(5);
        deploy();
        assertThat(messageOf(trial)).contains("has diverged", "fewer timers");
        assertThatThrownBy(() -> resolve(trial, Resolution.ABANDON_CALL)).hasMessageContaining("cannot be abandoned");

        resolve(trial, Resolution.SAME_CALL);
        deploy();

        assertThat(LEDGER).doesNotContain("charge");
        assertThat(Duration.between(start, trial.await()).toDays()).isEqualTo(30);
    }

    @Test
    void anInsertedTimerDoesNotDoubleTheWait() {
        Instant start = akkord.now();
        GraphHandle<Instant> trial = workflow(() -> {
            inside(step("begin"));
            if (isDeployed) {
                inside(after(1));
            }
            return inside(after(DAY));
        });
        deploy();
        pass(DAY);
        assertThat(messageOf(trial)).contains("has diverged", "inserted or changed timer");

        resolve(trial, Resolution.SAME_CALL);

        assertThat(Duration.between(start, trial.await()).toDays()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"more clock readings", "fewer clock readings", "more random values"})
    void aChangedNumberOfRecordedValuesIsADivergence(String change) {
        GraphHandle<Instant> order = workflow(() -> {
            if (isDeployed == change.startsWith("more")) {
                Object drawn = change.contains("clock")
                        ? Session.current().now()
                        : Session.current().randomUUID();
                assertThat(drawn).isNotNull();
            }
            Instant start = Session.current().now();
            inside(step("begin"));
            return inside(Task.at(start.plusSeconds(DAY)));
        });
        deploy();

        assertThat(messageOf(order)).contains("has diverged", change);
    }
}

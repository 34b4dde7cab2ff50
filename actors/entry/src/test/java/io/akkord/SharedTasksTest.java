package io.akkord;

import static io.akkord.LedgerSteps.BROKEN;
import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.TOKENS;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A workflow method uses one task object in several calls. */
class SharedTasksTest extends OnVirtualCluster {

    @Test
    void anEffectThatHasLostARaceIsAwaitedAndNotRepeated() {
        GraphHandle<String> order = workflow(() -> {
            Task<String> payment = slow("charge", 20);
            if (inside(Task.<Object>first(payment, after(5))) instanceof Instant) {
                inside(step("apology"));
            }
            return inside(payment);
        });

        assertThat(order.await()).isEqualTo("charge");
        assertThat(LEDGER).containsExactly("apology", "charge");
    }

    @Test
    void anEffectThatIsTheInputOfSeveralCallsRunsOnceAlsoIfADeployChangesHowTheyAreFused() {
        GraphHandle<String> order = workflow(() -> {
            Task<String> text = Task.call(String::strip, "CHARGE");
            Task<String> payment = (isDeployed ? text.checkpointed() : text)
                    .map(String::toLowerCase)
                    .map(LedgerSteps::act)
                    .effect()
                    .withKey("payment");
            String invoice = inside(payment.map(receipt -> "invoice for " + receipt));
            inside(signal("go"));
            return invoice + ", " + inside(payment.map(receipt -> "label for " + receipt));
        });
        deploy();
        akkord.signal("workflow", "go", "");

        assertThat(order.await()).isEqualTo("invoice for charge, label for charge");
        assertThat(LEDGER).containsExactly("charge");
    }

    @Test
    void anEffectThatIsSubmittedTwiceAndThenComputedRunsOnce() {
        workflow(() -> {
                    Task<String> payment = slow("charge", 2);
                    Session.current().submit(payment);
                    Session.current().submit(payment).await();
                    return inside(payment);
                })
                .await();

        assertThat(LEDGER).containsExactly("charge");
    }

    @Test
    void onlyARepeatedDirectComputationRunsAnEffectAgain() {
        workflow(() -> {
                    Task<String> ping = step("ping");
                    inside(ping);
                    inside(ping);
                    return inside(ping.map(String::length));
                })
                .await();

        assertThat(LEDGER).containsExactly("ping", "ping");
    }

    @Test
    void aChainAndANestedWorkflowThatHaveHadEffectsAreNotRepeated() {
        workflow(() -> {
                    Task<String> chain = Task.literal("chain").flatMap(LedgerSteps::step);
                    Task<String> nested =
                            Task.call(() -> inside(step("nested"))).impure();
                    inside(Task.gather(List.of(chain, nested)));
                    return inside(Task.combine(String::concat, chain, nested));
                })
                .await();

        assertThat(LEDGER).containsExactlyInAnyOrder("chain", "nested");
    }

    @Test
    void aReadAndAWaitForASignalAreNewInEachCall() {
        GraphHandle<String> polling = workflow(() -> {
            Task<Integer> size = Task.call(() -> LEDGER.size()).impure();
            Task<String> next = signal("next");
            String first = inside(Task.combine((text, n) -> text + n, next, size));
            inside(step("write"));
            return first + inside(Task.combine((text, n) -> text + n, next, size));
        });
        akkord.signal("workflow", "next", "a");
        akkord.signal("workflow", "next", "b");

        assertThat(polling.await()).isEqualTo("a0b1");
    }

    @Test
    void aDeadlineThatIsRacedInALoopDoesNotBeginAgain() {
        GraphHandle<Long> auction = workflow(() -> {
            Instant start = Session.current().now();
            Task<Instant> closing = after(200);
            Object news = "";
            while (!(news instanceof Instant)) {
                news = inside(Task.<Object>first(closing, signal("bid")));
            }
            return Duration.between(start, (Instant) news).toSeconds();
        });
        for (int bid = 0; bid < 3; bid++) {
            restart(false);
            akkord.signal("workflow", "bid", "");
        }

        assertThat(auction.await()).isEqualTo(200);
    }

    @Test
    void aTimerThatHasFiredBeginsAgain() {
        GraphHandle<Long> heartbeat = workflow(() -> {
            Task<Instant> beat = after(10);
            Instant first = (Instant) inside(Task.<Object>first(beat, signal("stop")));
            return Duration.between(first, (Instant) inside(Task.<Object>first(beat, signal("stop"))))
                    .toSeconds();
        });

        assertThat(heartbeat.await()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void aSharedEffectGivesItsFailureToEveryCallThatReadsIt(int seconds) {
        BROKEN.add("charge");
        GraphHandle<String> order = workflow(() -> {
            Task<String> payment = slow("charge", seconds);
            Session.current().submit(payment);
            inside(after(5));
            try {
                return inside(payment.map(String::strip));
            } catch (TaskFailedException failure) {
                return failure.getCause().getClass().getSimpleName();
            }
        });

        assertThat(order.await()).isEqualTo("FileNotFoundException");
        assertThat(TOKENS).hasSize(1);
        assertThat(stateOf(order)).isEqualTo(State.COMPLETED);
    }

    @Test
    void anEffectThatLostARaceBetweenItsTriesContinuesWithItsToken() {
        BROKEN.add("charge");
        GraphHandle<String> order = workflow(() -> {
            Task<String> payment =
                    step("charge").withRetry(new RetryPolicy(3, Duration.ofSeconds(20), 1, Duration.ofSeconds(20)));
            inside(Task.<Object>first(payment, after(5)));
            BROKEN.clear();
            return inside(payment);
        });

        assertThat(order.await()).isEqualTo("charge");
        assertThat(TOKENS).hasSize(2).containsOnly(TOKENS.get(0));
    }

    @Test
    void aNestedWorkflowThatHasCleanedUpAfterARaceIsRefused() {
        GraphHandle<String> order = workflow(() -> {
            Task<String> nested = Task.call(() -> inside(step("reserve")) + inside(signal("never")))
                    .impure();
            inside(Task.<Object>first(nested, after(5)));
            return inside(nested);
        });

        assertThatThrownBy(order::await).hasMessageContaining("submit it before you race it");
        assertThat(LEDGER).containsExactly("reserve");
    }
}

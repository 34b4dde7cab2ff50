package io.akkord;

import static io.akkord.LedgerSteps.BROKEN;
import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.TOKENS;
import static io.akkord.LedgerSteps.signal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.Operation0;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.Workflow;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ResetTest extends OnVirtualCluster {

    @Step("reserve")
    static String reserve() throws IOException {
        return LedgerSteps.act("reserve");
    }

    @Step("charge")
    static String charge() throws IOException {
        return LedgerSteps.act("charge");
    }

    @Workflow("reset-alerting")
    static String alerting() {
        inside(Task.call(ResetTest::reserve));
        UUID reference = Session.current().randomUUID();
        try {
            return inside(Task.call(ResetTest::charge)) + " " + reference;
        } catch (TaskFailedException declined) {
            inside(LedgerSteps.step("alert " + reference));
            throw declined;
        }
    }

    private GraphHandle<String> start(Operation0<String> method) {
        GraphHandle<String> graph = workflow(method);
        pass(60);
        return graph;
    }

    private static void reset(GraphHandle<?> graph, String step) {
        Results.await(graph.reset(step, "ada"));
    }

    @Test
    void aWorkflowThatHasAnsweredAFailureWithAnAlertRunsAgainFromTheFailedStep() {
        BROKEN.add("charge");
        GraphHandle<String> order = start(ResetTest::alerting);
        String reference = LEDGER.get(1).substring("alert ".length());
        assertThat(Results.await(order.previewReset("charge")))
                .containsExactly("charge (attempted)", "LedgerSteps.act (completed)");
        assertThat(stateOf(order)).isEqualTo(State.FAILED);

        reset(order, "charge");
        restart(false);
        assertThat(stateOf(order)).isEqualTo(State.FAILED);
        BROKEN.clear();
        reset(order, "charge");

        assertThat(order.await()).isEqualTo("charge " + reference);
        assertThat(stateOf(order)).isEqualTo(State.COMPLETED);
        assertThat(LEDGER).containsExactly("reserve", "alert " + reference, "alert " + reference, "charge");
        assertThat(TOKENS).doesNotHaveDuplicates();
    }

    @Workflow("reset-approving")
    static String approving() {
        inside(Task.call(ResetTest::reserve));
        inside(Task.call(ResetTest::charge));
        String first = inside(signal("first"));
        inside(Task.call(ResetTest::charge));
        return first + " " + inside(signal("second"));
    }

    @Test
    void aSleepingWorkflowGetsItsSignalsAgainAfterAReset() {
        GraphHandle<String> order = start(ResetTest::approving);
        akkord.signal("workflow", "first", "yes");
        pass(60);

        assertThatThrownBy(() -> reset(order, "charge")).hasMessageContaining("charge#1 to charge#2");
        assertThatThrownBy(() -> reset(order, "ship")).hasMessageContaining("[reserve, charge, first, second]");
        reset(order, "charge#1");
        pass(60);
        assertThat(LEDGER).containsExactly("reserve", "charge", "charge", "charge", "charge");
        restart(false);
        akkord.signal("workflow", "second", "too");

        assertThat(order.await()).isEqualTo("yes too");
        assertThat(LEDGER).hasSize(5);
        assertThatThrownBy(() -> reset(order, "reserve")).hasMessageContaining("has completed");
    }

    @Workflow("reset-saga")
    static String saga() {
        return Saga.run(saga -> {
            saga.step(Task.call(ResetTest::reserve), token -> LedgerSteps.step("release"));
            return inside(Task.call(ResetTest::charge));
        });
    }

    @Test
    void aResetNeverReliesOnAStepThatWasUndone() {
        BROKEN.add("charge");
        GraphHandle<String> order = start(ResetTest::saga);
        BROKEN.clear();

        assertThatThrownBy(() -> reset(order, "charge"))
                .hasMessageContaining("a saga has undone the earlier step reserve");
        reset(order, "reserve");

        assertThat(order.await()).isEqualTo("charge");
        assertThat(LEDGER).containsExactly("reserve", "release", "reserve", "charge");
    }

    @Test
    void aResetIsRefusedWhileALaterEffectRuns() {
        GraphHandle<String> order = start(() -> inside(Task.call(ResetTest::reserve)) + inside(slow("ship", 600)));

        assertThatThrownBy(() -> reset(order, "reserve")).hasMessageContaining("may still be running");

        order.await();
        assertThat(LEDGER).containsExactly("reserve", "ship");
    }

    @Test
    void aStepThatWaitsForItsNextAttemptAndANestedWorkflowNeverResumeAfterAReset() {
        BROKEN.add("charge");
        GraphHandle<String> order = start(() -> {
            inside(Task.call(ResetTest::reserve));
            Session.current()
                    .submit(Task.call(() -> inside(after(1_000)) + inside(LedgerSteps.step("mail")))
                            .impure());
            return inside(Task.call(ResetTest::charge)
                    .withRetry(new RetryPolicy(3, Duration.ofSeconds(500), 1, Duration.ofSeconds(500))));
        });
        BROKEN.clear();

        reset(order, "reserve");
        pass(10_000);

        assertThat(stateOf(order)).isEqualTo(State.COMPLETED);
        assertThat(LEDGER).containsExactly("reserve", "reserve", "charge", "mail");
    }

    @Test
    void aResetContinuesAWorkflowWhoseReplayHasDiverged() {
        GraphHandle<String> order = start(() -> {
            inside(Task.call(ResetTest::reserve));
            inside(isDeployed ? LedgerSteps.step("invoice") : Task.call(ResetTest::charge));
            return inside(signal("go"));
        });
        deploy();
        assertThat(messageOf(order)).contains("diverged");

        reset(order, "charge");
        akkord.signal("workflow", "go", "done");

        assertThat(order.await()).isEqualTo("done");
        assertThat(LEDGER).containsExactly("reserve", "charge", "invoice");
    }
}

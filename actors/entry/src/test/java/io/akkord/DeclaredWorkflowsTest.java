package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeclaredWorkflowsTest extends OnVirtualCluster {

    private static final AtomicInteger REPLAYS = new AtomicInteger();
    private static final AtomicInteger LOADED = new AtomicInteger();

    record Item(String name, int count) {}

    @BeforeEach
    void forgetReplays() {
        REPLAYS.set(0);
        LOADED.set(0);
    }

    @Step("note")
    static void note(@Nullable String text) throws IOException {
        LedgerSteps.act(String.valueOf(text));
    }

    private static void approval() {
        inside(Task.awaiting("approved", Boolean.class));
    }

    @Workflow("test-order")
    static String order(@Nullable String coupon) {
        REPLAYS.incrementAndGet();
        LOADED.incrementAndGet();
        try {
            inside(Task.run(DeclaredWorkflowsTest::note, coupon));
            approval();
            inside(after(3_600));
            inside(Task.run(DeclaredWorkflowsTest::note, "ship"));
            return "shipped";
        } finally {
            LOADED.decrementAndGet();
        }
    }

    private GraphHandle<String> order(String name, @Nullable String coupon) {
        GraphHandle<String> order = akkord.submit(name, Task.call(DeclaredWorkflowsTest::order, coupon));
        pass(60);
        return order;
    }

    @Test
    void aStepMayReturnNothingAndTakeNull() {
        GraphHandle<String> order = order("order", null);
        akkord.signal("order", "approved", true);

        assertThat(order.await()).isEqualTo("shipped");
        assertThat(LEDGER).containsExactly("null", "ship");
    }

    @Test
    void aSleepingWorkflowIsUnloadedAndIsReplayedOnlyWhenItHasSomethingToDo() {
        GraphHandle<String> order = order("order", "coupon");
        assertThat(LOADED).hasValue(0);
        assertThat(messageOf(order)).contains("approved");

        restart(false);
        restart(false);
        assertThat(REPLAYS).hasValue(1);

        akkord.signal("order", "approved", true);
        assertThat(order.await()).isEqualTo("shipped");
        assertThat(REPLAYS).hasValue(3);
        assertThat(LEDGER).containsExactly("coupon", "ship");
    }

    @Test
    void aSleepingWorkflowKeepsThePermitOfItsLimit() {
        for (String name : List.of("first", "second")) {
            akkord.submit(name, Task.call(DeclaredWorkflowsTest::order, name).withLimit("orders", 1));
            pass(20);
        }

        assertThat(LEDGER).containsExactly("first");
    }

    @Workflow("test-guarded")
    static void guarded() {
        try {
            approval();
        } finally {
            inside(Task.run(DeclaredWorkflowsTest::note, "clean up"));
        }
    }

    @Test
    void aSleepingWorkflowWithoutEffectsCleansUpOnceWhenItIsCancelled() {
        GraphHandle<Void> workflow = akkord.submit("guarded", Task.run(DeclaredWorkflowsTest::guarded));
        pass(60);
        restart(false);
        assertThat(LEDGER).isEmpty();

        workflow.cancel("not needed");
        pass(60);

        assertThat(stateOf(workflow)).isEqualTo(GraphStatus.State.CANCELLED);
        assertThat(LEDGER).containsExactly("clean up");
    }

    @Workflow("test-broken")
    static String brokenBehindItsWait() {
        return Saga.run(saga -> {
            saga.step(
                    Task.run(DeclaredWorkflowsTest::note, "reserve"), Task.run(DeclaredWorkflowsTest::note, "release"));
            approval();
            if (isDeployed) {
                throw new NoClassDefFoundError("example/Prices");
            }
            return "shipped";
        });
    }

    @Test
    void aWorkflowThatWakesUnderAReleaseWithAMissingClassUndoesNothingAndWaits() {
        GraphHandle<String> order = akkord.submit("order", Task.call(DeclaredWorkflowsTest::brokenBehindItsWait));
        deploy();
        akkord.signal("order", "approved", true);
        pass(60);
        assertThat(messageOf(order)).contains("example/Prices");

        rollBack();

        assertThat(order.await()).isEqualTo("shipped");
        assertThat(LEDGER).containsExactly("reserve");
    }

    @Workflow("test-parent")
    static String parent() {
        GraphHandle<String> child = Session.current().submit(Task.call(DeclaredWorkflowsTest::order, "child"));
        inside(after(100));
        return "child " + child.await();
    }

    @Test
    void aWorkflowSleepsWhileItWaitsForASubmittedChild() {
        GraphHandle<String> parent = akkord.submit("parent", Task.call(DeclaredWorkflowsTest::parent));
        pass(600);
        restart(false);
        akkord.signal("parent", "approved", true);

        assertThat(parent.await()).isEqualTo("child shipped");
        assertThat(LEDGER).containsExactly("child", "ship");
    }

    @Workflow("test-patched")
    static String patched() {
        if (isDeployed && Session.current().patched("check")) {
            inside(Task.run(DeclaredWorkflowsTest::note, "check"));
        }
        inside(Task.run(DeclaredWorkflowsTest::note, "charge"));
        approval();
        return isDeployed ? "patched " + Session.current().patched("check") : "old";
    }

    @Test
    void aPatchAppliesOnlyToWorkflowsThatHaveNotPassedIt() {
        GraphHandle<String> old = akkord.submit("old", Task.call(DeclaredWorkflowsTest::patched));
        pass(60);
        deploy();
        GraphHandle<String> fresh = akkord.submit("new", Task.call(DeclaredWorkflowsTest::patched));
        pass(60);
        deploy();
        akkord.signal("old", "approved", true);
        akkord.signal("new", "approved", true);

        assertThat(old.await()).isEqualTo("patched false");
        assertThat(fresh.await()).isEqualTo("patched true");
        assertThat(LEDGER).containsExactly("charge", "check", "charge");
    }

    @Workflow("test-unpatched")
    static String unpatched() {
        if (isDeployed) {
            inside(Task.run(DeclaredWorkflowsTest::note, "check"));
        }
        inside(Task.run(DeclaredWorkflowsTest::note, "charge"));
        approval();
        return "done";
    }

    @Test
    void aStepThatIsInsertedWithoutAPatchMarkStopsTheWorkflowBeforeItRuns() {
        GraphHandle<String> order = akkord.submit("order", Task.call(DeclaredWorkflowsTest::unpatched));
        pass(60);
        deploy();
        akkord.signal("order", "approved", true);
        pass(60);
        assertThat(messageOf(order)).contains("diverged");

        rollBack();

        assertThat(order.await()).isEqualTo("done");
        assertThat(LEDGER).containsExactly("charge");
    }

    @Workflow("test-typed")
    static String typed(List<Item> items, LocalDate day, long cents, String text) {
        return items.get(0).name() + " " + day.getDayOfWeek() + " " + cents + " " + text;
    }

    @Test
    void aWorkflowStartsByItsNameAndReadsTextsAsJson() {
        assertThat(akkord.compute(
                        Task.workflow("test-typed", "[{\"name\":\"tea\",\"count\":2}]", "2027-01-01", "7", "8")))
                .isEqualTo("tea FRIDAY 7 8");
        assertThat(akkord.compute(
                        Task.workflow("test-typed", List.of(new Item("tea", 2)), LocalDate.of(2027, 1, 1), 7L, null)))
                .isEqualTo("tea FRIDAY 7 null");
    }

    @Test
    void aStartByNameIsRefusedByItsCause() {
        assertThatThrownBy(() -> akkord.compute(Task.workflow("test-typo")))
                .hasMessageContaining("declares the workflow \"test-typo\"");
        assertThatThrownBy(() -> akkord.compute(Task.workflow("test-typed", "[]")))
                .hasMessageContaining("is called with 1 arguments");
        assertThatThrownBy(() -> akkord.compute(Task.workflow("test-typed", "[]", "2027-01-01", "7.5", "")))
                .hasMessageContaining("argument 3 of the workflow \"test-typed\" is not a long");
    }

    @Test
    void aRepeatedStartUnderOneNameJoinsTheWorkflow() {
        order("order", "coupon");
        GraphHandle<String> again = order("order", "coupon");
        akkord.signal("order", "approved", true);

        assertThat(again.await()).isEqualTo("shipped");
        assertThat(LEDGER).containsExactly("coupon", "ship");
    }
}

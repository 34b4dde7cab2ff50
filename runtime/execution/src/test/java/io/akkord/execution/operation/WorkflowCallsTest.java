package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Cancellation;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.SharedQueue;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.execution.inline.InlineSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WorkflowCallsTest {

    interface Payments {
        String pay(String item);
    }

    interface Mailer {
        String send(String text);
    }

    interface Handler<T> {
        String handle(T item);
    }

    abstract static class Courier {
        String send(String item) {
            return "sent " + item;
        }
    }

    static final class Cards implements Payments {
        @Override
        @Step("calls-card")
        public String pay(String item) {
            return charge(item);
        }
    }

    static final class Express extends Courier {
        @Override
        String send(String item) {
            return charge(item);
        }
    }

    static final class Economy extends Courier {
        @Override
        String send(String item) {
            return super.send(item);
        }
    }

    /** Nothing creates it, as with a bean. */
    static final class Orders implements Handler<String> {
        @Override
        public String handle(String item) {
            return charge(item);
        }
    }

    interface Checkout {
        @Workflow("calls-checkout")
        String run();
    }

    record Till() implements Checkout {
        @Override
        public String run() {
            return charge("tea");
        }
    }

    static final class Menu {
        Menu(boolean isOnTrial) {
            if (isOnTrial) {
                charge("sample");
            }
        }

        String dish() {
            return "pie";
        }
    }

    private static final Menu MENU = new Menu(false);
    private static final List<String> CHARGED = new CopyOnWriteArrayList<>();
    private static final Payments PAYMENTS = new Cards();
    private static final UnaryOperator<String> FUNCTION = WorkflowCallsTest::charge;
    private static final Operation1<String, String> OPERATION = WorkflowCallsTest::charge;
    private static final List<Mailer> MAILERS = List.of(WorkflowCallsTest::charge);
    private static Courier courier;
    private static Handler<String> handler;

    private final Session session = new InlineSession(WorkflowCallsTest.class.getClassLoader());

    @AfterEach
    void close() {
        session.close();
        CHARGED.clear();
    }

    @Step("calls-charge")
    static String charge(String item) {
        CHARGED.add(item);
        return "charged " + item;
    }

    @Workflow("calls-direct")
    static String direct() {
        return Session.current().compute(Task.call(WorkflowCallsTest::charge, "cake")) + charge("tea");
    }

    @Workflow("calls-interface")
    static String behindInterface() {
        return PAYMENTS.pay("tea");
    }

    @Workflow("calls-reference")
    static String behindReference() {
        return MAILERS.getFirst().send("tea");
    }

    @Workflow("calls-override")
    static String behindOverride() {
        return courier.send("tea");
    }

    @Workflow("calls-bridge")
    static String behindBridge() {
        return handler.handle("tea");
    }

    @Workflow("calls-field")
    static String behindField() {
        return FUNCTION.apply("tea");
    }

    @Workflow("calls-anonymous")
    static String inAnonymousClass() {
        return Optional.<String>empty().orElseGet(new Supplier<>() {
            @Override
            public String get() {
                return charge("tea");
            }
        });
    }

    @Workflow("calls-saga")
    static String inSaga() {
        return Saga.run(_ -> Cancellation.shield(() -> charge("tea")));
    }

    @Workflow("calls-nested")
    static String inOtherWorkflow() {
        return direct();
    }

    static Stream<Named<Task<String>>> workflowsThatCallAStep() {
        return Stream.of(
                Named.of("directly", Task.call(WorkflowCallsTest::direct)),
                Named.of("as an effect", Task.call(WorkflowCallsTest::direct).effect()),
                Named.of("behind an interface", Task.call(WorkflowCallsTest::behindInterface)),
                Named.of("behind an overriding method", Task.call(WorkflowCallsTest::behindOverride)),
                Named.of("behind a generic interface", Task.call(WorkflowCallsTest::behindBridge)),
                Named.of(
                        "behind a reference that implements an interface",
                        Task.call(WorkflowCallsTest::behindReference)),
                Named.of("behind a field", Task.call(WorkflowCallsTest::behindField)),
                Named.of("in an anonymous class", Task.call(WorkflowCallsTest::inAnonymousClass)),
                Named.of("in a saga", Task.call(WorkflowCallsTest::inSaga)),
                Named.of("in another workflow method", Task.call(WorkflowCallsTest::inOtherWorkflow)),
                Named.of("in the implementation of the workflow", Task.call(Checkout::run, new Till())));
    }

    @ParameterizedTest
    @MethodSource("workflowsThatCallAStep")
    void aWorkflowThatCallsAStepAsAnOrdinaryMethodIsRefusedBeforeAnythingRuns(Task<String> workflow) {
        assertThatThrownBy(() -> session.compute(workflow))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("calls the step \"calls-", "Session.current().compute(Task.call(");
        assertThat(CHARGED).isEmpty();
    }

    @Test
    void aWorkflowThatIsStartedByItsNameIsRefusedToo() {
        assertThatThrownBy(() -> session.compute(Task.workflow("calls-direct")))
                .hasMessageContaining("Task.call(WorkflowCallsTest::charge, ...)");
        assertThat(CHARGED).isEmpty();
    }

    @Test
    void aPureTaskMayNotReachAStepThroughAnInterface() {
        Task<String> task = Task.call(() -> PAYMENTS.pay("tea"));

        assertThatThrownBy(() -> session.compute(task))
                .hasMessageContainingAll(
                        "calls the step \"calls-card\"", "The call names " + Payments.class.getName() + ".pay");
        assertThat(session.compute(task.effect())).isEqualTo("charged tea");
    }

    @Step("calls-enqueue")
    static String enqueue(String item) {
        Session.current().coordination().queue("parcels", String.class).put(item);
        return charge(item);
    }

    @Workflow("calls-recorded")
    static List<String> recorded() {
        Session own = Session.current();
        return List.of(
                own.compute(Task.call(OPERATION, "cake")),
                own.compute(Task.call(WorkflowCallsTest::enqueue, "tea")),
                new Economy().send(MENU.dish()));
    }

    @Test
    void aStepMayCallAnotherStepAndUseSharedObjects() {
        assertThat(session.compute(Task.call(WorkflowCallsTest::recorded)))
                .containsExactly("charged cake", "charged tea", "sent pie");
        assertThat(parcels().poll(Duration.ZERO)).contains("tea");
    }

    @Workflow("calls-queue")
    static String usingQueue() {
        String receipt = Session.current().compute(Task.call(WorkflowCallsTest::charge, "tea"));
        Session.current().coordination().queue("parcels", String.class).put(receipt);
        return receipt;
    }

    @Test
    void aWorkflowThatUsesASharedObjectIsRefusedBeforeAnythingRuns() {
        assertThatThrownBy(() -> session.compute(Task.call(WorkflowCallsTest::usingQueue)))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("calls-queue", "Coordination.queue", "Use them in a @Step");
        assertThat(CHARGED).isEmpty();
    }

    private static Operation0<?> hidden;

    @Workflow("calls-hidden")
    static Object usingHiddenQueue() throws Exception {
        try {
            return hidden.apply();
        } catch (RuntimeException _) {
            return "caught";
        }
    }

    @Test
    void aUseOfASharedObjectThatTheSearchMissesChangesNothing() {
        hidden = () -> {
            parcels().put("tea");
            return "sent";
        };

        assertThatThrownBy(() -> session.compute(Task.call(WorkflowCallsTest::usingHiddenQueue)))
                .hasMessageContaining("Use them in a @Step");
        assertThat(parcels().size()).isZero();
    }

    private SharedQueue<String> parcels() {
        return session.coordination().queue("parcels", String.class);
    }
}

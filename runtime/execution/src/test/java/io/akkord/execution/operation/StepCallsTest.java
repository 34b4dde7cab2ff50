package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Portable;
import io.akkord.api.Procedure0;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StepCallsTest {

    interface Bank {
        @Step("direct-transfer")
        String transfer(String item);
    }

    record Branch() implements Bank {
        @Override
        public String transfer(String item) {
            return "charged " + item;
        }
    }

    record Charging() implements Operation1<String, String> {
        @Override
        public String apply(String item) {
            return charge(item);
        }
    }

    static class Checkout {
        static String pay(String item, int depth) {
            return depth > 0 ? pay(item, depth - 1) : charge(item);
        }

        String sell(String item) {
            return pay(item, 0);
        }
    }

    static final class Kiosk extends Checkout {}

    record Receipt(String text) {
        Receipt {
            text = charge(text);
        }
    }

    enum Payment implements Operation1<String, String> {
        CARD {
            @Override
            public String apply(String item) {
                return charge(item);
            }
        }
    }

    interface Chargeable extends Operation1<String, String> {
        @Override
        default String apply(String item) {
            return charge(item);
        }
    }

    record Subscription() implements Chargeable {}

    interface Deferred extends Supplier<String>, Serializable {}

    private final Session session = new InlineSession(StepCallsTest.class.getClassLoader());

    @AfterEach
    void close() {
        session.close();
    }

    @Step("direct-charge")
    static String charge(String item) {
        return "charged " + item;
    }

    static String charge(int cents) {
        return cents + " cents";
    }

    @Step("direct-charge-all")
    static String chargeAll(String... items) {
        return "charged " + String.join(" and ", items);
    }

    static String chargeInPassing(String item) {
        return charge(item);
    }

    static <T> T retry(Operation0<T> action) throws Exception {
        try {
            return action.apply();
        } catch (IllegalStateException _) {
            return action.apply();
        }
    }

    static String stripped(Operation0<String> action) throws Exception {
        return retry(() -> retry(action::apply).strip());
    }

    record Job() implements Operation0<String> {
        static Task<String> apply(Operation0<String> action) {
            return Task.call(action).effect();
        }

        @Override
        public String apply() {
            return "idle";
        }
    }

    static String retryEither(long attempts, Object first, Operation0<String> second) throws Exception {
        Operation0<?> chosen = attempts > 1 ? (Operation0<?>) first : second;
        Callable<?> deferred = () -> retry(chosen);
        return (String) deferred.call();
    }

    static String chargeWithoutResult() throws Exception {
        Procedure0 charging = () -> charge("tea");
        charging.run();
        return "charged tea";
    }

    static Stream<Named<Task<String>>> tasksThatCallAStep() {
        return Stream.of(
                Named.of("a lambda", Task.call(() -> charge("tea"))),
                Named.of("a lambda in map", Task.literal(" tea").map(item -> charge(item.strip()))),
                Named.of("a reference that javac adapts", Task.call(StepCallsTest::chargeAll, "tea")),
                Named.of("an ordinary method", Task.call(StepCallsTest::chargeInPassing, "tea")),
                Named.of("a helper", Task.call(() -> chargeInPassing("tea"))),
                Named.of("a recursive helper of another class", Task.call(() -> Checkout.pay("tea", 3))),
                Named.of("an inherited helper", Task.call(() -> new Kiosk().sell("tea"))),
                Named.of("a constructor", Task.call(() -> new Receipt("tea").text())),
                Named.of(
                        "a nested lambda",
                        Task.call(() -> Optional.of(" tea")
                                .map(it -> charge(it.strip()))
                                .orElseThrow())),
                Named.of(
                        "a nested reference",
                        Task.call(() ->
                                Optional.of("tea").map(StepCallsTest::charge).orElseThrow())),
                Named.of("a serializable lambda", Task.call(() -> ((Deferred) () -> charge("tea")).get())),
                Named.of("an operation that a helper applies", Task.call(() -> retry(() -> charge("tea")))),
                Named.of("nested operations", Task.call(() -> retry(() -> retry(() -> chargeInPassing("tea"))))),
                Named.of(
                        "an operation behind a cast, a branch and a capture",
                        Task.call(() -> retryEither(2, (Operation0<String>) () -> charge("tea"), () -> "nothing"))),
                Named.of("an operation that another one wraps", Task.call(() -> stripped(() -> charge("tea")))),
                Named.of("a procedure that runs in place", Task.call(StepCallsTest::chargeWithoutResult)),
                Named.of("the body of an enum constant", Task.call(Payment.CARD, "tea")),
                Named.of("a default method", Task.call(new Subscription(), "tea")),
                Named.of("a record", Task.call(new Charging(), "tea")),
                Named.of("an inherited annotation", Task.call(() -> new Branch().transfer("tea"))));
    }

    @ParameterizedTest
    @MethodSource("tasksThatCallAStep")
    void aTaskThatCallsAStepRunsOnlyAsAnEffect(Task<String> task) {
        assertThatThrownBy(() -> session.compute(task))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("calls the step \"direct-", "effect()");
        assertThat(session.compute(task.effect())).isEqualTo("charged tea");
    }

    @Test
    void theRefusalNamesTheHelperThatCallsTheStep() {
        assertThatThrownBy(() -> session.compute(Task.call(() -> new Kiosk().sell("tea"))))
                .hasMessageContaining("calls the step \"direct-charge\" in " + Checkout.class.getName() + ".pay,");
    }

    static Task<String> charging(String item) {
        return Task.call(StepCallsTest::charge, item);
    }

    @Test
    void aHelperMayBuildTheTaskOfAStep() {
        Task<String> task = Task.literal(" tea").flatMap(item -> charging(item.strip()));

        assertThat(session.compute(task)).isEqualTo("charged tea");
    }

    static Task<String> effectOf(Operation0<String> action) {
        return Task.call(action).effect();
    }

    static Task<String> prepareAndSubmit(long patience, Operation0<String> preparation, Operation0<String> action)
            throws Exception {
        return preparation.apply().length() < patience ? effectOf(action) : Task.literal("too long");
    }

    @Test
    void aFunctionThatAppliesOperationsMayAlsoBuildTheTaskOfAStep() {
        Task<String> tea = Task.literal(" tea");
        List<Task<String>> tasks = List.of(
                tea.flatMap(item -> retry(() -> charging(item.strip()))),
                tea.flatMap(item -> {
                    String stripped = retry(item::strip);
                    return effectOf(() -> charge(stripped));
                }),
                tea.flatMap(item -> Job.apply(() -> charge(item.strip()))),
                tea.flatMap(item -> prepareAndSubmit(10, item::strip, () -> charge("tea"))));

        assertThat(tasks).extracting(task -> session.compute(task)).containsOnly("charged tea");
    }

    static Stream<Named<Task<String>>> combinatorsThatCallAStep() {
        Task<String> tea = Task.call(String::strip, " tea");
        return Stream.of(
                Named.of("flatMap", tea.flatMap(item -> Task.literal(charge(item)))),
                Named.of("a helper in flatMap", tea.flatMap(item -> effectOf(retry(() -> charge(item))::strip))),
                Named.of(
                        "a helper beside a task",
                        tea.flatMap(item -> Task.call(String::strip, retry(() -> charge(item))))),
                Named.of("recover", tea.recover(Exception.class, _ -> Task.literal(charge("fee")))),
                Named.of("onCancel", tea.onCancel(() -> Task.literal(charge("fee")))),
                Named.of("reduce", Task.reduce(List.of(tea, tea), 2, (one, other) -> charge(one + other))));
    }

    @ParameterizedTest
    @MethodSource("combinatorsThatCallAStep")
    void theFunctionOfACombinatorMayNotCallAStepDirectly(Task<String> task) {
        assertThatThrownBy(() -> session.compute(task))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("calls the step \"direct-charge\"");
    }

    @Step("direct-join")
    static String join(String one, String other) {
        return one + other;
    }

    @Test
    void aStepMayNotBeTheFunctionOfACombinator() {
        Task<String> task = Task.reduce(List.of(Task.literal("a"), Task.literal("b")), 2, StepCallsTest::join);

        assertThatThrownBy(() -> session.compute(task))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("direct-join", "a task of its own");
    }

    @Test
    void aCombinatorMayReturnTheTaskOfAStep() {
        Task<String> task = Task.literal("tea").flatMap(item -> Task.call(Bank::transfer, new Branch(), item));

        assertThat(session.compute(task)).isEqualTo("charged tea");
    }

    @Test
    void anEffectDoesNotExcuseAPureTaskWithTheSameFunction() {
        Task<String> pure = Task.call(() -> charge("tea"));

        assertThatThrownBy(() -> session.compute(Task.reduce(List.of(pure.effect(), pure), 2, String::concat)))
                .isInstanceOf(OperationRefusedException.class);
    }

    static Stream<Named<Operation1<String, String>>> functionsThatReachAStep() {
        return Stream.of(
                Named.of("a step", StepCallsTest::charge),
                Named.of("a lambda", item -> chargeInPassing(item.strip())),
                Named.of("a record", new Charging()));
    }

    @ParameterizedTest
    @MethodSource("functionsThatReachAStep")
    void aFunctionInAValueMayReachAStepOnlyIfItIsImpure(Operation1<String, String> function) {
        Portable<Operation1<String, String>> pure = Portable.of(function);

        assertThatThrownBy(() -> session.compute(Task.call(Objects::nonNull, pure)))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("step \"direct-charge\"", "a collection or a stream");
        assertThat(session.compute(Task.call(Objects::nonNull, pure.impure()))).isTrue();
    }

    @Test
    void theMethodOfAnEntityMayCallAStep() {
        String answer =
                session.entity("cart", () -> new ArrayList<>(List.of("tea"))).call(cart -> charge(cart.getFirst()));

        assertThat(answer).isEqualTo("charged tea");
    }

    @Test
    void aPureTaskMayCallAnOverloadOfAStep() {
        assertThat(session.compute(Task.call(() -> charge(5)))).isEqualTo("5 cents");
    }

    @Test
    void aPureTaskMaySubmitAStep() {
        Operation1<String, String> submitting = item -> Session.current()
                .compute(Task.call((String it) -> charge(it), item).effect());

        assertThat(session.compute(Task.call(submitting, "tea"))).isEqualTo("charged tea");
    }
}

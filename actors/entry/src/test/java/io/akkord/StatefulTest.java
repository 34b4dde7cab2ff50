package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AsCompleted;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.OpenGraph;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Stateful;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StatefulTest extends InEverySession {

    static final class Account {
        private long cents;
        private Object note = "";

        void deposit(long more) {
            cents += more;
        }

        long withdraw(long less) {
            cents -= less;
            if (cents < 0) {
                throw new IllegalStateException("overdrawn", new ArithmeticException("by " + -cents));
            }
            return less;
        }

        long next() {
            return ++cents;
        }

        long balance() {
            return cents;
        }

        long nextIfRoom(String file) {
            cents++;
            if (Files.notExists(Path.of(file))) {
                throw new OutOfMemoryError("no room");
            }
            return cents;
        }

        void keepThread() {
            note = Thread.currentThread();
        }

        long addComputed() {
            cents += Session.current().compute(Task.call(Long::sum, 1L, 2L));
            return cents;
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void equalCallsRunOnceEachAndInOrder(Session session) {
        try (OpenGraph graph = session.open()) {
            Stateful<Account> account = graph.stateful("account", Account::new);
            List<TaskFuture<Long>> answers =
                    Stream.generate(() -> account.call(Account::next)).limit(30).toList();
            assertThat(answers.get(29).cancel()).isFalse();
            assertThat(AsCompleted.of(answers).iterator().next()).isIn(answers);
            assertThat(answers)
                    .extracting(answer -> answer.await())
                    .isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
            assertThat(account.call(Account::addComputed).await()).isEqualTo(33);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aCallThatGoesWrongChangesNothingAndTheObjectLivesOn(Session session) {
        try (OpenGraph graph = session.open()) {
            Stateful<Account> account = graph.stateful("account", Account::new);
            account.run(Account::deposit, 10L);
            assertThatThrownBy(account.call(Account::withdraw, 11L)::await)
                    .isInstanceOf(TaskFailedException.class)
                    .hasMessageContaining("Account.withdraw")
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasStackTraceContaining("Account.withdraw(")
                    .hasRootCauseMessage("by 1");
            assertThatThrownBy(account.run(Account::keepThread)::await).hasMessageContaining("note");
            assertThatThrownBy(() -> account.call(Account::equals, Thread.currentThread()))
                    .isInstanceOf(OperationRefusedException.class);
            assertThat(account.call(Account::balance).await()).isEqualTo(10);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void answersAreArgumentsAndOneThatFailedMakesNoCall(Session session) {
        try (OpenGraph graph = session.open()) {
            Stateful<Account> from = graph.stateful("from", Account::new);
            Stateful<Account> to = graph.stateful("to", Account::new);
            from.run(Account::deposit, Task.call(Long::sum, 4L, 6L));
            Task<Account> before = from.state();
            assertThatThrownBy(() -> to.run(
                            Account::deposit, from.call(Account::withdraw, 99L).task()))
                    .hasMessageContaining("overdrawn");
            to.run(Account::deposit, from.call(Account::withdraw, 3L).task());
            List<Task<Long>> balances = Stream.of(before, from.state(), to.state())
                    .map(state -> state.map(Account::balance))
                    .toList();
            assertThat(graph.submit(Task.gather(balances)).await()).containsExactly(10L, 7L, 3L);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void anotherGraphDoesNotMakeTheCallsAgain(Session session) {
        try (OpenGraph graph = session.open()) {
            Task<Long> answer =
                    graph.stateful("account", Account::new).call(Account::next).task();
            assertThatThrownBy(() -> session.compute(answer))
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContaining("account@1 belongs to a stateful object of another graph");
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void anObjectMovesOnFromAGraphThatHasEnded(Session session) {
        OpenGraph first = session.open(GraphOptions.DEFAULT.withId("first-" + UUID.randomUUID()));
        first.stateful("account", Account::new).run(Account::deposit, 5L).await();
        first.stateful("unused", Account::new);
        GraphHandle<?> old = session.attach(first.id());
        assertThatThrownBy(() -> Stateful.lastState(old, "account", Account.class))
                .hasMessageContaining("has not ended");
        Results.await(first.seal());
        assertThatThrownBy(() -> Stateful.lastState(old, "other", Account.class))
                .isInstanceOf(GraphNotFoundException.class);
        assertThat(Stateful.lastState(old, "unused", Account.class).balance()).isZero();
        try (OpenGraph second = session.open()) {
            Stateful<Account> account = second.statefulOf("account", Stateful.lastState(old, "account", Account.class));
            assertThat(account.call(Account::next).await()).isEqualTo(6);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aCallWithoutMemoryHoldsUpTheLaterOnesUntilItIsRetried(Session session, @TempDir Path directory)
            throws IOException {
        Path room = directory.resolve("room");
        try (OpenGraph graph = session.open()) {
            Stateful<Account> account = graph.stateful("account", Account::new);
            account.call(Account::nextIfRoom, room.toString());
            TaskFuture<Long> later = account.call(Account::next);
            assertThatThrownBy(later::await).hasMessageContaining("no room");
            Files.createFile(room);
            assertThat(later.retry().await()).isEqualTo(2);
        }
    }

    static final class Pages {
        private final List<List<String>> all = new ArrayList<>();
        private final List<String> last = new ArrayList<>();

        Pages begin() {
            all.add(last);
            return this;
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aChangeableObjectInTwoPlacesIsRefusedInsteadOfBecomingTwo(Session session) {
        try (OpenGraph graph = session.open()) {
            assertThatThrownBy(graph.stateful("a", Pages::new).run(Pages::begin)::await)
                    .hasMessageContaining("the same ArrayList");
            assertThatThrownBy(graph.submit(
                            graph.stateful("b", () -> new Pages().begin()).state())::await)
                    .hasMessageContaining("the same ArrayList");
        }
    }
}

package io.akkord;

import static io.akkord.LedgerSteps.signal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Entity;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Operation1;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Entities, and the values that tasks expose, inline and with a journal. */
class EntitiesTest extends OnOneSlot {

    public static final class Account {
        private long balance;

        public long book(long amount) {
            balance += amount;
            if (balance < 0) {
                throw new IllegalStateException("overdrawn");
            }
            return balance;
        }

        public long balance() {
            return balance;
        }
    }

    @Test
    void aCallThatThrowsOrIsRepeatedChangesNothing() {
        everywhere(session -> {
            Entity<Account> account = session.entity("ada", Account::new);
            assertThatThrownBy(() -> account.call(Account::book, -1L)).hasRootCauseMessage("overdrawn");
            assertThat(account.callOnce("salary", Account::book, 100L)).isEqualTo(100);
            assertThatThrownBy(() -> account.call(Account::book, -500L))
                    .isInstanceOf(TaskFailedException.class)
                    .hasRootCauseMessage("overdrawn");
            assertThat(account.call(Account::book, 5L)).isEqualTo(105);
            assertThat(account.callOnce("salary", Account::book, 100L)).isEqualTo(100);
            assertThat(session.entity("ada", Account::new).call(Account::balance))
                    .isEqualTo(105);
            session.delete(account.id());
            assertThat(account.call(Account::balance)).isZero();
        });
    }

    private static Operation1<Account, Long> booking(long amount) {
        return account -> account.book(amount);
    }

    @Test
    void aKnownKeyIsRefusedForAnotherCall() {
        everywhere(session -> {
            Entity<Account> account = session.entity("bob", Account::new);
            account.callOnce("argument", Account::book, 100L);
            account.callOnce("captured", booking(10));
            account.callOnce("constant", each -> each.book(1));
            List<ThrowingCallable> others = List.of(
                    () -> account.callOnce("argument", Account::book, 200L),
                    () -> account.callOnce("argument", Account::balance),
                    () -> account.callOnce("captured", booking(20)),
                    () -> account.callOnce("constant", each -> each.book(2)));
            assertThat(others)
                    .allSatisfy(other -> assertThatThrownBy(other)
                            .isInstanceOf(GraphRejectedException.class)
                            .hasMessageContaining("give each call its own key"));
            assertThat(account.callOnce("captured", booking(10))).isEqualTo(110);
            assertThat(account.<Object>callOnce("nothing", each -> null)).isNull();
            assertThat(account.call(Account::balance)).isEqualTo(111);
        });
    }

    @Test
    void callersAtTheSameTimeEachGetAnAnswerOfTheirOwn() {
        everywhere(session -> assertThat(IntStream.range(0, 40)
                        .parallel()
                        .mapToObj(n -> session.entity("tickets", Account::new).call(Account::book, 1L))
                        .sorted())
                .isEqualTo(LongStream.rangeClosed(1, 40).boxed().toList()));
    }

    public static long order() {
        Session own = Session.current();
        own.expose("state", "booking");
        long balance = own.entity("shop", Account::new).call(Account::book, 7L);
        own.expose("state", "booked");
        own.compute(signal("shipped"));
        if (TRIES.incrementAndGet() == 1) {
            throw new IllegalStateException("once");
        }
        own.expose("state", "shipped");
        return balance;
    }

    @Test
    void aReplayedWorkflowCallsAnEntityOnceAndShowsItsState() {
        everywhere(session -> {
            GraphHandle<Long> graph =
                    session.submit(Task.call(EntitiesTest::order).impure().withRetry(RetryPolicy.tries(2)));
            Statuses.awaitMessage(graph, "shipped");
            assertThat(Results.await(graph.exposed("state", String.class))).contains("booked");
            assertThat(Results.await(graph.exposed("other", String.class))).isEmpty();
            assertThatThrownBy(() -> Results.await(graph.exposed("state", Long.class)))
                    .hasMessageContaining("is a java.lang.String");
            session.signal(graph.id(), "shipped", "yes");
            assertThat(graph.await()).isEqualTo(7);
            assertThat(Results.await(graph.exposed("state", String.class))).contains("shipped");
            assertThat(session.entity("shop", Account::new).call(Account::balance))
                    .isEqualTo(7);
        });
    }

    @Test
    void aValueThatIsTooLargeOrOneTooManyFailsItsTask() {
        everywhere(session -> {
            assertThatThrownBy(() -> session.compute(Task.call(() -> {
                        Session.current().expose("all", new byte[40_000]);
                        return 1;
                    })))
                    .hasMessageContaining("the limit is 32768");
            assertThatThrownBy(() -> session.compute(Task.call(() -> {
                        IntStream.range(0, 101).forEach(n -> Session.current().expose("n" + n, n));
                        return 1;
                    })))
                    .hasMessageContaining("use fewer names");
        });
    }
}

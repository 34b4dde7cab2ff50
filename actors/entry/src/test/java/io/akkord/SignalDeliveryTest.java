package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.api.WaitTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** An acknowledged signal is delivered once, or it stays in its graph and is shown there. */
class SignalDeliveryTest extends OnOneSlot {

    private static final Semaphore RELEASE = new Semaphore(0);

    public static int occupy() throws InterruptedException {
        BLOCKED.release();
        RELEASE.acquire();
        return 0;
    }

    public static String reject(String value) {
        throw new IllegalArgumentException(value);
    }

    private static Task<String> mail() {
        return Task.awaiting("mail", String.class);
    }

    @Test
    void aSignalThatNoSlotHasDeliveredYetSurvivesACancellation() throws InterruptedException {
        Session session = node.akkord();
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT.withId("inbox"))) {
            TaskFuture<String> itself = graph.submit(mail());
            TaskFuture<String> mapped = graph.submit(mail().map(String::strip));
            Results.await(mapped.status());
            session.submit(Task.call(SignalDeliveryTest::occupy));
            BLOCKED.acquire();
            session.signal("inbox", "mail", "first");
            session.signal("inbox", "mail", "second");

            assertThat(itself.cancel()).isFalse();
            assertThat(mapped.cancel()).isTrue();
            RELEASE.release();

            assertThat(itself.await()).isEqualTo("first");
            assertThat(graph.submit(mail()).await()).isEqualTo("second");
            mapped.retry();
            session.signal("inbox", "mail", " third ");
            assertThat(mapped.await()).isEqualTo("third");
        }
    }

    @Test
    void aCallThatTimesOutReturnsTheSignalThatItHasTaken() {
        Task<String> order = Task.call(() -> {
            Session own = Session.current();
            try {
                return own.compute(
                                Task.gather(List.of(mail(), Task.awaiting("never", String.class))),
                                Duration.ofMillis(300))
                        .get(1);
            } catch (WaitTimeoutException late) {
                return own.compute(mail());
            }
        });
        everywhere(session -> {
            GraphHandle<String> graph = session.submit(order);
            session.signal(graph.id(), "mail", "letter");
            assertThat(graph.await()).isEqualTo("letter");
        });
    }

    @Test
    void aCallThatHasFailedKeepsOnlyTheSignalsThatAnOperationHasReceived() {
        Task<List<String>> order = Task.call(() -> {
            Session own = Session.current();
            try {
                return own.compute(List.of(mail().map(SignalDeliveryTest::reject), mail()));
            } catch (TaskFailedException rejected) {
                return List.of(rejected.getCause().getMessage(), own.compute(mail()));
            }
        });
        everywhere(session -> {
            GraphHandle<List<String>> graph = session.submit(order);
            session.signal(graph.id(), "mail", "poison");
            session.signal(graph.id(), "mail", "letter");
            assertThat(graph.await()).containsExactly("poison", "letter");
        });
    }

    @Test
    void aSignalOfAnotherTypeIsSetAsideAndShown() {
        everywhere(session -> {
            GraphHandle<Long> graph = session.submit(
                    Task.awaiting("start", Boolean.class).flatMap(any -> Task.awaiting("amount", Long.class)));
            session.signal(graph.id(), "amount", 5);
            session.signal(graph.id(), "start", true);
            assertThat(Statuses.awaitMessage(graph, "waits for the signal \"amount\""))
                    .contains("java.lang.Integer");

            session.signal(graph.id(), "amount", 7L);

            assertThat(graph.await()).isEqualTo(7L);
            assertThat(Results.await(graph.status()).message())
                    .hasValue("1 signal has not been read: \"amount\" (java.lang.Integer)");
        });
    }

    @Test
    void signalsWithTheSameNameAndKeyAreOneAlsoAfterTheEnd() {
        everywhere(session -> {
            GraphHandle<List<String>> graph =
                    session.submit(Task.gather(List.of(mail(), mail(), Task.awaiting("fax", String.class))));
            session.signal(graph.id(), "mail", "first", "webhook-1");
            session.signal(graph.id(), "mail", "again", "webhook-1");
            session.signal(graph.id(), "mail", "second", "webhook-2");
            session.signal(graph.id(), "fax", "third", "webhook-1");
            assertThat(graph.await()).containsExactly("first", "second", "third");

            session.signal(graph.id(), "mail", "again", "webhook-2");
            assertThatThrownBy(() -> session.signal(graph.id(), "mail", "late", "webhook-3"))
                    .isInstanceOf(GraphRejectedException.class);
            assertThatThrownBy(() -> session.signal(graph.id(), "mail", "no key", ""))
                    .isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void aKeyThatAWorkflowHasNotComeToIsSaidToBeNotThereYet() {
        everywhere(session -> {
            GraphHandle<String> graph = session.submit(Task.awaiting("go", String.class)
                    .flatMap(go -> Task.call(String::trim, go).withKey("price")));
            assertThatThrownBy(() -> Results.await(graph.result("price")))
                    .isInstanceOf(GraphNotFoundException.class)
                    .hasMessageContaining("may not be there yet");
            session.signal(graph.id(), "go", "7");
            Statuses.awaitEnd(graph);
            assertThat(Results.await(graph.result("price"))).isEqualTo("7");
            assertThatThrownBy(() -> Results.await(graph.result("prize"))).hasMessageNotContaining("yet");
        });
    }
}

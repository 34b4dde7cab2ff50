package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus.State;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A graph that has failed resumes from its failed tasks, inline and with a journal. */
class RetriedGraphsTest extends OnOneSlot {

    private static GraphHandle<String> failed(Session session, Task<String> work, GraphOptions options) {
        LedgerSteps.reset("deposit");
        GraphHandle<String> graph = session.submit(work, options);
        assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.FAILED);
        return graph;
    }

    public static String transfer() {
        Session.current().compute(step("withdraw"));
        return Session.current().compute(step("deposit"));
    }

    public static String saga() {
        try {
            return transfer();
        } catch (TaskFailedException away) {
            Session.current().compute(step("refund"));
            throw away;
        }
    }

    @Test
    void theFailedStepRunsAgainWithItsTokenAndNothingElseDoes() {
        List<Task<String>> styles = List.of(
                step("withdraw").flatMap(done -> step("deposit")).map(String::strip),
                step("withdraw")
                        .flatMap(done -> step("deposit"))
                        .recover(IllegalStateException.class, e -> step("refund"))
                        .within(Duration.ofDays(1)),
                Task.call(RetriedGraphsTest::transfer).impure());
        everywhere(session -> {
            for (Task<String> work : styles) {
                for (GraphOptions options : List.of(GraphOptions.DEFAULT, GraphOptions.DEFAULT.withFailFast())) {
                    GraphHandle<String> graph = failed(session, work, options);
                    Results.await(graph.retry("ada"));
                    assertThatThrownBy(graph::await).hasCauseInstanceOf(IOException.class);
                    Statuses.awaitEnd(graph);
                    LedgerSteps.BROKEN.clear();
                    Results.await(graph.retry("ada"));
                    assertThat(graph.await()).isEqualTo("deposit");
                    assertThat(Statuses.awaitEnd(graph).state()).isEqualTo(State.COMPLETED);
                    assertThat(LEDGER).containsExactly("withdraw", "deposit");
                    assertThat(LedgerSteps.TOKENS).hasSize(4);
                    assertThat(Set.copyOf(LedgerSteps.TOKENS)).hasSize(2);
                }
            }
        });
    }

    @Test
    void aStepThatWasCompensatedDoesNotRunAgain() {
        everywhere(session -> {
            GraphHandle<String> graph =
                    failed(session, Task.call(RetriedGraphsTest::saga).impure(), GraphOptions.DEFAULT);
            LedgerSteps.BROKEN.clear();
            Results.await(graph.retry("ada"));
            assertThatThrownBy(graph::await).hasCauseInstanceOf(IOException.class);
            assertThat(LEDGER).containsExactly("withdraw", "refund");
        });
    }

    @Test
    void aGraphThatHasNotFailedOrHasCleanedUpIsRefused() {
        everywhere(session -> {
            Task<String> guarded = Task.combine(
                            String::concat, signal("paid").onCancel(() -> step("release")), step("deposit"))
                    .within(Duration.ofDays(1));
            GraphHandle<String> cleaned = failed(session, guarded, GraphOptions.DEFAULT);
            assertThatThrownBy(() -> Results.await(cleaned.retry("ada")))
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContaining("cleaned up");
            GraphHandle<String> waiting = session.submit(signal("paid"));
            assertThatThrownBy(() -> Results.await(waiting.retry("ada")))
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContaining("has not failed");
        });
    }

    @Test
    void aLargeSignalIsStillThereForTheResumedGraph() {
        everywhere(session -> {
            LedgerSteps.reset("deposit");
            GraphHandle<String> graph =
                    session.submit(signal("go").flatMap(go -> step("deposit")).flatMap(done -> signal("letter")));
            session.signal(graph.id(), "letter", "x".repeat(300_000));
            session.signal(graph.id(), "go", "now");
            Statuses.awaitEnd(graph);
            LedgerSteps.BROKEN.clear();
            Results.await(graph.retry("ada"));
            assertThat(graph.await()).hasSize(300_000);
        });
    }
}

package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is still open of a call that has failed. */
class FailedCallsTest {
    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    static String broken() {
        throw new IllegalStateException("broken");
    }

    private static Task<List<String>> failingAndEndless() {
        return Task.gather(List.of(Task.call(FailedCallsTest::broken), Task.awaiting("never", String.class)));
    }

    static int catching() {
        assertThatThrownBy(() -> Session.current().compute(failingAndEndless()))
                .isInstanceOf(TaskFailedException.class);
        return 1;
    }

    static int cancelling() {
        GraphHandle<List<String>> handle = Session.current().submit(failingAndEndless());
        assertThatThrownBy(handle::await).isInstanceOf(TaskFailedException.class);
        handle.cancel("enough");
        assertThatThrownBy(handle::await).isInstanceOf(TaskFailedException.class);
        return 1;
    }

    private GraphStatus.State stateAfter(Task<Integer> task) {
        GraphHandle<Integer> graph = session.submit(task);
        graph.await();
        return Results.await(graph.status()).state();
    }

    @Test
    void itEndsWithItsCaller() {
        assertThat(stateAfter(Task.call(FailedCallsTest::catching))).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aCaughtFailureOfASubmissionDoesNotFailTheGraph() {
        assertThat(stateAfter(Task.call(FailedCallsTest::cancelling))).isEqualTo(GraphStatus.State.COMPLETED);
    }
}

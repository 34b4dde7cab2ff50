package io.akkord.actors.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.SharedNode;
import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Which submissions are one graph, and what becomes of a graph whose caller goes. */
class SubmissionTest {

    @RegisterExtension
    static final SharedNode NODE = new SharedNode();

    private final ClusterSession session = NODE.session();

    @Test
    void eachCallerHasARunOfItsOwn() {
        Set<Integer> tickets = ConcurrentHashMap.newKeySet();
        IntStream.range(0, 200)
                .parallel()
                .forEach(call -> tickets.add(session.compute(
                        call % 2 == 0
                                ? Task.call(Ops::numbered, "ticket").effect()
                                : Task.call(Ops::numbered, "ticket").impure())));
        assertThat(tickets).hasSize(200);
        assertThat(Ops.runs("ticket")).isEqualTo(200);
    }

    @Test
    void whoCancelsCancelsNobodyElsesWork() {
        GraphHandle<String> mine = session.submit(Task.call(Ops::hold, "equal work"), GraphOptions.DEFAULT);
        GraphHandle<String> yours = session.submit(Task.call(Ops::hold, "equal work"), GraphOptions.DEFAULT);
        Patience.get(yours.cancel("not needed"));
        Ops.gate("equal work").open();
        assertThat(Patience.get(mine.result())).isEqualTo("equal work");
    }

    @Test
    void aNameBelongsToWhatWasFirstSubmittedUnderIt() {
        assertThat(session.compute("named", Task.call(Ops::counted, "named first")))
                .isEqualTo("named first");
        assertThat(session.compute("named", Task.call(Ops::counted, "named first")))
                .isEqualTo("named first");
        assertThat(Ops.runs("named first")).isEqualTo(1);
        assertThatThrownBy(() -> session.compute("named", Task.call(Ops::counted, "named second")))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("Ops.counted#0 has another value as argument 1");
        assertThat(Ops.runs("named second")).isZero();
    }

    @Test
    void aLargeNamedGraphIsComparedAsAWhole() {
        List<Task<Integer>> lengths = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            lengths.add(Task.call(Ops::lengthOf, i + "x".repeat(2_000)));
        }
        Task<Integer> sum = Task.reduce(lengths, 8, Integer::sum);
        int first = session.compute("large", sum);
        assertThat(session.compute("large", sum)).isEqualTo(first);
        lengths.set(150, Task.call(Ops::lengthOf, "other"));
        assertThatThrownBy(() -> session.compute("large", Task.reduce(lengths, 8, Integer::sum)))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("Ops.lengthOf#")
                .hasMessageContaining("argument 1");
    }

    @Test
    void whatIsSubmittedAgainToAnOpenGraphIsTheSameOrRefused() {
        GraphOptions named = GraphOptions.DEFAULT.withId("opened-again");
        OpenGraph graph = session.open(named);
        Patience.get(graph.submit(Task.call(Ops::counted, "opened one")).result());
        Patience.get(graph.submit(Task.call(Ops::counted, "two")).result());

        OpenGraph again = session.open(named);
        assertThat(Patience.get(
                        again.submit(Task.call(Ops::counted, "opened one")).result()))
                .isEqualTo("opened one");
        TaskFuture<String> other = again.submit(Task.call(Ops::counted, "four"));
        assertThat(Patience.failure(other.result()))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("another value as argument 1");
        assertThatThrownBy(again::close).isInstanceOf(AkkordException.class).hasMessageContaining("not sealed");
        assertThat(Ops.runs("opened one")).isEqualTo(1);
        graph.close();
    }

    @Test
    void aKeyThatReadsLikeTheNameOfAnUnnamedTaskIsTheUsers() {
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT.withId("future-keys"))) {
            TaskFuture<String> keyed =
                    graph.submit(Task.call(Ops::counted, "keyed").withKey("future-1"));
            TaskFuture<String> second = graph.submit(Task.call(Ops::counted, "unnamed"));
            TaskFuture<String> late =
                    graph.submit(Task.call(Ops::counted, "late").withKey("future-3"));
            TaskFuture<String> fourth = graph.submit(Task.call(Ops::counted, "fourth"));
            assertThat(Patience.get(keyed.result())).isEqualTo("keyed");
            assertThat(Patience.get(second.result())).isEqualTo("unnamed");
            assertThat(Patience.get(late.result())).isEqualTo("late");
            assertThat(Patience.get(fourth.result())).isEqualTo("fourth");
            assertThat(Patience.get(session.attach("future-keys").result("future-3")))
                    .isEqualTo("late");
        }
    }

    @Test
    void aClosedOpenGraphHasAllThatWasSubmitted() {
        OpenGraph graph = session.open(GraphOptions.DEFAULT.withId("closed-at-once"));
        for (int i = 0; i < 1_000; i++) {
            graph.submit(Task.call(Ops::counted, "closed at once").effect());
        }
        graph.close();
        GraphHandle<?> handle = session.attach("closed-at-once");
        assertThat(Patience.get(handle.status()).tasks()).isEqualTo(1_000);
        assertThat(Conditions.until(handle, status -> status.state().isFinal()).state())
                .isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(Ops.runs("closed at once")).isEqualTo(1_000);
    }

    @Test
    void aCallEndsWithItsInterruptedCaller() throws InterruptedException {
        FutureTask<String> call = new FutureTask<>(() -> session.compute(Task.call(Ops::hold, "interrupted call")));
        Thread caller = new Thread(call);
        caller.start();
        Ops.gate("interrupted call").awaitArrival();
        caller.interrupt();
        Ops.gate("interrupted call").awaitInterrupt();
        caller.join();
        assertThatThrownBy(call::get).hasCauseInstanceOf(AkkordException.class).hasMessageContaining("interrupted");
    }

    @Test
    void aFailedCallTellsWhoCalledAndHowOftenTheTaskWasTried() {
        RetryPolicy three = new RetryPolicy(3, Duration.ZERO, 2, Duration.ofMillis(1));
        Task<String> failing = Task.call(Ops::fail, "IllegalStateException").withRetry(three);
        assertThatThrownBy(() -> session.compute(failing)).isInstanceOfSatisfying(TaskFailedException.class, e -> {
            assertThat(e.attempt()).isEqualTo(3);
            assertThat(e.getStackTrace())
                    .anyMatch(line -> line.getClassName().startsWith(SubmissionTest.class.getName()));
        });
    }
}

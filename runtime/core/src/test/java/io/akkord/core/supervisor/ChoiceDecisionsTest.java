package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.core.await.Given;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.FakeEncoder;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChoiceDecisionsTest {
    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    private void submit(Task<?> output) {
        GraphCompiler compiler = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT);
        bench.submit(compiler.extend(Graph.of(output).outputs()), GraphOptions.DEFAULT, false)
                .join("a");
    }

    /** The first attempt of the graph's only task calls for these. */
    private ToSupervisor.Called call(Task<?> tasks) {
        bench.submit(NONE).join("a");
        return callFromTaskZero(tasks);
    }

    private ToSupervisor.Called callFromTaskZero(Task<?> tasks) {
        GraphCompiler compiler = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT);
        ToSupervisor.Called called = new ToSupervisor.Called(
                CallId.numbered(0, 1, 0), 1, SegmentCodec.encode(compiler.extend(Map.of("", tasks))));
        bench.scheduler.received(bench.number("a"), called);
        bench.decide();
        return called;
    }

    /** The present attempt of that task makes a new call without having repeated this one. */
    private void leaveOut(ToSupervisor.Called called) {
        int attempt = bench.view().tasks().attempt(0);
        bench.scheduler.received(
                bench.number("a"),
                new ToSupervisor.Diverged(
                        CallId.numbered(0, attempt, 1),
                        attempt,
                        List.of(called.call()),
                        "makes a new call",
                        1,
                        Deviation.ACTS));
        bench.decide();
    }

    private List<Integer> choices() {
        return bench.events(GraphEvent.ChoiceMade.class).stream()
                .map(made -> made.decision().input())
                .toList();
    }

    @Test
    void aRetriedRaceIsWonByTheEffectThatHasEndedSinceItFailed() {
        submit(Task.first(Task.call(() -> 1L).effect(), Task.call(() -> 2L).effect()));
        bench.fail("a", 0);
        bench.complete("a", INLINE, 1);

        assertThat(bench.scheduler.interventions().retry("somebody", 0)).isEmpty();
        bench.decide();
        bench.crash();

        assertThat(choices()).containsExactly(1);
    }

    @Test
    void aCleanUpWaitsForAnEffectThatHasLostARaceInItsPart() {
        submit(Task.call(() -> 1L).effect().within(Duration.ofSeconds(1)).onCancel(() -> Task.literal(2L)));
        bench.wallMillis = 1_000;
        bench.decide();
        bench.scheduler.interventions().requestCancel("not needed", 1_000);
        bench.decide();
        bench.crash();
        bench.inventory("a", NONE, new int[] {0}, new int[] {1});
        assertThat(choices()).as("the timer has won, and the effect still runs").containsExactly(1);

        bench.complete("a", INLINE, 0);

        assertThat(choices()).containsExactly(1, Decided.CANCELLED);
    }

    @Test
    void aWaitBehindAChoiceOfAFailedCallEndsWithItsCaller() {
        call(Task.gather(List.of(Task.call(() -> 1L).effect(), Task.awaiting("go", Long.class)))
                .onCancel(() -> Task.literal(2L)));
        bench.fail("a", 1);

        bench.complete("a", INLINE, 0);

        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aCallWhoseOnlyEffectIsItsCleanUpIsBinding() {
        ToSupervisor.Called called = call(Task.awaiting("go", Long.class).onCancel(() -> Task.literal(2L)));
        bench.scheduler.received(bench.number("a"), new ToSupervisor.Withdrawn(called));
        bench.decide();

        leaveOut(called);

        assertThat(bench.scheduler.divergences().message()).isPresent();
    }

    @Test
    void anAbandonedCallThatHasHadAnEffectIsCleanedUpWhenItsCallerHasEnded() {
        ToSupervisor.Called called =
                call(Task.call(() -> 1L).effect().delayedBy(Duration.ofDays(1)).onCancel(() -> Task.literal(2L)));
        bench.complete("a", INLINE, 1);
        leaveOut(called);
        assertThat(bench.scheduler.divergences().resolve(GraphHandle.Resolution.ABANDON_CALL, "somebody", 0))
                .isEmpty();
        bench.decide();
        leaveOut(called);
        assertThat(choices()).as("a later try may still ask for it").isEmpty();

        bench.complete("a", INLINE, 0);

        assertThat(choices()).containsExactly(Decided.CANCELLED);
    }

    @Test
    void aMethodThatThrowsAfterItHasLostARaceAndBeforeItIsToldDoesNotFailTheGraph() {
        submit(Task.first(Task.call(() -> 1L), Task.call(() -> 2L)));
        callFromTaskZero(Task.call(() -> 3L).effect());
        bench.complete("a", INLINE, 2);
        bench.complete("a", INLINE, 1);
        assertThat(bench.view().cleanUps().isUntold(0)).isTrue();

        bench.fail("a", 0);
        bench.complete("a", INLINE, 3);

        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aSignalOfAFailedCallIsUnreadAgainWhenTheFailureOfItsCallerIsCaught() {
        call(Task.call(() -> 1L));
        GraphCompiler compiler = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT);
        Task<?> both = Task.gather(List.of(Task.call(() -> 1L).effect(), Task.awaiting("go", Long.class)));
        bench.scheduler.received(
                bench.number("a"),
                new ToSupervisor.Called(
                        CallId.numbered(1, 1, 0), 1, SegmentCodec.encode(compiler.extend(Map.of("", both)))));
        bench.decide();
        bench.scheduler.waits().signal(new GraphEvent.SignalReceived(1, "go", Given.of(new byte[1]), 0), List.of());
        bench.decide();
        bench.complete("a", INLINE, 3);
        bench.fail("a", 2);
        bench.fail("a", 1);
        assertThat(bench.view().waits().untakenSignals())
                .as("it is kept for a retry")
                .isZero();

        bench.complete("a", INLINE, 0);

        assertThat(bench.view().waits().untakenSignals()).isOne();
    }
}

package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.FakeEncoder;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.load.RunTimes;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.scaling.Demand;
import io.akkord.core.scaling.LongestRuns;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkSurveyTest {
    private static final int[] NONE = {};
    private static final long MINUTE = 60_000_000;
    private static final TaskOptions OF_A_MINUTE = TaskOptions.DEFAULT.withExpectedRun(Duration.ofMinutes(1));

    private final SchedulerBench bench = new SchedulerBench();

    private final RunTimes ended = new RunTimes();
    private final LongestRuns running = new LongestRuns();

    private WorkSurvey survey(long nowMicros) {
        return survey(bench, nowMicros);
    }

    private static void runFirstTask(SchedulerBench graph) {
        graph.scheduler.received(
                graph.join("a"), new ToSupervisor.Executing(new int[] {0}, new int[] {1}, new int[] {0}, false));
        graph.decide();
    }

    private WorkSurvey survey(SchedulerBench graph, long nowMicros) {
        SchedulerSettings settings = new SchedulerSettings(1000, 500_000, 0);
        return WorkSurvey.of(
                graph.view(),
                settings,
                graph.scheduler.waits()::holds,
                WorkSurvey.guesses(
                        graph.view(), graph.scheduler.progress().runningSince(), ended, running, 1000 * nowMicros));
    }

    private void submit(Task<?> task) {
        GraphCompiler compiler = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT);
        bench.submit(compiler.extend(Graph.of(List.of(task)).outputs()), GraphOptions.DEFAULT, false);
    }

    @Test
    void eachTaskIsCountedWhereItStands() {
        bench.submit(OF_A_MINUTE, GraphOptions.DEFAULT, true, NONE, NONE, NONE, new int[] {0}, new int[] {1});
        assertThat(survey(0)).isEqualTo(new WorkSurvey(2, 2, 0, 0, 0, 0, new Demand(4 * MINUTE, 2)));

        bench.join("a");
        bench.join("b");
        assertThat(survey(0)).isEqualTo(new WorkSurvey(2, 0, 2, 0, 0, 0, new Demand(4 * MINUTE, 2)));

        bench.complete(holder(0), Completions.INLINE, 0);
        bench.fail(holder(1), 1);
        assertThat(survey(0)).isEqualTo(new WorkSurvey(0, 0, 1, 1, 2, 0, new Demand(MINUTE, 1)));
    }

    private String holder(int task) {
        return bench.view().workers().id(bench.view().tasks().worker(task));
    }

    @Test
    void aResultThatIsLostIsWorkAgain() {
        bench.submit(OF_A_MINUTE, GraphOptions.DEFAULT, false, NONE, NONE, new int[] {0});
        bench.join("a");
        bench.complete("a", Completions.HELD, 0);
        assertThat(survey(0).heldAlone()).isOne();
        bench.leave("a");

        assertThat(survey(0).completed()).isZero();
        assertThat(survey(0).demand().workMicros()).isEqualTo(2 * MINUTE);
        assertThat(survey(0).demand().runnable()).isPositive();
    }

    @Test
    void timeInAQueueIsNotRunTime() {
        bench.submit(NONE).join("a");
        assertThat(survey(MINUTE)).isEqualTo(survey(0));
    }

    @Test
    void aQueuedGraphExpectsWhatOtherGraphsHaveShown() {
        SchedulerBench queued = new SchedulerBench().submit(NONE);
        runFirstTask(bench.submit(NONE));
        assertThat(survey(MINUTE).demand())
                .isEqualTo(survey(queued, MINUTE).demand())
                .isEqualTo(new Demand(MINUTE, 1));

        ended.learn(RunTimes.key(bench.view().graph(), 0), 2_000_000, 100);
        assertThat(survey(queued, MINUTE).demand()).as("beside one straggler").isEqualTo(new Demand(2_000_000, 1));
    }

    @Test
    void theLongestRunCountsUntilATaskOfTheOperationHasEnded() {
        runFirstTask(bench.submit(NONE, NONE));
        assertThat(survey(MINUTE).demand()).isEqualTo(new Demand(2 * MINUTE, 2));

        bench.complete("a", Completions.INLINE, 0);
        assertThat(survey(MINUTE).demand()).isEqualTo(new Demand(1, 1));
    }

    @Test
    void aTimerAsksForAWorkerWhenItIsDue() {
        submit(Task.after(Duration.ofSeconds(10)));
        assertThat(survey(0).demand().runnable()).isZero();

        bench.wallMillis = 10_000;
        bench.decide();
        assertThat(survey(0).demand().runnable()).isEqualTo(1);
    }

    @Test
    void tasksBehindALimitAskForOneSlotMore() {
        bench.submit(OF_A_MINUTE.withLimit("database", 2), GraphOptions.DEFAULT, false, NONE, NONE, NONE, NONE);

        assertThat(survey(0)).isEqualTo(new WorkSurvey(0, 3, 0, 0, 0, 0, new Demand(3 * MINUTE, 1)));
    }

    @Test
    void aBodyThatWaitsNeedsNoSlot() {
        bench.submit(NONE);
        byte[] called =
                SegmentCodec.encode(SchedulerBench.segment(0, new int[][] {NONE}, new int[] {0}, TaskOptions.DEFAULT));
        bench.scheduler.received(bench.join("a"), new ToSupervisor.Called(new CallId(0, 1, 2, 0), 1, called));
        bench.decide();

        assertThat(survey(0).dispatched()).isEqualTo(2);
        assertThat(survey(0).demand().runnable()).isEqualTo(1);
    }

    @Test
    void aTaskAsksForAllOfItsSlots() {
        bench.submit(OF_A_MINUTE.withSlots(8), GraphOptions.DEFAULT, true, NONE, NONE, NONE);

        assertThat(survey(0).demand()).isEqualTo(new Demand(16 * MINUTE, 16));
    }
}

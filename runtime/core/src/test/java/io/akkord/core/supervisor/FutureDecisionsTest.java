package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.api.TaskStatus;
import io.akkord.core.explain.Explainer;
import io.akkord.core.explain.Explanation;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
import org.junit.jupiter.api.Test;

class FutureDecisionsTest {
    private static final String SECOND = TaskNames.ofNumber(1);

    private final SchedulerBench bench = new SchedulerBench()
            .submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, new int[] {1}, new int[0], new int[] {0});
    private final int worker = bench.join("a");

    private Explanation explain(String task) {
        Explainer explainer = new Explainer(task, new SchedulerSettings(1000, 500_000, 1));
        for (int i = 0; i < bench.journal.size(); i++) {
            explainer.accept(i + 1, 0, bench.journal.get(i));
        }
        return explainer.explanation().orElseThrow();
    }

    @Test
    void aTaskRunsOnceItsWorkerHasSaidSo() {
        bench.scheduler.received(
                worker, new ToSupervisor.Executing(new int[] {0}, new int[] {1}, new int[] {1}, false));
        bench.decide();

        assertThat(bench.scheduler.progress().page(0))
                .map(TaskStatus::state)
                .containsExactly(TaskStatus.State.RUNNING, TaskStatus.State.DISPATCHED);
    }

    @Test
    void aCancellationOutlivesItsSupervisorIsRecordedOnceAndExplained() {
        bench.scheduler.futures().cancel(SECOND);
        bench.decide();
        assertThat(bench.cancelled("a")).containsExactlyInAnyOrder(0, 1);
        bench.crash();
        bench.scheduler.futures().cancel(SECOND);
        bench.decide();

        assertThat(bench.events(GraphEvent.TaskCancelled.class)).hasSize(1);
        assertThat(explain("1").reason()).endsWith("was cancelled");
        assertThat(explain("0").reason()).isEqualTo("no future needs it any more");
    }

    @Test
    void aRetryIsExplainedAsSuchAndNotAsALoss() {
        bench.fail("a", 0);
        bench.scheduler.futures().retry(SECOND);
        bench.decide();

        assertThat(bench.dispatched("a")).containsExactly(0, 1);
        assertThat(explain("0").attempts())
                .map(Explanation.Attempt::reason)
                .containsExactly(Explanation.Reason.FIRST, Explanation.Reason.REVIVED);
    }
}

package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.RunningBody;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalledTasksTest {
    private static final long REGISTRATION = 7;
    private static final int[] NONE = {};

    private final OneWorker worker = new OneWorker(1);

    private void open(TaskOptions... options) {
        worker.open(options);
    }

    private LoadByCoordinator surveyAfter(long millis) {
        worker.nanos += millis * 1_000_000;
        worker.said.clear();
        worker.running.clear();
        worker.started.forEach(row -> worker.running.add(new RunningBody(row, millis * 1000)));
        return worker.core.surveyLoad(graph -> REGISTRATION);
    }

    private List<ToSupervisor.Backlog> reports() {
        return worker.said(ToSupervisor.Backlog.class);
    }

    private int[] askFor(boolean withWaiting, int... tasks) {
        worker.said.clear();
        worker.received(new ToWorker.Yield(1, tasks, withWaiting));
        return worker.said(ToSupervisor.Yielded.class).get(0).tasks();
    }

    @Test
    void aStalledTaskIsReportedOnceAndClearedWhenItBegins() {
        open(TaskOptions.DEFAULT);
        worker.dispatch(0, 1, 2);

        surveyAfter(100);
        assertThat(reports()).as("while the queue advances").isEmpty();
        surveyAfter(100);
        assertThat(reports().get(0).stalled()).containsExactly(1, 2);
        surveyAfter(100);
        assertThat(reports()).isEmpty();

        worker.finish(0);
        surveyAfter(100);
        assertThat(reports().get(0).cleared()).containsExactly(1);
    }

    @Test
    void aNewSupervisorIsToldOfTheStalledTasksAgain() {
        open(TaskOptions.DEFAULT);
        worker.dispatch(0, 1);
        surveyAfter(1000);

        worker.link();
        surveyAfter(100);

        assertThat(reports().get(0).stalled()).containsExactly(1);
    }

    @Test
    void anEffectIsGivenBackOnlyIfItHasNotBegunAndThenNeverBegins() {
        open(TaskOptions.DEFAULT.asEffect());
        worker.dispatch(0, 1, 2);

        assertThat(askFor(false, 0, 1, 99)).containsExactly(1);

        worker.finish(0);
        assertThat(worker.startedTasks()).containsExactly(2);
        assertThat(askFor(false, 0, 1, 2)).isEmpty();
    }

    @Test
    void tasksThatWaitForInputsLeaveTooUnlessTheyAreBoundToTheNode() {
        open(TaskOptions.DEFAULT, TaskOptions.DEFAULT.withNode("here"));
        worker.dispatch(0, 1);
        worker.dispatch(2, 0, (byte) 0, new int[] {1}, new int[] {0});
        worker.dispatch(3, 1, (byte) 0, new int[] {1}, new int[] {0});

        assertThat(askFor(true, 1)).containsExactly(1, 2);
    }

    @Test
    void aPartitionIsNotDisplacedByItsOwnGraphAndATaskOfANodeByNothing() {
        open(
                TaskOptions.DEFAULT,
                new Affinity(1, 0, 2).bind(Task.call(String::length, "a")).options(),
                TaskOptions.DEFAULT.withNode("here"));
        worker.dispatch(0);
        worker.dispatch(1, 1, (byte) 0, NONE, NONE);
        worker.dispatch(2, 2, (byte) 0, NONE, NONE);
        surveyAfter(1000);
        surveyAfter(1000);
        assertThat(reports()).isEmpty();

        worker.received(new ToWorker.Cancel(new int[] {0}));
        surveyAfter(1000);

        assertThat(reports().get(0).stalled()).containsExactly(1);
    }

    @Test
    void aCoordinatorIsToldOfItsOwnTaskOnlyWhenThatRunsOnAfterItsCancellation() {
        open(TaskOptions.DEFAULT);
        worker.dispatch(0);
        Load one = Load.NONE.plus(Footprint.SLOT, 1);

        assertThat(surveyAfter(100).unknownTo(REGISTRATION)).isEqualTo(Load.NONE);
        assertThat(surveyAfter(100).unknownTo(REGISTRATION + 1)).isEqualTo(one);

        worker.received(new ToWorker.Cancel(new int[] {0}));
        assertThat(surveyAfter(100).unknownTo(REGISTRATION)).isEqualTo(one);
    }

    @Test
    void aTaskBetweenTwoPollsOccupiesNothing() {
        open(TaskOptions.DEFAULT);
        worker.dispatch(0);
        worker.core.rescheduled(worker.started.remove(0), 60_000);

        assertThat(surveyAfter(100).unknownTo(REGISTRATION + 1)).isEqualTo(Load.NONE);
        assertThat(reports().get(0).polling()).isEqualTo(Load.NONE.plus(Footprint.SLOT, 1));

        worker.received(new ToWorker.Cancel(new int[] {0}));
        surveyAfter(100);
        assertThat(reports().get(0).polling()).isEqualTo(Load.NONE);
    }
}

package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import org.junit.jupiter.api.Test;

class ExitingBodyTest {

    @Test
    void aWorkerThatLeavesGivesBackTheTaskThatEndsItsProcess() {
        OneWorker worker = new OneWorker(2);
        worker.open(TaskOptions.DEFAULT);
        worker.dispatch(3, 4, 5);
        worker.received(new ToWorker.HandBack());
        assertThat(worker.said(ToSupervisor.Retracted.class))
                .singleElement()
                .satisfies(waiting -> assertThat(waiting.tasks()).containsExactly(5));
        worker.said.clear();
        worker.core.exiting(worker.started.get(0));
        worker.finish(4);
        assertThat(worker.said(ToSupervisor.Retracted.class)).singleElement().satisfies(given -> {
            assertThat(given.tasks()).containsExactly(3);
            assertThat(given.attempts()).containsExactly(1);
        });
        assertThat(worker.core.tasks()).isZero();
    }

    @Test
    void aTaskThatPollsFreesItsSlotWithoutAReportAndGoesBackWhenTheWorkerLeaves() {
        OneWorker worker = new OneWorker(1);
        worker.open(TaskOptions.DEFAULT);
        worker.dispatch(3, 4);

        worker.core.rescheduled(worker.started.get(0), 60_000);
        worker.dispatch(5);
        worker.received(new ToWorker.HandBack());
        worker.core.rescheduled(worker.started.get(1), 60_000);
        worker.received(new ToWorker.HandBack());

        assertThat(worker.said(ToSupervisor.Failed.class)).isEmpty();
        assertThat(worker.said(ToSupervisor.Retracted.class).stream().map(ToSupervisor.Retracted::tasks))
                .containsExactly(new int[] {3, 5}, new int[] {4}, new int[0]);
    }

    @Test
    void aTaskThatAStoppingApplicationHoldsBackGoesBackEvenIfItHasBegun() {
        OneWorker worker = new OneWorker(2);
        worker.open(TaskOptions.DEFAULT);
        worker.dispatch(3, 4);
        worker.started.get(0).tries = 1;

        worker.core.heldBack(worker.started.get(0));
        worker.received(new ToWorker.HandBack());
        worker.core.heldBack(worker.started.get(1));

        assertThat(worker.said(ToSupervisor.Retracted.class).stream().map(ToSupervisor.Retracted::tasks))
                .containsExactly(new int[] {3}, new int[] {4});
    }
}

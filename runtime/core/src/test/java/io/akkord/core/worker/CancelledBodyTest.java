package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToWorker;
import org.junit.jupiter.api.Test;

class CancelledBodyTest {
    @Test
    void itsResultIsDroppedAlthoughALaterAttemptWaitsForASlot() {
        OneWorker worker = new OneWorker(1);
        worker.open(TaskOptions.DEFAULT);
        worker.dispatch(3);
        worker.received(new ToWorker.Cancel(new int[] {3}));
        worker.dispatch(3, (byte) 0);

        worker.finish(3);

        assertThat(worker.released).containsExactly(3);
    }
}

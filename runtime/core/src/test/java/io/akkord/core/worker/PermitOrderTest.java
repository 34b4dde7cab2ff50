package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.coordination.Precedence;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which of a worker's tasks ask for the places of their limit. */
class PermitOrderTest {
    private static final long SUBMITTED = 77;
    private static final int[] NO_INPUTS = {};

    private final OneWorker worker = new OneWorker(1);

    @BeforeEach
    void open() {
        TaskOptions limited = TaskOptions.DEFAULT.withLimit("mail", 1);
        worker.submittedMillis = SUBMITTED;
        worker.open(TaskOptions.DEFAULT, limited, limited.withPriority(9));
    }

    @Test
    void anUrgentTaskAsksInPlaceOfOneThatHasNoAnswerYet() {
        worker.dispatch(1, 1, (byte) 0, NO_INPUTS, NO_INPUTS);
        worker.dispatch(2, 2, (byte) 0, NO_INPUTS, NO_INPUTS);

        assertThat(worker.permits.values()).containsExactly(new Precedence(9, SUBMITTED));
    }

    @Test
    void aTaskWithoutASlotLetsOthersGoFirstAndThenReturnsToItsPosition() {
        worker.dispatch(0);
        worker.dispatch(2, 2, (byte) 0, NO_INPUTS, NO_INPUTS);
        worker.permits.keySet().forEach(permit -> permit.granted = true);
        worker.flush();

        worker.nanos += Duration.ofSeconds(2).toNanos();
        worker.core.reportExecuting();
        assertThat(worker.permits.values()).containsExactly(Precedence.NONE);

        worker.core.reportExecuting();
        assertThat(worker.permits.values()).containsExactly(new Precedence(9, SUBMITTED));
    }
}

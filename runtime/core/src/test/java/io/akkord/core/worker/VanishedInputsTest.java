package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.worker.state.Outcome;
import org.junit.jupiter.api.Test;

/** Results that are gone from the store when their readers begin. */
class VanishedInputsTest {

    @Test
    void theLossOfAResultDoesNotOvertakeItsCompletion() {
        OneWorker worker = new OneWorker(1);
        worker.open(TaskOptions.DEFAULT);
        worker.arrive(0, (byte) 0);
        worker.arrive(1, (byte) 0, 0);
        worker.said.clear();
        worker.core.succeeded(worker.core.take(), new Outcome(0, 1, 0, 8, 0, Completions.HELD, new byte[0]));
        worker.core.inputGone(worker.core.take(), 0);
        assertThat(worker.said)
                .hasExactlyElementsOfTypes(ToSupervisor.Completed.class, ToSupervisor.InputsUnavailable.class);
    }
}

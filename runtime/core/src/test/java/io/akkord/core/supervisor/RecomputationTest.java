package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.message.ToWorker;
import org.junit.jupiter.api.Test;

class RecomputationTest {

    private static final int[] NONE = {};
    private static final int[] FIRST = {0};

    private final SchedulerBench bench = new SchedulerBench();

    private boolean isWithheldAfterItsLoss(int[]... inputs) {
        bench.submit(inputs);
        bench.join("a");
        assertThat(isFirstWithheld("a")).isFalse();
        bench.complete("a", HELD, 0);
        bench.leave("a");
        bench.join("b");
        return isFirstWithheld("b");
    }

    private boolean isFirstWithheld(String worker) {
        ToWorker.Dispatch dispatch = bench.sent(worker, ToWorker.Dispatch.class).getFirst();
        assertThat(dispatch.tasks()).startsWith(0);
        return (dispatch.flags()[0] & ToWorker.FLAG_COMPARED) != 0;
    }

    @Test
    void aResultWithTwoReadersIsWithheldUntilItIsCompared() {
        assertThat(isWithheldAfterItsLoss(NONE, FIRST, FIRST)).isTrue();
    }

    @Test
    void aResultWithOneReaderIsPassedOnAtOnce() {
        assertThat(isWithheldAfterItsLoss(NONE, FIRST)).isFalse();
    }
}

package io.akkord.core.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DesiredWorkersTest {
    private static final long SECOND = 1_000_000;

    private static int desired(double slotsEach, Demand... graphs) {
        return DesiredWorkers.of(DesiredWorkers.slots(List.of(graphs), 0, Duration.ofSeconds(30)), slotsEach);
    }

    @Test
    void wideWorkIsSpreadOverTheTarget() {
        assertThat(desired(4, new Demand(600 * SECOND, 600))).isEqualTo(5);
        assertThat(desired(4, new Demand(601 * SECOND, 601))).isEqualTo(6);
    }

    @Test
    void aChainNeedsOneSlotAndLendsNoWorkToTheTasksOfOthers() {
        assertThat(desired(1, new Demand(86_400 * SECOND, 1), new Demand(SECOND, 1_000)))
                .isEqualTo(2);
    }

    @Test
    void smallGraphsShareAWorker() {
        assertThat(desired(2, Collections.nCopies(50, new Demand(SECOND, 3)).toArray(Demand[]::new)))
                .isEqualTo(1);
    }

    @Test
    void noneIsWantedOnlyIfNothingCanRun() {
        assertThat(desired(8)).isZero();
        assertThat(desired(8, new Demand(3_600 * SECOND, 0))).isZero();
        assertThat(desired(8, new Demand(0, 1))).isEqualTo(1);
    }
}

package io.akkord.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.PoolUse;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolHistoryTest {
    private final PoolHistory history = new PoolHistory();

    private void add(double slots, long millis) {
        history.add(List.of(new PoolUse("ada", Pool.DEFAULT, slots, 0, 0, 0)), millis);
    }

    @Test
    void stepsHoldMeansAndAreForgottenAfterAnHour() {
        add(4, 10_000);
        add(0, 11_000);
        add(1, 30_000);
        assertThat(history.series(31_000))
                .containsExactly(new PoolHistory.Series("ada", 10_000, List.of(2.0, 0.0, 1.0)));
        assertThat(history.series(3_640_000)).isEmpty();
    }
}

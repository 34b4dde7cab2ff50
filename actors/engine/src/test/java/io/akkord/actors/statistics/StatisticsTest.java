package io.akkord.actors.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.PoolUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatisticsTest {

    @Test
    void passivatedGraphsAskForSlotsButNotForMoreThanTheyHaveTasks() {
        Statistics statistics = new Statistics();
        statistics.allocatorHas(List.of(
                new PoolUse("short", Pool.DEFAULT, 0, 60, 60, 120_000_000),
                new PoolUse("long", Pool.DEFAULT, 0, 1, 1, 3_600_000_000L)));

        assertThat(statistics.desiredSlots(Duration.ofSeconds(30))).isEqualTo(4 + 1);
    }

    @Test
    void anUnusedReserveIsAskedForOnlyWhileThereIsWork() {
        Statistics statistics = new Statistics();
        PoolUse reserve = new PoolUse("live", new Pool(1, 4, Optional.empty()), 0, 0, 0, 0);
        statistics.allocatorHas(List.of(reserve));
        assertThat(statistics.desiredSlots(Duration.ofSeconds(30))).isZero();

        statistics.allocatorHas(List.of(reserve, new PoolUse("batch", Pool.DEFAULT, 0, 3, 3, 90_000_000)));
        assertThat(statistics.desiredSlots(Duration.ofSeconds(30))).isEqualTo(4 + 3);
    }
}

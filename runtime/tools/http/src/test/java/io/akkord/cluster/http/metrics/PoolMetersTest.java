package io.akkord.cluster.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.PoolUse;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolMetersTest {
    @Test
    void eachPoolReportsItsUseAndItsSettings() {
        PoolUse reports = new PoolUse("reports", new Pool(3, 2, Optional.empty()), 1.5, 40, 7, 9);

        assertThat(samples(List.of(reports)))
                .containsExactlyInAnyOrder(
                        "akkord_pool_slots reports 1.5",
                        "akkord_pool_queued_graphs reports 40.0",
                        "akkord_pool_weight reports 3.0",
                        "akkord_pool_reserved_slots reports 2.0");
    }

    @Test
    void aCoordinatorWithoutPoolsReportsAnIdleDefaultPool() {
        assertThat(samples(List.of()))
                .contains("akkord_pool_slots default 0.0", "akkord_pool_queued_graphs default 0.0");
    }

    private static List<String> samples(List<PoolUse> pools) {
        return new PoolMeters(() -> pools)
                .collect().stream()
                        .flatMap(metric -> ((GaugeSnapshot) metric)
                                .getDataPoints().stream()
                                        .map(point -> metric.getMetadata().getName() + " "
                                                + point.getLabels().get("pool") + " " + point.getValue()))
                        .toList();
    }
}

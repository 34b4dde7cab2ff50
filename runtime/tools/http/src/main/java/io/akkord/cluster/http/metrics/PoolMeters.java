package io.akkord.cluster.http.metrics;

import io.akkord.core.allocation.Pool;
import io.akkord.core.allocation.PoolUse;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics of pools, whose series come and go with their owners. A coordinator that knows of none reports an idle default pool. */
record PoolMeters(Supplier<List<PoolUse>> source) implements MultiCollector {
    private static final List<PoolUse> IDLE = List.of(new PoolUse("default", Pool.DEFAULT, 0, 0, 0, 0));

    @Override
    public MetricSnapshots collect() {
        List<PoolUse> known = source.get();
        List<PoolUse> pools = known.isEmpty() ? IDLE : known;
        return MetricSnapshots.of(
                gauge(pools, "slots", "Slots that the tasks of the pool occupy.", PoolUse::slots),
                gauge(
                        pools,
                        "queued_graphs",
                        "Graphs of the pool that wait for a slot and have none.",
                        PoolUse::queuedGraphs),
                gauge(
                        pools,
                        "weight",
                        "Weight of the pool.",
                        use -> use.settings().weight()),
                gauge(
                        pools,
                        "reserved_slots",
                        "Slots that are reserved for the pool.",
                        use -> use.settings().reservedSlots()));
    }

    private static GaugeSnapshot gauge(List<PoolUse> pools, String name, String help, ToDoubleFunction<PoolUse> value) {
        GaugeSnapshot.Builder metric =
                GaugeSnapshot.builder().name("akkord_pool_" + name).help(help);
        pools.forEach(use -> metric.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(Labels.of("pool", use.pool()))
                .value(value.applyAsDouble(use))
                .build()));
        return metric.build();
    }
}

package io.akkord.cluster.http.metrics;

import io.akkord.actors.statistics.Histogram;
import io.akkord.actors.statistics.OperationTimes;
import io.akkord.actors.statistics.Statistics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Buckets that the node has counted itself. Micrometer's timers would have to be told of each task. */
final class Histograms implements MultiCollector {
    private final Supplier<Statistics> statistics;

    Histograms(Supplier<Statistics> statistics) {
        this.statistics = statistics;
    }

    @Override
    public MetricSnapshots collect() {
        Statistics now = statistics.get();
        Map<String, OperationTimes.Times> operations = now.operations().copy();
        return MetricSnapshots.of(
                named("akkord_journal_write_seconds", "Time until a decision is durable in the journal.")
                        .dataPoint(point(now.journal().times(), Labels.EMPTY))
                        .build(),
                byOperation(
                        named("akkord_task_queue_seconds", "Time that a ready task waited for a slot on its worker."),
                        operations,
                        OperationTimes.Times::queue),
                byOperation(
                        named("akkord_task_run_seconds", "Time for which a task ran."),
                        operations,
                        OperationTimes.Times::run));
    }

    private static HistogramSnapshot.Builder named(String name, String help) {
        return HistogramSnapshot.builder().name(name).help(help);
    }

    private static HistogramSnapshot byOperation(
            HistogramSnapshot.Builder metric,
            Map<String, OperationTimes.Times> operations,
            Function<OperationTimes.Times, Histogram> which) {
        operations.forEach((name, times) -> metric.dataPoint(point(which.apply(times), Labels.of("operation", name))));
        return metric.build();
    }

    private static HistogramDataPointSnapshot point(Histogram histogram, Labels labels) {
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(Histogram.boundsSeconds(), histogram.counts()))
                .sum(histogram.sumSeconds())
                .labels(labels)
                .build();
    }
}

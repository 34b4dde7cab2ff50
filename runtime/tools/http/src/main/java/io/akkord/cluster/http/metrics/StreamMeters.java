package io.akkord.cluster.http.metrics;

import io.akkord.api.internal.StreamFigures;
import io.akkord.cluster.http.metrics.StreamSurvey.Entry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** The metrics of streams. Their series come and go with the streams, so they are not registered one by one. */
record StreamMeters(StreamSurvey survey) implements MultiCollector {
    private static final String PREFIX = "akkord_stream_";
    private static final String LABEL = "stream";

    @Override
    public MetricSnapshots collect() {
        Scrape all = new Scrape(survey.streams());
        return MetricSnapshots.of(
                all.states(),
                all.gauge(
                        "records_per_second",
                        "Records read per second in the last round.",
                        it -> it.state() == StreamFigures.State.RUNNING
                                ? it.figures().rate()
                                : 0),
                all.gauge("lag", "Input that is unread or waits for a sink, in source offsets.", it ->
                        (double) it.figures().lag()),
                all.gauge("held_records", "Records that keyed operators hold back for the watermark.", it ->
                        (double) it.details().held()),
                all.gauge("state_bytes", "Size of the keyed state in the checkpoint store.", it ->
                        (double) it.details().stateBytes()),
                all.gauge(
                        "watermark_timestamp_seconds",
                        "Event time up to which windows have closed.",
                        it -> seconds(it.figures().watermark())),
                all.gauge(
                        "updated_timestamp_seconds",
                        "Time at which the stream's metrics were last updated.",
                        it -> seconds(it.figures().asOf())),
                all.counter(
                        "read_records",
                        "Records read from the sources.",
                        it -> it.figures().read()),
                all.counter(
                        "written_records",
                        "Records written to the sinks.",
                        it -> it.figures().written()),
                all.counter(
                        "late_records",
                        "Records that came after their window had closed.",
                        it -> it.figures().late()),
                all.counter(
                        "poison_records",
                        "Records that could not be processed.",
                        it -> it.figures().poison()),
                all.counter(
                        "accepted_losses",
                        "Losses in sources and sinks that were accepted.",
                        it -> it.details().losses()));
    }

    private static double seconds(Optional<Instant> time) {
        return time.map(known -> known.toEpochMilli() / 1e3).orElse(Double.NaN);
    }

    private record Scrape(Map<String, Entry> streams) {

        GaugeSnapshot states() {
            GaugeSnapshot.Builder metric =
                    GaugeSnapshot.builder().name(PREFIX + "state").help("1 for the state that the stream is in.");
            for (StreamFigures.State state : StreamFigures.State.values()) {
                streams.forEach((stream, entry) -> add(
                        metric, Labels.of(LABEL, stream, "state", Meters.word(state)), entry.state() == state ? 1 : 0));
            }
            return metric.build();
        }

        GaugeSnapshot gauge(String name, String help, ToDoubleFunction<Entry> value) {
            GaugeSnapshot.Builder metric =
                    GaugeSnapshot.builder().name(PREFIX + name).help(help);
            streams.forEach((stream, entry) -> add(metric, Labels.of(LABEL, stream), value.applyAsDouble(entry)));
            return metric.build();
        }

        /** A value that is not known has no series. */
        static void add(GaugeSnapshot.Builder metric, Labels labels, double value) {
            if (!Double.isNaN(value)) {
                metric.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .labels(labels)
                        .value(value)
                        .build());
            }
        }

        CounterSnapshot counter(String name, String help, ToLongFunction<Entry> value) {
            CounterSnapshot.Builder metric =
                    CounterSnapshot.builder().name(PREFIX + name).help(help);
            streams.forEach((stream, entry) -> metric.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                    .labels(Labels.of(LABEL, stream))
                    .value((double) value.applyAsLong(entry))
                    .build()));
            return metric.build();
        }
    }
}

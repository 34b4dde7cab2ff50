package io.akkord.samples.bench.exchange;

import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.Json;
import io.akkord.samples.bench.Medians;
import io.akkord.samples.support.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The runs of one collection at one width, each with its baseline. The times include planning and building the graph. */
final class ExchangeRuns {
    private record Run(double seconds, double cpuSeconds, boolean isRight) {}

    private final ExchangeCase collection;
    private final long rows;
    private final int width;
    private final Tally expected;
    private final List<Run> exchanges = new ArrayList<>();
    private final List<Run> baselines = new ArrayList<>();

    ExchangeRuns(ExchangeCase collection, long rows, int width) {
        this.collection = collection;
        this.rows = rows;
        this.width = width;
        this.expected = new Tally(rows, new RowRange(0, rows, 1, 1).values().sum(), collection.keys(rows));
    }

    void run(Session session, GraphOptions options) {
        baselines.add(time(session, options, () -> collection.baseline(rows, width), 2 * width));
        exchanges.add(time(session, options, () -> collection.exchange(rows, width), width));
    }

    private Run time(Session session, GraphOptions options, Supplier<List<Task<Tally>>> graph, int tasks) {
        Duration cpuBefore = Load.cpuTimeWithChildren();
        long start = System.nanoTime();
        List<Tally> tallies = session.submit(Task.gather(graph.get()), options).await();
        return new Run(
                (System.nanoTime() - start) / 1e9,
                Load.cpuTimeWithChildren().minus(cpuBefore).toNanos() / 1e9,
                tallies.size() == tasks
                        && tallies.stream().filter(tally -> tally.rows() > 0).count() == width
                        && tallies.stream().reduce(Tally::plus).orElseThrow().equals(expected));
    }

    boolean isRight() {
        return Stream.concat(exchanges.stream(), baselines.stream()).allMatch(Run::isRight);
    }

    double netSeconds() {
        return median(exchanges, Run::seconds) - median(baselines, Run::seconds);
    }

    double netCpuSeconds() {
        return median(exchanges, Run::cpuSeconds) - median(baselines, Run::cpuSeconds);
    }

    private static double median(List<Run> runs, Function<Run, Double> figure) {
        return Medians.of(runs.stream().map(figure).toList());
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, %,d x %,d: %.2f s and %.2f s of processor time above the baseline, %s",
                collection.name(),
                width,
                width,
                netSeconds(),
                netCpuSeconds(),
                isRight() ? "right" : "WRONG");
    }

    Json toJson() {
        return Json.object()
                .put("width", width)
                .put("seconds", median(exchanges, Run::seconds))
                .put("cpuSeconds", median(exchanges, Run::cpuSeconds))
                .put("baselineSeconds", median(baselines, Run::seconds))
                .put("baselineCpuSeconds", median(baselines, Run::cpuSeconds));
    }
}

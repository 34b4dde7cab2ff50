package io.akkord.cluster.console.page;

import io.akkord.actors.measure.Measurement;
import io.akkord.actors.measure.Measurement.Change;
import io.akkord.actors.measure.Measurement.Sample;
import io.akkord.actors.measure.Measurement.Settings;
import io.akkord.actors.measure.Measurement.Transfer;
import io.akkord.actors.measure.MeasurementReporter;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.history.RunHistory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Answers from what the nodes have measured. */
final class Measurements {

    private static final int MOST_NODES = 100;
    private static final int MOST_POINTS = 150;
    private static final int MOST_ROWS = 200;
    private static final int MOST_TRANSFERS = 2_000;

    /** A node whose last sample is so much older than that of another has gone. */
    private static final long GONE_MILLIS = 30_000;

    private static final Settings NO_SETTINGS = new Settings("", 0, List.of());

    private record Pair(String from, String to) {}

    private Measurements() {}

    /** Who hears whom by their last samples, what became of members, and the settings. */
    static Json cluster(List<Measurement> all) {
        Map<String, String> nodes = nodesOfWorkers(all);
        long end = all.stream().mapToLong(Measurement::millis).max().orElse(0);
        List<Sample> present = latest(all, Sample.class).values().stream()
                .filter(sample -> end - sample.millis() < GONE_MILLIS)
                .limit(MOST_NODES)
                .toList();
        Map<String, Settings> settings = latest(all, Settings.class);
        return Json.object()
                .put(
                        "views",
                        present.stream()
                                .map(sample -> Json.object()
                                        .put("node", sample.node())
                                        .put("millis", sample.millis())
                                        .put(
                                                "unreachable",
                                                sample.unreachable().stream()
                                                        .map(other -> nodes.getOrDefault(other, other))
                                                        .toList())
                                        .put("settings", json(settings.getOrDefault(sample.node(), NO_SETTINGS))))
                                .toList())
                .put(
                        "changes",
                        only(all, Change.class)
                                .sorted(Comparator.comparingLong(Change::millis).reversed())
                                .limit(MOST_ROWS)
                                .map(Measurements::json)
                                .toList());
    }

    private static List<Json> json(Settings written) {
        return written.settings().stream()
                .map(setting -> Json.object()
                        .put("key", setting.key())
                        .put("value", setting.value())
                        .put("origin", setting.origin()))
                .toList();
    }

    private static Json json(Change change) {
        return Json.object()
                .put("millis", change.millis())
                .put("node", change.node())
                .put("member", change.member())
                .put("what", change.what());
    }

    /** What the nodes did, for whichever graph, from the first event of this one to a moment; at its last, until now if it is open. */
    static Json load(Run run, Query query) {
        long at = Question.at(run, query);
        long from = run.history().after(run.history().firstEvent()).wallMillis();
        RunHistory.Moment moment = run.history().after(at);
        boolean isOpen =
                at == run.history().lastEvent() && !moment.status().state().isFinal();
        long to = isOpen ? Long.MAX_VALUE : moment.wallMillis() + 2 * MeasurementReporter.EVERY.toMillis();
        List<Measurement> all = run.measurements();
        List<Sample> samples = only(all, Sample.class)
                .filter(sample -> sample.millis() >= from && sample.millis() <= to)
                .toList();
        return Json.object()
                .put("fromMillis", from)
                .put(
                        "nodes",
                        samples.stream()
                                .collect(Collectors.groupingBy(Sample::node, TreeMap::new, Collectors.toList()))
                                .values()
                                .stream()
                                .limit(MOST_NODES)
                                .map(Measurements::series)
                                .toList())
                .put("traffic", traffic(samples, nodesOfWorkers(all)));
    }

    private static Json series(List<Sample> own) {
        return Json.object()
                .put("node", own.getFirst().node())
                .put("millis", peaks(own, Sample::millis))
                .put("busySlots", peaks(own, Sample::busySlots))
                .put("cpuPercent", peaks(own, Sample::cpuPercent))
                .put("heapBytes", peaks(own, Sample::heapBytes))
                .put("resultBytes", peaks(own, Sample::resultBytes))
                .put("spilledBytes", peaks(own, Sample::spilledBytes));
    }

    /** Of each stretch that is one point, the highest. */
    private static List<Long> peaks(List<Sample> own, ToLongFunction<Sample> value) {
        int step = (own.size() + MOST_POINTS - 1) / MOST_POINTS;
        return IntStream.iterate(0, first -> first < own.size(), first -> first + step)
                .mapToObj(first -> own.subList(first, Math.min(own.size(), first + step)).stream()
                        .mapToLong(value)
                        .max()
                        .orElseThrow())
                .toList();
    }

    private static List<Json> traffic(List<Sample> samples, Map<String, String> nodes) {
        Map<Pair, Long> sums = new HashMap<>();
        for (Sample sample : samples) {
            sample.received()
                    .forEach((worker, bytes) ->
                            sums.merge(new Pair(nodes.getOrDefault(worker, worker), sample.node()), bytes, Long::sum));
        }
        return sums.entrySet().stream()
                .sorted(Map.Entry.<Pair, Long>comparingByValue().reversed())
                .limit(MOST_ROWS)
                .map(sum -> Json.object()
                        .put("from", sum.getKey().from())
                        .put("to", sum.getKey().to())
                        .put("bytes", sum.getValue()))
                .toList();
    }

    /** The longest of a graph that touch a stretch of time. */
    static List<Transfer> transfers(Run run, long fromMicros, long toMicros) {
        return only(run.measurements(), Transfer.class)
                .filter(each -> each.graph().equals(run.id().value()))
                .filter(each -> each.millis() * 1000 >= fromMicros && each.millis() * 1000 - each.micros() <= toMicros)
                .sorted(Comparator.comparingLong(Transfer::micros).reversed())
                .limit(MOST_TRANSFERS)
                .toList();
    }

    private static Map<String, String> nodesOfWorkers(List<Measurement> all) {
        return only(all, Sample.class).collect(Collectors.toMap(Sample::worker, Sample::node, (first, next) -> next));
    }

    private static <M extends Measurement> Map<String, M> latest(List<Measurement> all, Class<M> kind) {
        return only(all, kind)
                .collect(Collectors.toMap(Measurement::node, each -> each, (first, next) -> next, TreeMap::new));
    }

    static <M extends Measurement> Stream<M> only(List<Measurement> all, Class<M> kind) {
        return all.stream().filter(kind::isInstance).map(kind::cast);
    }
}

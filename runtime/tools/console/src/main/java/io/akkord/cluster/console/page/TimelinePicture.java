package io.akkord.cluster.console.page;

import io.akkord.actors.measure.Measurement.Transfer;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.history.Bars;
import io.akkord.core.history.RunHistory;
import io.akkord.core.history.Runs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A stretch of a graph's time. Times count from the start of its first run. It does not grow with the graph. */
final class TimelinePicture {

    private static final int MOST_STEPS = 2_000;
    private static final int MOST_CELLS = 20_000;
    private static final int MOST_MARKS = 500;

    /** In place of a number, the lane of a worker's transfers. */
    private static final int TRANSFERS = -1;

    private final RunHistory history;
    private final long origin;
    private final List<Json> lanes = new ArrayList<>();
    private final Map<Integer, Integer> firstLanes = new HashMap<>();
    private final Map<String, Integer> transferLanes = new HashMap<>();

    private TimelinePicture(RunHistory history, Set<String> transferring) {
        this.history = history;
        this.origin = history.runs().firstMicros();
        history.runs().lanes().forEach((worker, count) -> {
            String node = history.workers().node(worker);
            firstLanes.put(worker, lanes.size());
            for (int lane = 0; lane < count; lane++) {
                addLane(node, lane);
            }
            if (transferring.contains(node) && transferLanes.putIfAbsent(node, lanes.size()) == null) {
                addLane(node, TRANSFERS);
            }
        });
    }

    static Json of(Run run, Query query) {
        Runs runs = run.history().runs();
        long length = runs.lastMicros() - runs.firstMicros();
        long from = runs.firstMicros() + query.number("from", 0, 0, length);
        long to = runs.firstMicros() + query.number("to", length, 0, length);
        Set<String> transferring = Measurements.transfers(run, runs.firstMicros(), runs.lastMicros()).stream()
                .map(Transfer::node)
                .collect(Collectors.toSet());
        TimelinePicture picture = new TimelinePicture(run.history(), transferring);
        return Json.object()
                .put("lengthMicros", length)
                .put("lanes", picture.lanes)
                .put("bars", picture.bars(from, to))
                .put("transfers", picture.transfers(Measurements.transfers(run, from, to)))
                .put("marks", picture.marks())
                .put("markCount", runs.marks().size());
    }

    private void addLane(String node, int lane) {
        lanes.add(Json.object().put("node", node).put("lane", lane));
    }

    /** Eight numbers each. */
    private List<Number> bars(long from, long to) {
        int steps = Math.clamp(MOST_CELLS / Math.max(1, lanes.size()), 1, MOST_STEPS);
        List<Number> bars = new ArrayList<>();
        for (Bars.Bar bar : Bars.of(history.runs(), from, to, steps)) {
            Runs.Run first = bar.first();
            bars.addAll(List.of(
                    firstLanes.getOrDefault(first.worker(), 0) + first.lane(),
                    first.startMicros() - origin,
                    bar.endMicros() - origin,
                    first.task(),
                    history.shape().groupOf(first.task()),
                    bar.count(),
                    bar.event(),
                    first.waitMicros()));
        }
        return bars;
    }

    private List<Json> transfers(List<Transfer> all) {
        return all.stream()
                .filter(each -> transferLanes.containsKey(each.node()))
                .map(each -> Json.object()
                        .put("lane", transferLanes.getOrDefault(each.node(), 0))
                        .put("from", each.millis() * 1000 - each.micros() - origin)
                        .put("to", each.millis() * 1000 - origin)
                        .put("millis", each.millis())
                        .put("way", each.way().name())
                        .put("task", each.task())
                        .put("bytes", each.bytes()))
                .toList();
    }

    /** Lost workers and epochs first, as there may be more failures than fit. */
    private List<Json> marks() {
        return history.runs().marks().stream()
                .sorted(Comparator.comparing(
                        mark -> mark.kind() == Runs.Mark.Kind.TASK_FAILED || mark.kind() == Runs.Mark.Kind.TRY_FAILED))
                .limit(MOST_MARKS)
                .sorted(Comparator.comparingLong(Runs.Mark::event))
                .map(mark -> Json.object()
                        .put("micros", mark.wallMillis() * 1000 - origin)
                        .put("event", mark.event())
                        .put("text", history.describe(mark)))
                .toList();
    }
}

package io.akkord.actors.measure;

import io.akkord.api.internal.RowCount;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the tasks of queries and streams have produced since a worker's last sample. Safe for use by several threads. */
public final class OutputTally {
    /** These limits keep a sample within one message. What exceeds them is not measured. */
    private static final int MOST_TASKS = 5_000;

    private static final int MOST_GRAPHS = 200;

    private final Map<String, Map<Integer, Long>> rows = new HashMap<>();
    private final Map<String, StreamFigures> rounds = new HashMap<>();
    private int tasks;

    /** Called in the thread of a task whose body has just returned this value. */
    public void returned(String graph, int task, @Nullable Object value) {
        long count = RowCount.take();
        if (value instanceof StreamFigures figures) {
            StandingGraphs.streamOf(graph).ifPresent(stream -> addRound(stream, figures));
        } else if (count != RowCount.NONE) {
            addRows(graph, task, count);
        }
    }

    private synchronized void addRound(String stream, StreamFigures figures) {
        if (rounds.size() < MOST_GRAPHS) {
            rounds.put(stream, figures);
        }
    }

    private synchronized void addRows(String graph, int task, long count) {
        if (tasks < MOST_TASKS && rows.size() < MOST_GRAPHS) {
            tasks++;
            rows.computeIfAbsent(graph, any -> new HashMap<>()).put(task, count);
        }
    }

    synchronized List<Measurement> take(String node, long nowMillis) {
        List<Measurement> all = new ArrayList<>();
        rows.forEach((graph, byTask) -> all.add(new Measurement.Rows(node, nowMillis, graph, byTask)));
        rounds.forEach((stream, figures) -> all.add(new Measurement.Round(
                node,
                figures.asOf().map(Instant::toEpochMilli).orElse(nowMillis),
                stream,
                figures.rate(),
                figures.lag(),
                figures.watermark().map(Instant::toString).orElse(""))));
        rows.clear();
        rounds.clear();
        tasks = 0;
        return all;
    }
}

package io.akkord.cluster.console.page;

import io.akkord.actors.measure.Measurement;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.history.Shape;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the groups of a graph have really done. Times come from the journal, and rows from the measurements, which may lack some. */
final class QueryPlan {
    private long tasks;
    private long counted;
    private long rows;
    private long bytes;
    private long runMicros;
    private long longestMicros;

    private QueryPlan() {}

    static Json of(Run run, Query query) {
        Shape shape = run.history().shape();
        Map<Integer, Long> measured = measuredRows(run);
        List<QueryPlan> groups =
                Stream.generate(QueryPlan::new).limit(shape.groups().size()).toList();
        run.replay(Question.at(run, query), (number, millis, event) -> {
            if (event instanceof GraphEvent.TasksCompleted completed) {
                Completions all = completed.completions();
                for (int i = 0; i < all.count(); i++) {
                    groups.get(shape.groupOf(all.tasks()[i]))
                            .add(all.runMicros()[i], all.sizes()[i], measured.get(all.tasks()[i]));
                }
            }
        });
        return Json.object().put("groups", groups.stream().map(QueryPlan::json).toList());
    }

    /** What was measured before the submission belongs to an earlier graph of the same name. */
    private static Map<Integer, Long> measuredRows(Run run) {
        Map<Integer, Long> byTask = new HashMap<>();
        for (Measurement each : run.measurements()) {
            if (each instanceof Measurement.Rows some
                    && some.graph().equals(run.id().value())
                    && some.millis() >= run.history().state().submittedMillis()) {
                byTask.putAll(some.byTask());
            }
        }
        return byTask;
    }

    private void add(long micros, long size, @Nullable Long produced) {
        tasks++;
        bytes += size;
        runMicros += micros;
        longestMicros = Math.max(longestMicros, micros);
        if (produced != null) {
            counted++;
            rows += produced;
        }
    }

    private Json json() {
        return Json.object()
                .put("tasks", tasks)
                .put("counted", counted)
                .put("rows", rows)
                .put("bytes", bytes)
                .put("runMicros", runMicros)
                .put("longestMicros", longestMicros);
    }
}

package io.akkord.samples.upgrade;

import io.akkord.api.AkkordException;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.GraphEvent.EpochStarted;
import io.akkord.core.supervisor.event.GraphEvent.TasksCompleted;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** What the journal tells of one graph of the load. */
final class GraphPast {

    private static final String CELL = "cell-";

    private final RunRecord run = new RunRecord();
    private final Map<Integer, Long> recordedMillis = new HashMap<>();
    private final List<Build> supervisors = new ArrayList<>();
    private final BiFunction<String, Long, Build> builds;

    private GraphPast(BiFunction<String, Long, Build> builds) {
        this.builds = builds;
    }

    /** @param builds that of a coordinator at a time */
    static GraphPast read(GraphJournal journal, String graph, BiFunction<String, Long, Build> builds) {
        GraphPast past = new GraphPast(builds);
        journal.forEach("graph|" + graph, GraphEventSchema.INSTANCE, past::next).ifPresent(damage -> {
            throw new AkkordException(damage.message());
        });
        return past;
    }

    private void next(StoredEvent<GraphEvent> stored) {
        run.apply(stored);
        if (stored.event() instanceof EpochStarted started) {
            supervisors.add(builds.apply(started.node(), stored.wallMillis()));
        } else if (stored.event() instanceof TasksCompleted completed) {
            for (int task : completed.completions().tasks()) {
                String key = run.graph().hasKey(task) ? run.graph().key(task) : "";
                if (key.startsWith(CELL)) {
                    recordedMillis.putIfAbsent(Integer.valueOf(key.substring(CELL.length())), stored.wallMillis());
                }
            }
        }
    }

    /** When the completion of each cell was recorded, by its number. */
    Map<Integer, Long> recordedMillis() {
        return recordedMillis;
    }

    /** Whether a coordinator of this build has replayed what one of the other build had written. */
    boolean wasTakenOverBy(Build build) {
        return supervisors.stream().dropWhile(build::equals).anyMatch(build::equals);
    }

    boolean hasOwner() {
        return run.graph().taskCount() > 0
                && run.graph().operationAt(0).program().provenance().isPresent();
    }
}

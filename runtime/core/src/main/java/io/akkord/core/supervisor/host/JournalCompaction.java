package io.akkord.core.supervisor.host;

import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import java.util.Map;

/**
 * Bounds the history of a graph that runs for long. Now and then the whole state is recorded again, and the events before the
 * previous such compaction are deleted.
 */
final class JournalCompaction {
    private final GraphContext graph;
    private final GraphScheduler scheduler;
    private boolean isReading;

    JournalCompaction(GraphContext graph) {
        this.graph = graph;
        this.scheduler = graph.scheduler();
    }

    /** An earlier supervisor may have stopped before its deletion was done. */
    void start() {
        deleteBefore(scheduler.firstEvent());
    }

    void recorded(List<GraphEvent> events) {
        if (!events.isEmpty()
                && !isReading
                && !graph.id().isTransient()
                && scheduler.compaction().isDue(graph.host().settings().compaction())) {
            isReading = true;
            graph.readResults(scheduler.compaction().wanted(), this::compact);
        }
        for (GraphEvent event : events) {
            if (event instanceof GraphEvent.ResultsCarried carried && carried.index() == 0) {
                deleteBefore(carried.cutBefore());
            }
        }
    }

    /** The scheduler skips the compaction if it needs a further result by now. */
    private void compact(StoreAnswer<Map<Integer, byte[]>> answer) {
        isReading = false;
        if (answer instanceof StoreAnswer.Done<Map<Integer, byte[]>> read) {
            scheduler.compaction().record(read.value(), graph.wallMillis());
            graph.requestDecision();
        } else {
            graph.warn("the oldest events of graph " + graph.id() + " could not be deleted yet: " + answer.reason());
        }
    }

    private void deleteBefore(long event) {
        if (event > 1) {
            graph.host().history().deleteBefore(event);
        }
    }
}

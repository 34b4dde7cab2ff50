package io.akkord.core.worker.dataflow;

import io.akkord.core.graph.PartColumn;
import io.akkord.core.worker.state.LocalParts;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies of parts, from their arrival to their last reader. A result is awaited and subscribed to as a whole whatever is read of it;
 * only the fetch of a large one is narrowed to the parts that are missing.
 */
public final class PartCopies {

    private final WorkerPort port;
    private final InputSources sources;
    private final Consumer<TaskRow> inputCame;

    PartCopies(WorkerPort port, InputSources sources, Consumer<TaskRow> inputCame) {
        this.port = port;
        this.sources = sources;
        this.inputCame = inputCame;
    }

    /** Counts a reader; whether a copy is there for it. */
    boolean use(LocalTask input, int part) {
        if (part == PartColumn.WHOLE) {
            return false;
        }
        if (input.parts == null) {
            input.parts = new LocalParts();
        }
        input.parts.use(part);
        return input.parts.isHeld(part);
    }

    /** A reader has ended. */
    void leave(WorkerGraph graph, LocalTask input, int part) {
        if (part == PartColumn.WHOLE) {
            return;
        }
        LocalParts parts = Objects.requireNonNull(input.parts);
        if (parts.leave(part)) {
            port.releasePart(graph.id, input.task, part);
        }
        if (parts.users() == 0) {
            input.parts = null;
        }
    }

    /** A reader did not find it in the store. */
    void gone(WorkerGraph graph, LocalTask input, int part) {
        if (input.parts != null && input.parts.drop(part)) {
            port.releasePart(graph.id, input.task, part);
        }
    }

    /**
     * Copies are in the store now. What readers miss that came during the fetch is asked for next.
     *
     * @param graph null if it has been closed since
     */
    public void arrived(String graphId, @Nullable WorkerGraph graph, int task, int[] parts) {
        LocalTask input = graph == null ? null : graph.find(task);
        for (int part : parts) {
            if (input == null || !take(input, part)) {
                port.releasePart(graphId, task, part);
            }
        }
        if (graph != null && input != null) {
            endFetch(graph, input);
        }
    }

    private boolean take(LocalTask input, int part) {
        LocalParts parts = input.parts;
        if (parts == null || !parts.isUsed(part)) {
            return false;
        }
        if (!parts.isHeld(part) && !input.held && !input.mayBeMadeHere()) {
            parts.hold(part, inputCame);
        }
        return parts.isHeld(part);
    }

    private void endFetch(WorkerGraph graph, LocalTask input) {
        input.fetching = false;
        if (!input.isMissed()) {
            input.endAwaiting();
        } else if (input.awaited && !input.held && !input.mayBeMadeHere()) {
            sources.ask(graph, input);
        }
        graph.tidy(input);
        graph.markDirty();
    }
}

package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.log.CoreLog;
import io.akkord.execution.loop.Interference;
import io.akkord.execution.loop.LoopProcess;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Sees what an inline cluster does, and may disturb it. */
public interface ClusterListener extends Interference {
    /**
     * One attempt of a task.
     *
     * @param worker the process that runs it
     */
    record Attempt(LoopProcess worker, TaskRow row, OperationSpec operation) {}

    /**
     * The events of one write to the journal.
     *
     * @param state already includes these events
     */
    record Commit(LoopProcess coordinator, GraphId graph, GraphView state, List<GraphEvent> events) {}

    /** Runs in the task's fiber, right before its operation. */
    default void begins(Attempt attempt) {}

    /** Runs in the task's fiber, right after its operation. */
    default void ends(Attempt attempt, @Nullable Throwable failure) {}

    /** An exception means that the events are not written. */
    default void beforeCommit(Commit commit) throws IOException {}

    /** An exception means that the supervisor gets no confirmation. */
    default void afterCommit(Commit commit) throws IOException {}

    /** Takes the log of the supervisors. */
    default void log(System.Logger.Level level, String message) {
        CoreLog.write(LoggerFactory.getLogger(InlineSession.class), level, message);
    }
}

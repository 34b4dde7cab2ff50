package io.akkord.core.supervisor;

import io.akkord.core.await.Given;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.List;
import java.util.Optional;

/** Where the results of a graph are, for those who answer clients and supply workers. For the scheduler's thread. */
public final class ResultQueries {

    private final GraphView state;
    private final WorkerSessions sessions;

    public ResultQueries(GraphView state, WorkerSessions sessions) {
        this.state = state;
        this.sessions = sessions;
    }

    /** The result of a task, by output name, key or derived key. */
    public TaskResult find(String key) {
        return ResultLookup.find(state, key);
    }

    /** A name as people read it, whatever it was asked by. */
    public String shown(String name) {
        return TaskNames.isByNumber(name) && state.find(name) instanceof NamedTask.Known known
                ? state.graph().key(known.task())
                : name;
    }

    /** The number of the event with the inline result of a task; 0 if it is not inline. */
    public long inlineEvent(int task) {
        return state.tasks().place(task) == TaskTable.PLACE_INLINE
                ? state.tasks().eventNumber(task)
                : 0;
    }

    /** CRC32C of the result of a recorded task, or of a stored value. */
    public int digest(int task) {
        return task >= Given.FIRST_STORED
                ? state.waits().stored().getOrDefault(task, 0)
                : state.tasks().digest(task);
    }

    /** Whether the result of a task is requested. */
    public boolean isOutput(int task) {
        return state.tasks().has(task, TaskTable.OUTPUT);
    }

    /** Names of the outputs in the order of their submission, also of those that wait for tasks to be returned. */
    public List<String> outputNames() {
        List<GraphSegment> sent = state.submission().segments();
        return sent.size() == 1
                ? sent.getFirst().outputNames()
                : sent.stream().flatMap(each -> each.outputNames().stream()).toList();
    }

    /** A worker that holds results, with the present address of its transfer server; empty if it is not linked. */
    public Optional<WorkerInfo> holder(int worker) {
        return Optional.ofNullable(sessions.get(worker)).map(session -> session.info);
    }
}

package io.akkord.core.supervisor;

import io.akkord.api.TaskStatus;
import io.akkord.api.TaskStatus.State;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where single tasks stand, by the truth and by what workers told of their bodies. For the scheduler's thread. */
public final class TaskProgress {
    /** Characters in one page, so that it stays far below the size of a frame. */
    private static final int PAGE_CHARS = 32 * 1024;

    private static final int ROW_CHARS = 32;

    private final GraphView state;
    private final WorkerSessions sessions;

    public TaskProgress(GraphView state, WorkerSessions sessions) {
        this.state = state;
        this.sessions = sessions;
    }

    /** The task of a name, under that name; none if there is none. */
    public List<TaskStatus> named(String name) {
        return ResultLookup.vertex(state, name).stream()
                .mapToObj(vertex -> status(name, vertex))
                .toList();
    }

    /** Returns when each running body began, by task. Workers do not report those that have just begun. */
    public Map<Integer, Long> runningSince() {
        Map<Integer, Long> since = new TreeMap<>();
        for (WorkerSession session : sessions.used()) {
            ExecutingTasks told = session.executing;
            for (int i = 0; i < told.tasks().length; i++) {
                int task = told.tasks()[i];
                if (state.isAttemptAt(task, told.attempts()[i], session.worker)
                        && !session.waitsFor.containsKey(task)) {
                    since.put(task, told.startedNanos()[i]);
                }
            }
        }
        return since;
    }

    /** The tasks from a number on, as many as fit into a message. */
    public List<TaskStatus> page(int from) {
        List<TaskStatus> page = new ArrayList<>();
        for (int task = Math.max(0, from), chars = 0; task < state.tasks().count() && chars < PAGE_CHARS; task++) {
            TaskStatus status = status(state.graph().key(task), task);
            page.add(status);
            chars +=
                    ROW_CHARS + status.key().length() + status.node().orElse("").length();
        }
        return page;
    }

    private TaskStatus status(String key, int vertex) {
        State now = switch (state.halt(vertex)) {
            case TaskTable.FAILED -> State.FAILED;
            case TaskTable.CANCELLED -> State.CANCELLED;
            case TaskTable.BARRED -> State.SKIPPED;
            default -> vertex < 0 ? ofLate(vertex) : ofNumbered(vertex);
        };
        boolean withWorker = now == State.DISPATCHED || now == State.RUNNING;
        return new TaskStatus(
                key,
                now,
                withWorker ? Optional.of(state.workers().node(state.tasks().worker(vertex))) : Optional.empty());
    }

    private State ofLate(int vertex) {
        return state.isEnded() || FailureOrigin.of(state, vertex).isPresent() ? State.SKIPPED : State.WAITING;
    }

    private State ofNumbered(int task) {
        if (state.tasks().isRecorded(task)) {
            return State.COMPLETED;
        }
        if (state.isEnded()) {
            return State.SKIPPED;
        }
        if (!state.tasks().has(task, TaskTable.DISPATCHED)) {
            return State.WAITING;
        }
        WorkerSession session = sessions.get(state.tasks().worker(task));
        boolean runs = session != null && session.executing.flags(state, session.worker, new int[] {task})[0] == 1;
        return runs ? State.RUNNING : State.DISPATCHED;
    }
}

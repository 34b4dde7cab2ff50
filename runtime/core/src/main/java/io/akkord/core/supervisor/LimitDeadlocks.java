package io.akkord.core.supervisor;

import io.akkord.api.GraphRejectedException;
import io.akkord.core.collection.IntList;
import io.akkord.core.coordination.LimitOrder;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.state.GraphView;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Breaks deadlocks on limits by failing the tasks that need a limit held by a body that waits for them. See
 * {@link LimitOrder}.
 */
final class LimitDeadlocks {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final TaskReports reports;
    private final LimitOrder order = new LimitOrder();
    private final IntList called = new IntList();

    LimitDeadlocks(GraphView state, WorkerSessions sessions, TaskReports reports) {
        this.state = state;
        this.sessions = sessions;
        this.reports = reports;
    }

    /** A task with limits has joined the graph. */
    void appended(int task) {
        if (state.calls().of(task) != CallTable.NONE) {
            called.add(task);
        }
    }

    /** Of the tasks that calls have brought. */
    void failNew() {
        for (int task : called.drain()) {
            if (!state.tasks().isFinal(task)) {
                order.refusal(state.graph(), state.calls(), task).ifPresent(why -> fail(task, why));
            }
        }
    }

    /** Of tasks that were submitted, and are waited for now. Costs as much as the holders wait for. */
    void failHidden() {
        Map<Integer, Integer> awaited = new TreeMap<>();
        sessions.used()
                .forEach(session -> session.waitsFor.forEach((task, call) -> {
                    if (state.attemptAt(task, session.worker) > 0) {
                        awaited.put(task, state.answerOf(call));
                    }
                }));
        awaited.keySet().stream()
                .filter(task -> !LimitOrder.held(state.graph().options(task)).isEmpty())
                .forEach(holder -> failAwaitedBy(holder, awaited));
    }

    /** @param awaited the vertex that each waiting body waits for */
    private void failAwaitedBy(int holder, Map<Integer, Integer> awaited) {
        Set<Integer> seen = new HashSet<>();
        IntList open = new IntList();
        open.add(Objects.requireNonNull(awaited.get(holder)));
        while (!open.isEmpty()) {
            int vertex = open.removeLast();
            if (!seen.add(vertex)
                    || (vertex >= 0
                            && state.tasks().isFinal(vertex)
                            && !state.tasks().isRerun(vertex))) {
                continue;
            }
            state.inputs(vertex).forEach(open::add);
            Optional.ofNullable(awaited.get(vertex)).ifPresent(open::add);
            if (vertex >= 0) {
                order.refusal(state.graph(), holder, state.graph().options(vertex))
                        .ifPresent(why -> fail(vertex, why));
            }
        }
    }

    private void fail(int task, String why) {
        reports.unsatisfiable(task, Failure.of(GraphRejectedException.class.getName(), why));
    }
}

package io.akkord.core.supervisor;

import io.akkord.api.internal.Affinity;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.load.WorkerHealth;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.state.GraphView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps tasks away from the workers on which they, or other tasks of their operations, have failed. */
final class FailingWorkers {

    private static final int FAILURES_IN_A_ROW = 3;
    private static final long MEMORY_NANOS = 10_000_000_000L;

    private record Streak(int failures, long lastNanos) {}

    private final Map<Integer, Streak> streaks = new HashMap<>();
    private final GraphView state;
    private final Recorder recorder;
    private final WorkerSessions sessions;
    private final Supplier<GraphLoad> graph;
    private Exclusions exclusions;

    FailingWorkers(GraphView state, Recorder recorder, Supplier<GraphLoad> graph) {
        this.state = state;
        this.recorder = recorder;
        this.sessions = recorder.sessions();
        this.graph = graph;
        this.exclusions = new Exclusions(state, recorder, new WorkerHealth());
    }

    void connect(WorkerHealth shared) {
        exclusions = new Exclusions(state, recorder, shared);
    }

    /** Takes a failure before it is recorded. */
    void failed(WorkerSession session, ToSupervisor.Failed report, long nowNanos) {
        int task = report.task();
        if (!state.isAttemptAt(task, report.attempt(), session.worker)) {
            return;
        }
        streaks.merge(
                session.worker, new Streak(1, nowNanos), (before, one) -> new Streak(before.failures() + 1, nowNanos));
        // A body with calls may only pass on what has failed on another worker.
        if (sessions.all().size() > 1 && state.calls().lastBy(task) == CallTable.NONE) {
            exclusions.failed(session, report, nowNanos);
        }
        if (state.retries().failedOn(task).contains(session.worker)) {
            movePartition(task);
        }
    }

    /** A partition that moves loses its cached state, so it does so only when a task fails twice on its worker. */
    private void movePartition(int task) {
        Affinity.of(state.graph().options(task))
                .ifPresent(partition -> alternatives(task)
                        .filter(other -> !state.retries().failedOn(task).contains(other.worker))
                        .findFirst()
                        .or(() -> alternatives(task)
                                .filter(other -> other.worker != state.tasks().worker(task))
                                .findFirst())
                        .ifPresent(other -> graph.get().rebind(partition, other.worker)));
    }

    /** Takes completions before they are recorded. */
    void completed(WorkerSession session, Completions batch, long nowNanos) {
        streaks.remove(session.worker);
        exclusions.completed(session, batch, nowNanos);
    }

    /** Applies the present exclusions. It precedes the dispatches of each decision. */
    void advance(long nowNanos) {
        exclusions.apply(nowNanos);
    }

    /** Describes the exclusions that concern this graph. */
    Optional<String> message() {
        return exclusions.message();
    }

    /** Whether tasks keep failing on a worker. It then looks free, and must not attract stalled tasks before it can be excluded. */
    boolean contains(int worker, long nowNanos) {
        Streak streak = streaks.get(worker);
        return streak != null && streak.failures() >= FAILURES_IN_A_ROW && nowNanos - streak.lastNanos() < MEMORY_NANOS;
    }

    /**
     * Whether a task should go to another worker that can run it, because this one is excluded or the task has failed there. A task
     * that has failed everywhere avoids only the worker of its last try.
     */
    boolean avoids(int task, int worker) {
        WorkerSession session = sessions.get(worker);
        if (session != null && session.excludedOperations.get(state.graph().operationRow(task))) {
            return alternatives(task).findAny().isPresent();
        }
        List<Integer> failed = state.retries().failedOn(task);
        if (!failed.contains(worker)) {
            return false;
        }
        boolean wasLast = failed.getLast() == worker;
        return alternatives(task).anyMatch(other -> wasLast ? other.worker != worker : !failed.contains(other.worker));
    }

    private Stream<WorkerSession> alternatives(int task) {
        int operation = state.graph().operationRow(task);
        return sessions.all().stream()
                .filter(session -> session.adopted
                        && session.drain == null
                        && !session.refusedOperations.get(operation)
                        && !session.excludedOperations.get(operation)
                        && Restrictions.missing(state.graph().options(task), session.info)
                                .isEmpty());
    }

    /** Whether {@link #avoids} may hold for one of the task's allowed workers, among which the excluded ones are not. */
    boolean concerns(int task) {
        return !state.retries().failedOn(task).isEmpty();
    }
}

package io.akkord.core.supervisor;

import io.akkord.api.TaskOptions;
import io.akkord.core.supervisor.state.GraphView;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives a copy to another worker of a task whose body has been running much longer than its like, if a slot there is
 * idle: the first durable completion wins, and the other attempt is cancelled. After the backup tasks of MapReduce (Dean
 * and Ghemawat, 2004), but by what the operation took before instead of by the end of a phase. Off unless the graph's
 * options say how many times the expected run time is too long.
 *
 * <p>Only pure tasks whose inputs are all recorded are copied, once an attempt: so neither completion is ever held back.
 */
final class Speculation {

    private static final long EACH_NANOS = 1_000_000_000L;

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Dispatcher dispatcher;
    private long lookedAt;
    private boolean looked;

    Speculation(GraphView state, WorkerSessions sessions, Dispatcher dispatcher) {
        this.state = state;
        this.sessions = sessions;
        this.dispatcher = dispatcher;
    }

    /** Copies what runs too long, about once a second. */
    void copyStragglers(long nowNanos) {
        if (state.isEnded() || state.options().speculation() == 0 || (looked && nowNanos - lookedAt < EACH_NANOS)) {
            return;
        }
        looked = true;
        lookedAt = nowNanos;
        // A copy may go to a worker that was not used before.
        for (WorkerSession session : List.copyOf(sessions.used())) {
            ExecutingTasks executing = session.executing;
            for (int i = 0; i < executing.tasks().length; i++) {
                int task = executing.tasks()[i];
                long micros = (nowNanos - executing.startedNanos()[i]) / 1000;
                if (isStraggler(session.worker, task, executing.attempts()[i], micros)) {
                    copy(task, session.worker);
                }
            }
        }
    }

    private boolean isStraggler(int worker, int task, int attempt, long micros) {
        return task >= 0
                && task < state.tasks().count()
                && state.attemptAt(task, worker) == attempt
                && state.copies().get(task) == null
                && !state.tasks().isRecorded(task)
                && state.tasks().openInputs(task) == 0
                && !state.graph().options(task).impure()
                && dispatcher.inputsComing(task)
                && isTooLong(task, micros);
    }

    private boolean isTooLong(int task, long micros) {
        long expected = state.graph()
                .options(task)
                .expectedRun()
                .map(Duration::toMillis)
                .map(millis -> millis * 1000)
                .orElseGet(() -> (long) state.costs().runMicros(state.graph().operationRow(task), -1));
        return expected >= 0 && micros > state.options().speculation() * expected;
    }

    private void copy(int task, int except) {
        @Nullable WorkerSession best = null;
        long second = Long.MAX_VALUE;
        for (WorkerSession session : sessions.all()) {
            if (session.worker != except && hasIdleSlot(session) && mayRun(session, task)) {
                if (best == null || load(session) < load(best)) {
                    second = best == null ? second : load(best);
                    best = session;
                } else {
                    second = Math.min(second, load(session));
                }
            }
        }
        if (best != null) {
            dispatcher.copy(task, best.worker, load(best), second);
        }
    }

    private boolean hasIdleSlot(WorkerSession session) {
        return session.adopted
                && session.drain == null
                && !session.executing.paused()
                && state.workers().inFlight(session.worker)
                                + dispatcher
                                        .balancer()
                                        .neighbours()
                                        .of(session.worker)
                                        .tasks()
                        < session.info.slots();
    }

    private boolean mayRun(WorkerSession session, int task) {
        TaskOptions options = state.graph().options(task);
        return Restrictions.missing(options, session.info).isEmpty()
                && !session.refusedOperations.get(state.graph().operationRow(task))
                && !dispatcher.balancer().failing().avoids(task, session.worker);
    }

    private long load(WorkerSession session) {
        return state.workers().inFlight(session.worker) * 1000L / session.info.slots();
    }
}

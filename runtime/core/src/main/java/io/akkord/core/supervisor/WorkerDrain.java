package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.collection.LongList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets workers leave without a loss. One that says that it is about to gets no more tasks, gives back what it has not
 * started, runs what it has, and goes when nothing that is wanted is with it alone: results that no journal and no
 * checkpoint has are fetched by other workers, the one that waits for them if there is one, else the one that was asked for
 * the fewest bytes. Nothing is run again by it, unless no other worker is there. A worker does not wait for ever; what it leaves behind then is lost as with
 * its death. Looking at a leaving worker takes time in proportion to the tasks, at most every tenth of a second.
 */
final class WorkerDrain {

    private static final long LOOK_NANOS = 100_000_000L;

    /** What one worker is asked to keep in one message. */
    private static final int MOST_AT_A_TIME = 4096;

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final WorkerArrivals arrivals;
    /** What is on its way to another worker, by task. Made anew in every life, as sessions are. */
    private final TreeMap<Integer, Moving> moving = new TreeMap<>();

    private Set<String> announced = Set.of();

    /** A result that one worker was asked to fetch from another and to keep. */
    private record Moving(WorkerSession from, WorkerSession to) {}

    WorkerDrain(GraphView state, WorkerSessions sessions, Recorder recorder, WorkerArrivals arrivals) {
        this.arrivals = arrivals;
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
    }

    /** Ids of all registered workers that are about to leave. */
    void announced(Set<String> workerIds) {
        announced = workerIds;
    }

    /** Takes every leaving worker a step further. */
    void advance(long nowNanos) {
        if (announced.isEmpty() && moving.isEmpty()) {
            return;
        }
        revoke();
        for (WorkerSession session : List.copyOf(sessions.all())) {
            if (session.adopted && announced.contains(session.info.workerId())) {
                look(session, progress(session), nowNanos);
            }
        }
    }

    /** Begins it if this is the first that is heard of it. */
    private DrainProgress progress(WorkerSession session) {
        DrainProgress progress = session.drain;
        return progress == null ? begin(session) : progress;
    }

    private DrainProgress begin(WorkerSession session) {
        DrainProgress progress = sessions.leave(session);
        if (session.used) {
            recorder.record(new GraphEvent.WorkerLeaving(session.worker));
        }
        tell(session, new ToWorker.HandBack());
        return progress;
    }

    private void look(WorkerSession session, DrainProgress progress, long nowNanos) {
        if (progress.told || nowNanos < progress.nextLookNanos) {
            return;
        }
        progress.nextLookNanos = nowNanos + LOOK_NANOS;
        IntList alone = heldAlone(session.worker);
        progress.tasksLeft = state.workers().inFlight(session.worker);
        progress.resultsLeft = alone.size();
        move(session, alone);
        // A coordinator that has just started may hear from the leaving worker before it hears from those that stay.
        boolean nobodyStays = sessions.all().stream().noneMatch(each -> each.drain == null)
                && arrivals.missing().isEmpty();
        if (progress.tasksLeft == 0 && (alone.isEmpty() || nobodyStays)) {
            progress.told = true;
            tell(session, new ToWorker.MayLeave());
        }
    }

    /** A worker that was not told of the graph does not wait for its word either. */
    private void tell(WorkerSession session, ToWorker message) {
        if (session.opened) {
            recorder.send(session.worker, message);
        }
    }

    private IntList heldAlone(int worker) {
        IntList alone = new IntList();
        for (int task = 0;
                task < state.counts().dispatchedEnd() && state.workers().held(worker) > 0;
                task++) {
            if (state.isHeldAlone(task, worker)) {
                alone.add(task);
            }
        }
        return alone;
    }

    /**
     * What was to be kept and is not wanted any more, or comes from or to a worker that is not what it was, is dropped when
     * it comes. If it has come already, its worker's word that it has is not taken any more.
     */
    private void revoke() {
        TasksByWorker dropped = new TasksByWorker();
        moving.entrySet().removeIf(entry -> {
            int task = entry.getKey();
            Moving move = entry.getValue();
            boolean goesOn = isPresent(move.from()) && stays(move.to()) && state.isHeldAlone(task, move.from().worker);
            if (!goesOn && isPresent(move.to()) && !isMakingIt(task, move.to().worker)) {
                dropped.add(move.to().worker, task);
            }
            return !goesOn;
        });
        dropped.drain(worker -> true, (worker, tasks) -> recorder.drop(worker, new ToWorker.Release(tasks)));
    }

    private boolean isPresent(WorkerSession session) {
        return sessions.get(session.worker) == session;
    }

    private boolean stays(WorkerSession session) {
        return isPresent(session) && session.adopted && session.drain == null;
    }

    private void move(WorkerSession from, IntList alone) {
        Map<Integer, Long> bytes = new HashMap<>();
        TreeMap<Integer, IntList> asked = new TreeMap<>();
        for (int i = 0; i < alone.size(); i++) {
            int task = alone.get(i);
            WorkerSession target = moving.containsKey(task) ? null : target(task, bytes);
            if (target != null) {
                moving.put(task, new Moving(from, target));
                asked.computeIfAbsent(target.worker, worker -> new IntList()).add(task);
            }
        }
        asked.forEach((target, tasks) -> ask(target, from.worker, tasks.toArray()));
    }

    private void ask(int target, int from, int[] tasks) {
        for (int at = 0; at < tasks.length; at += MOST_AT_A_TIME) {
            int[] some = java.util.Arrays.copyOfRange(tasks, at, Math.min(tasks.length, at + MOST_AT_A_TIME));
            int[] sources = new int[some.length];
            java.util.Arrays.fill(sources, from);
            recorder.send(target, new ToWorker.KeepResults(some, sources));
        }
    }

    /** Who is to keep a result; null if there is nobody. */
    private @Nullable WorkerSession target(int task, Map<Integer, Long> bytes) {
        WorkerSession best = reader(task);
        if (best == null) {
            for (WorkerSession session : sessions.all()) {
                boolean fewer =
                        best == null || bytes.getOrDefault(session.worker, 0L) < bytes.getOrDefault(best.worker, 0L);
                best = fewer && stays(session) ? session : best;
            }
        }
        if (best != null) {
            bytes.merge(best.worker, 1L + state.tasks().size(task), Long::sum);
        }
        return best;
    }

    /** A worker that waits for the result anyway; null if none does. */
    private @Nullable WorkerSession reader(int task) {
        for (int edge = state.graph().firstDependent(task);
                edge >= 0;
                edge = state.graph().nextDependent(edge)) {
            int dependent = state.graph().dependent(edge);
            WorkerSession session = state.tasks().has(dependent, TaskTable.DISPATCHED)
                            && !state.graph().exchanges().contains(dependent)
                    ? sessions.get(state.tasks().worker(dependent))
                    : null;
            if (session != null && stays(session)) {
                return session;
            }
        }
        return null;
    }

    /** A worker has fetched results that it was asked for: from now on it is their holder, if they are still wanted. */
    void kept(WorkerSession session, ToSupervisor.Kept report) {
        IntList adopted = new IntList();
        LongList sizes = new LongList();
        IntList dropped = new IntList();
        for (int i = 0; i < report.tasks().length; i++) {
            int task = report.tasks()[i];
            Moving move = moving.get(task);
            if (move == null || move.to() != session) {
                continue;
            }
            moving.remove(task);
            if (isToMove(task)) {
                adopted.add(task);
                sizes.add(report.sizes()[i]);
            } else if (!state.isHolder(task, session.worker) && !isMakingIt(task, session.worker)) {
                dropped.add(task);
            }
        }
        if (!adopted.isEmpty()) {
            recorder.record(new GraphEvent.ResultsAdopted(session.worker, adopted.toArray(), sizes.toArray()));
            tellConsumers(adopted);
        }
        if (!dropped.isEmpty()) {
            recorder.drop(session.worker, new ToWorker.Release(dropped.toArray()));
        }
    }

    /** Whether it may have a result of its own by the time that it hears from us; that one is not to be dropped. */
    private boolean isMakingIt(int task, int worker) {
        return state.attemptAt(task, worker) > 0;
    }

    private boolean isToMove(int task) {
        int holder = state.tasks().worker(task);
        WorkerSession session = holder == TaskTable.NO_WORKER ? null : sessions.get(holder);
        return state.tasks().isRecorded(task)
                && !state.tasks().has(task, TaskTable.DISPATCHED | TaskTable.FAILED | TaskTable.BARRED)
                && (state.tasks().isWanted(task) || state.isKept(task))
                && !state.tasks().isDurable(task)
                && (session == null || session.drain != null);
    }

    private void tellConsumers(IntList results) {
        SourceUpdates moves = new SourceUpdates(state);
        for (int i = 0; i < results.size(); i++) {
            moves.addForConsumers(results.get(i));
        }
        moves.send(recorder);
    }

    /** What people are told: who leaves, and what keeps it. */
    Optional<String> message() {
        StringBuilder text = new StringBuilder();
        for (WorkerSession session : sessions.used()) {
            DrainProgress progress = session.drain;
            if (progress != null) {
                text.append(text.isEmpty() ? "" : "; ").append("worker ").append(session.info.node());
                text.append(
                        progress.told
                                ? " may leave"
                                : " leaves: " + progress.tasksLeft
                                        + (progress.tasksLeft == 1 ? " task is" : " tasks are")
                                        + " still running there, " + progress.resultsLeft
                                        + (progress.resultsLeft == 1 ? " result is" : " results are")
                                        + " moving to other workers");
            }
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.toString());
    }
}

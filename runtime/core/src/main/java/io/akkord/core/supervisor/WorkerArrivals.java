package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides what the coming and going of workers means for one graph: links, numbers, and the verdict of loss.
 *
 * <p>Workers that the journal names and that do not come back within the grace are lost. A task is dispatched anew only
 * after its worker was adopted without it (see {@link Adoption}) or lost.
 */
final class WorkerArrivals {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private final TaskReports reports;

    /** No number is given twice in one life, even if it was never recorded. */
    private int nextNumber;

    WorkerArrivals(GraphView state, WorkerSessions sessions, Recorder recorder, TaskReports reports) {
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
        this.reports = reports;
    }

    /** Takes the present list of registered workers. */
    void registered(List<WorkerInfo> present) {
        Map<String, WorkerInfo> byId = new LinkedHashMap<>(2 * present.size());
        present.forEach(info -> byId.put(info.workerId(), info));
        for (WorkerSession session : List.copyOf(sessions.all())) {
            WorkerInfo now = byId.get(session.info.workerId());
            if (now == null || now.registration() != session.info.registration()) {
                // With a new registration but the same actor system, its lease had ended: it was given up before.
                close(session.worker, now == null || now.incarnation() == session.info.incarnation());
            } else {
                byId.remove(now.workerId());
            }
        }
        byId.values().forEach(this::begin);
        sessions.used().forEach(recorder::askForRetries);
    }

    private void begin(WorkerInfo info) {
        int worker = state.workers().find(info.workerId());
        if (worker < 0 && state.timeline().hasLostWork()) {
            askUnknown(info);
        } else if (worker < 0) {
            beginAnew(info);
        } else {
            recorder.open(resume(worker, info));
            recorder.tellMoved(worker);
        }
    }

    private WorkerSession resume(int worker, WorkerInfo info) {
        WorkerSession session = new WorkerSession(worker, info, false);
        sessions.put(session);
        sessions.use(session);
        return session;
    }

    /** Lost commits may have given tasks to any worker. Its inventory confirms that it has dropped them. */
    private void askUnknown(WorkerInfo info) {
        WorkerSession session = new WorkerSession(state.workers().nextFree(nextNumber), info, false);
        nextNumber = session.worker + 1;
        sessions.put(session);
        recorder.open(session);
    }

    /** A worker that the journal does not name was never told of the graph. It is recorded when there is something to tell. */
    private void beginAnew(WorkerInfo info) {
        WorkerSession session = new WorkerSession(state.workers().nextFree(nextNumber), info, true);
        nextNumber = session.worker + 1;
        sessions.put(session);
        sessions.adopt(session);
        if (state.workers().findAny(info.workerId()) >= 0) {
            // It has the former code, and drops its attempts now, whether or not it is given new ones.
            recorder.open(session);
        }
    }

    private void close(int worker, boolean lost) {
        WorkerSession session = sessions.get(worker);
        ExecutingTasks executing = session == null ? ExecutingTasks.NOTHING : session.executing;
        sessions.remove(worker);
        if (!state.workers().contains(worker)) {
            return;
        }
        reports.forgetWorker(worker);
        recorder.instruct(new Instruction.CloseLink(worker));
        if (lost) {
            lose(worker, executing);
        }
    }

    boolean knowsAny(List<WorkerInfo> workers) {
        return workers.stream().anyMatch(info -> state.workers().findAny(info.workerId()) >= 0);
    }

    /** The graph has ended: whoever has something of it is told so once, and those who come back later too. */
    void closeGraph(List<WorkerInfo> present) {
        for (WorkerInfo info : present) {
            int worker = state.workers().findAny(info.workerId());
            WorkerSession session = worker < 0 ? null : sessions.get(worker);
            if (worker >= 0 && (session == null || session.info.registration() != info.registration())) {
                resume(worker, info).opened = true;
                recorder.instruct(new Instruction.OpenLink(worker, info));
            }
        }
        for (WorkerSession session : sessions.used()) {
            if (session.opened && !session.closed) {
                session.closed = true;
                recorder.send(session.worker, new ToWorker.CloseGraph());
            }
        }
    }

    /** Gives up all workers with what they have of the graph. */
    void loseAll() {
        IntStream.range(0, state.workers().count()).forEach(this::lose);
    }

    /** Gives up a worker that has not come back in this life, so that nobody knows what it was running. */
    void lose(int worker) {
        lose(worker, ExecutingTasks.NOTHING);
    }

    /** Gives up a worker: its attempts go back to the queue, its results are gone. */
    private void lose(int worker, ExecutingTasks executing) {
        if (!state.workers().isInvolved(worker) && !state.workers().isAdopted(worker)) {
            return;
        }
        List<int[]> readers = new ArrayList<>();
        int[] attempts = attemptsOf(worker, readers);
        int[] producers = IntStream.range(0, state.counts().dispatchedEnd())
                .filter(task -> state.graph().exchanges().fedBy(task).length > 0 && state.isHolder(task, worker))
                .toArray();
        recorder.record(new GraphEvent.WorkerLost(worker, attempts, executing.flags(state, worker, attempts)));
        SourceUpdates moves = new SourceUpdates(state);
        for (int[] reader : readers) {
            moves.addForWorkersOf(reader[0], reader[1]);
        }
        for (int producer : producers) {
            moves.addForExchangesOf(producer, any -> true);
        }
        moves.addForSurvivors(attempts);
        moves.send(recorder);
    }

    /** Tasks that the worker has; fills in (task, input) of tasks elsewhere that may wait for what it holds. */
    private int[] attemptsOf(int worker, List<int[]> readers) {
        IntList attempts = new IntList();
        for (int task = 0; task < state.counts().dispatchedEnd(); task++) {
            if (!state.tasks().has(task, TaskTable.DISPATCHED)) {
                continue;
            }
            if (state.attemptAt(task, worker) > 0) {
                attempts.add(task);
            }
            if (state.tasks().worker(task) == worker && state.copies().get(task) == null) {
                continue;
            }
            for (int at = state.graph().inputStart(task); at < state.graph().inputEnd(task); at++) {
                if (state.isHolder(state.graph().input(at), worker)) {
                    readers.add(new int[] {task, state.graph().input(at)});
                }
            }
        }
        return attempts.toArray();
    }

    /** Workers that the journal names, that hold or run something, and that have not come back. */
    List<Integer> missing() {
        List<Integer> gone = new ArrayList<>();
        for (int worker = state.workers().next(0);
                worker >= 0;
                worker = state.workers().next(worker + 1)) {
            if (state.workers().isInvolved(worker) && sessions.get(worker) == null) {
                gone.add(worker);
            }
        }
        return gone;
    }
}

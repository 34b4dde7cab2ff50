package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Workers that do not reach each other. Both go on; what one of them waits for, and only the other has, is made again where it
 * can have it. If nobody may make it there it waits for the link. Not part of the truth: workers tell it in every life.
 */
final class BrokenLinks {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    /** Who must reach the worker that makes a result again, by task. */
    private final TreeMap<Integer, Integer> readers = new TreeMap<>();
    /** The tasks that were made again for more than one worker. */
    private final BitSet contested = new BitSet();

    BrokenLinks(GraphView state, WorkerSessions sessions, Recorder recorder) {
        this.recorder = recorder;
        this.state = state;
        this.sessions = sessions;
    }

    void reported(WorkerSession session, ToSupervisor.Unreachable report) {
        BitSet now = new BitSet();
        for (String workerId : report.workerIds()) {
            WorkerSession other = sessions.find(workerId);
            int worker = other != null ? other.worker : state.workers().find(workerId);
            if (worker >= 0) {
                now.set(worker);
            }
        }
        BitSet news = (BitSet) now.clone();
        news.andNot(session.unreachable);
        session.unreachable = now;
        if (sessions.used().stream().allMatch(each -> each.unreachable.isEmpty())) {
            readers.clear();
            contested.clear();
        }
        if (!news.isEmpty()) {
            haveAsked(session.worker, news);
        }
    }

    /**
     * A holder's word does not get through to those who wait for it. They may not know, as their own questions were heard: they are
     * told again where to ask, and get no answer.
     */
    private void haveAsked(int holder, BitSet waiting) {
        SourceUpdates moves = new SourceUpdates(state);
        for (int task = 0; task < state.counts().dispatchedEnd(); task++) {
            if (state.tasks().has(task, TaskTable.DISPATCHED)) {
                haveAsked(task, holder, waiting, moves);
            }
            if (state.tasks().worker(task) == holder) {
                moves.addForExchangesOf(task, waiting::get);
            }
        }
        moves.send(recorder);
    }

    private void haveAsked(int task, int holder, BitSet waiting, SourceUpdates moves) {
        for (int at = state.graph().inputStart(task); at < state.graph().inputEnd(task); at++) {
            int input = state.graph().input(at);
            if (state.tasks().worker(input) == holder) {
                moves.addForWorkersOf(task, input, waiting::get);
            }
        }
    }

    /** Whether one of two workers says that it gets nothing from the other. What is no worker's number is in everybody's reach. */
    boolean isBroken(int one, int other) {
        return one >= 0 && other >= 0 && (misses(one, other) || misses(other, one));
    }

    private boolean misses(int one, int other) {
        WorkerSession session = sessions.get(one);
        return session != null && session.unreachable.get(other);
    }

    /** Whether a result that a worker cannot have from its holder can only wait there: it is not stored, and nobody else may make it. */
    boolean mustWait(int task, int reader, int holder) {
        return isBroken(reader, holder)
                && !state.tasks().isDurable(task)
                && sessions.all().stream().noneMatch(session -> mayMake(session, task, reader));
    }

    private boolean mayMake(WorkerSession session, int task, int reader) {
        return session.adopted
                && session.drain == null
                && !isBroken(session.worker, reader)
                && !session.refusedOperations.get(state.graph().operationRow(task))
                && Restrictions.missing(state.graph().options(task), session.info)
                        .isEmpty();
    }

    /** A result is made again for a worker that cannot have it from its holder, and with it all that is made again for it. */
    void madeFor(int task, int reader, int holder) {
        IntList next = new IntList();
        Set<Integer> exchanges = new HashSet<>();
        if (isBroken(reader, holder)) {
            next.add(task);
        }
        while (!next.isEmpty()) {
            int made = next.removeLast();
            Integer before = readers.put(made, reader);
            if (before != null && before != reader) {
                contested.set(made);
            }
            for (int at = state.graph().inputStart(made); at < state.graph().inputEnd(made); at++) {
                int input = state.graph().input(at);
                if (state.graph().exchanges().contains(input)
                        ? exchanges.add(input)
                        : state.tasks().has(input, TaskTable.QUEUED) && readers.getOrDefault(input, -1) != reader) {
                    next.add(input);
                }
            }
        }
    }

    /** Whether a task is made again for somebody who reaches not all workers. */
    boolean concerns(int task) {
        return readers.containsKey(task);
    }

    /**
     * Whether a result must be stored, where every worker can read it. It has only one holder, so workers that do not reach each other would
     * otherwise take it from each other again and again.
     */
    boolean isContested(int task) {
        return contested.get(task);
    }

    /** Whether the result of a task would be out of reach for whom it is made, if this worker made it. */
    boolean partsFromReader(int task, int worker) {
        Integer reader = readers.get(task);
        return reader != null && isBroken(worker, reader);
    }

    /** What people are told; empty if all workers reach each other. */
    Optional<String> message() {
        for (WorkerSession session : sessions.used()) {
            for (int other = session.unreachable.nextSetBit(0);
                    other >= 0;
                    other = session.unreachable.nextSetBit(other + 1)) {
                WorkerSession second = sessions.get(other);
                if (second != null) {
                    return Optional.of("workers " + session.info.node() + " and " + second.info.node()
                            + " cannot reach each other" + more()
                            + ": the results that they need from each other are recomputed on a reachable"
                            + " worker, or their tasks wait for the connection");
                }
            }
        }
        return Optional.empty();
    }

    private String more() {
        long pairs = sessions.used().stream()
                .flatMapToInt(session -> session.unreachable.stream()
                        .filter(other -> sessions.get(other) != null)
                        .filter(other -> session.worker < other || !misses(other, session.worker)))
                .count();
        return pairs > 1 ? ", and " + (pairs - 1) + " more pairs" : "";
    }
}

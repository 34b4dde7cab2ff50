package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Moves tasks that have not started from a worker with a backlog to one with an idle slot: retract, then run. The busy
 * worker is asked to give some back, one question at a time; what it gives is recorded and dispatched anew, so that no
 * task is run twice by it. Which ones is the worker's choice, since only it knows what has started: those that it would
 * run last. After the idea of work stealing (Blumofe and Leiserson 1999), but decided by the supervisor, who knows where
 * the inputs are.
 */
final class Stealing {

    /** Workers that are asked in one decision. */
    private static final int MOST_QUESTIONS = 8;

    private final GraphView state;
    private final Recorder recorder;
    private final List<WorkerSession> answered = new ArrayList<>();

    Stealing(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
    }

    /** Asks for half of what waits where most waits, if a slot idles that nothing else is there for. */
    void ask(LiveCandidates candidates) {
        // The idle slot may be one that the tasks avoid. They would come back, so only the balancer moves them.
        if (recorder.sessions().hasExclusions() || !state.retries().byTask().isEmpty()) {
            return;
        }
        for (int questions = 0; questions < MOST_QUESTIONS && candidates.anyFreeSlot(); questions++) {
            int busiest = candidates.busiest();
            if (busiest < 0) {
                return;
            }
            WorkerSession session = candidates.session(busiest);
            int surplus = candidates.ready(busiest) - session.info.slots();
            session.retracting = true;
            candidates.touch(session.worker);
            recorder.send(session.worker, new ToWorker.Retract((surplus + 1) / 2));
        }
    }

    /** A worker has answered: what it gave back and is still its own to give waits to be dispatched anew. */
    void retracted(WorkerSession session, ToSupervisor.Retracted report) {
        session.retracting = false;
        answered.add(session);
        if (state.pause().isPresent()) {
            loseEffects(session.worker, report);
        }
        takeBack(session.worker, report.tasks(), report.attempts());
    }

    /** A worker that shuts down also gives back what has started, which must not count as recalled by the pause. */
    private void loseEffects(int worker, ToSupervisor.Retracted report) {
        int[] effects = IntStream.range(0, report.tasks().length)
                .filter(i -> state.isAttemptAt(report.tasks()[i], report.attempts()[i], worker))
                .map(i -> report.tasks()[i])
                .filter(task -> state.graph().options(task).effect())
                .toArray();
        if (effects.length > 0) {
            recorder.record(new GraphEvent.ResultsMissing(worker, new int[0], effects));
        }
    }

    /** A worker will not run what it was given: what of that is still its own is returned, and waits to be dispatched anew. */
    int[] takeBack(int worker, int[] tasks, int[] attempts) {
        IntList given = new IntList();
        for (int i = 0; i < tasks.length; i++) {
            if (state.isAttemptAt(tasks[i], attempts[i], worker)) {
                given.add(tasks[i]);
            }
        }
        if (!given.isEmpty()) {
            recorder.record(new GraphEvent.TasksRetracted(worker, given.toArray()));
        }
        return given.toArray();
    }

    /** What was given back has been dispatched: whoever answered is asked again when something has changed there. */
    void settle(DispatchPolicy plan) {
        for (WorkerSession session : answered) {
            session.readyAtAnswer = plan.ledger.ready(session.worker);
            plan.candidates.touch(session.worker);
        }
        answered.clear();
    }
}

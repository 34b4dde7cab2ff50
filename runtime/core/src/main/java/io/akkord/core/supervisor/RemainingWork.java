package io.akkord.core.supervisor;

import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphView;

/**
 * Tells workers how much expected work is left of the graph, for those that run the graph with the least first. Told
 * when a worker is adopted, and again when it has halved or doubled: a few dozen messages in a graph's life.
 */
final class RemainingWork {

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Recorder recorder;
    private long told;
    private long version;
    private long openings;

    RemainingWork(GraphView state, WorkerSessions sessions, Recorder recorder) {
        this.state = state;
        this.sessions = sessions;
        this.recorder = recorder;
    }

    /** Tells whoever must know, if the work that is left is another by much. */
    void tell(RankTable ranks) {
        long left = ranks.remainingMicros(state.unfinished());
        boolean changed = left > told * 2 || left < told / 2;
        if (!changed && version == sessions.version() && openings == sessions.openings()) {
            return;
        }
        version = sessions.version();
        openings = sessions.openings();
        told = changed ? left : told;
        for (WorkerSession session : sessions.used()) {
            if (session.adopted && session.opened && session.toldMicros != told) {
                session.toldMicros = told;
                recorder.send(session.worker, new ToWorker.RemainingWork(told));
            }
        }
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects one {@link Decision}, and is all that changes the truth meanwhile. Every fact is applied as soon as it is
 * decided, so that the next step of the same decision sees it; replay applies the same facts in the same order.
 */
final class Recorder {

    private final GraphState truth;
    private final GraphView state;
    private final WorkerSessions sessions;
    private final PeerAddresses peers;
    private @Nullable BranchOpening opening;
    private List<GraphEvent> events = new ArrayList<>();
    private List<Instruction> instructions = new ArrayList<>();

    Recorder(GraphState truth, WorkerSessions sessions) {
        this.truth = truth;
        this.state = truth.view();
        this.sessions = sessions;
        this.peers = new PeerAddresses(sessions);
    }

    /**
     * Records a fact and applies it.
     *
     * @throws IllegalArgumentException if a segment does not fit the graph; nothing is recorded then
     */
    void record(GraphEvent event) {
        // A late answer of the store may still reach the scheduler of an earlier run.
        if (truth.view().equals(state)) {
            truth.apply(event);
            events.add(event);
        }
    }

    /** Begins a fact whose rows are applied one by one while they are decided. */
    void begin() {
        truth.beginEvent();
    }

    /** Records a worker that the journal does not name yet. A dispatch that is under construction follows these events. */
    void use(WorkerSession session) {
        if (!session.used) {
            sessions.use(session);
            record(new GraphEvent.WorkerSeen(session.worker, session.info.workerId(), session.info.node()));
            adopted(session);
        }
    }

    /** Records that a worker may be given tasks. */
    void adopted(WorkerSession session) {
        WorkerInfo info = session.info;
        record(new GraphEvent.WorkerAdopted(
                session.worker,
                info.node(),
                List.copyOf(new TreeSet<>(info.roles())),
                info.slots(),
                new TreeMap<>(info.resources()),
                info.memoryBytes()));
    }

    /** Applies one row of a dispatch. */
    void dispatch(int task, int worker, int attempt) {
        use(Objects.requireNonNull(sessions.get(worker)));
        truth.dispatch(task, worker, attempt);
    }

    /** Applies one row of first completions, or of such that came again. */
    void complete(boolean again, int worker, Completions columns, int row) {
        if (again) {
            truth.recompute(worker, columns, row);
        } else {
            truth.complete(worker, columns, row);
        }
    }

    /** Records a fact whose rows were applied one by one since {@link #begin}. */
    void recordApplied(GraphEvent event) {
        events.add(event);
    }

    void instruct(Instruction instruction) {
        instructions.add(instruction);
    }

    /**
     * Sends to a worker if it is linked, or may be linked now. One that is not is told what matters when it is adopted.
     * Workers that the message names as sources are introduced before.
     */
    void send(int worker, ToWorker message) {
        WorkerSession session = sessions.get(worker);
        if (session != null) {
            open(session);
            introduce(worker, peers.before(session, message));
            instructions.add(new Instruction.Send(worker, message));
        }
    }

    /** Links a worker and tells it of the graph, if that has not been done. */
    void open(WorkerSession session) {
        if (!session.opened) {
            use(session);
            sessions.open(session);
            instruct(new Instruction.OpenLink(session.worker, session.info));
            ToWorker.OpenGraph open = new ToWorker.OpenGraph(
                    session.worker,
                    state.options().ordering(),
                    state.options().weight(),
                    session.anew,
                    state.life(),
                    state.submittedMillis());
            Timeline timeline = state.timeline();
            if (!timeline.hasBranched()) {
                instruct(new Instruction.Send(session.worker, open));
            } else {
                branchOpening()
                        .messages(open, timeline)
                        .forEach(message -> instruct(new Instruction.Send(session.worker, message)));
            }
        }
    }

    private BranchOpening branchOpening() {
        if (opening == null) {
            opening = BranchOpening.of(state.timeline().branch() == 0 ? Map.of() : truth.checkpointed());
        }
        return opening;
    }

    /** Stops a worker from retrying tasks by itself, as soon as another worker could take them. */
    void askForRetries(WorkerSession session) {
        if (session.mayRetry && !session.reportsRetries && sessions.all().size() > 1) {
            session.reportsRetries = true;
            send(session.worker, new ToWorker.ReportRetries());
        }
    }

    /** Tells those who count on a worker that came back where it is now. */
    void tellMoved(int worker) {
        peers.forEachWhoKnows(worker, this::introduce);
    }

    private void introduce(int worker, List<WorkerAddress> addresses) {
        if (!addresses.isEmpty()) {
            instructions.add(new Instruction.Send(worker, new ToWorker.DefineWorkers(addresses)));
        }
    }

    /**
     * Tells a worker to drop something. One that was asked for its inventory and has not answered is not told: it wrote
     * the answer before it would read this, and what it names there is kept or dropped when it arrives.
     */
    void drop(int worker, ToWorker releaseOrCancel) {
        if (isAdopted(worker)) {
            send(worker, releaseOrCancel);
        }
    }

    WorkerSessions sessions() {
        return sessions;
    }

    boolean isAdopted(int worker) {
        WorkerSession session = sessions.get(worker);
        return session != null && session.adopted;
    }

    Decision take() {
        Decision decision = new Decision(List.copyOf(events), List.copyOf(instructions));
        events = events.isEmpty() ? events : new ArrayList<>();
        instructions = instructions.isEmpty() ? instructions : new ArrayList<>();
        return decision;
    }
}

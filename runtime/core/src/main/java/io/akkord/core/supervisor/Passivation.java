package io.akkord.core.supervisor;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides that a graph which only waits gives up its supervisor and its place at workers: then it costs nothing but its journal. */
public final class Passivation {

    /** A graph goes on so long before it is due, to have found its workers by then. */
    private static final long LEAD_MILLIS = 2_000;

    /** A queued graph is recorded as long overdue, so that it is woken at once by a catalogue that does not know its place. */
    public static final long QUEUED = 0;

    /** A queued graph with an earlier timer stays awake, because a new catalogue takes a while to wake a long queue. */
    private static final long QUEUED_LEAD_MILLIS = 120_000;

    private final GraphView state;
    private final Recorder recorder;
    private final WorkerArrivals arrivals;
    private final WaitGate waits;
    private final IntPredicate isAsleep;
    private long leastMillis = -1;

    /** The event behind which the tasks were looked at last. */
    private long lookedAt;

    private long lookedInQueueAt;
    private @Nullable GrantedSlots queue;

    public Passivation(
            GraphView state, Recorder recorder, WorkerArrivals arrivals, WaitGate waits, IntPredicate isAsleep) {
        this.isAsleep = isAsleep;
        this.state = state;
        this.recorder = recorder;
        this.arrivals = arrivals;
        this.waits = waits;
    }

    /** The next decision passivates the graph, if it has nothing to do for at least so long. */
    public void propose(long millis) {
        leastMillis = millis;
    }

    /** The next decision passivates the graph if it has nothing to do until it gets a slot. */
    public void proposeInQueue(GrantedSlots slots) {
        queue = slots;
    }

    /** The last step of a decision; if that passivates the graph, it is the last of this life. */
    public void advance(long wallMillis) {
        boolean isWorthIt = leastMillis >= 0 && waits.nextDueMillis() > wallMillis + leastMillis + LEAD_MILLIS;
        leastMillis = -1;
        if (isWorthIt && lookedAt != state.eventNumber() && isNothingUnderWay()) {
            lookedAt = state.eventNumber();
            state.pause()
                    .or(waits::waitsFor)
                    .filter(any -> onlyWaits(false))
                    .ifPresent(reason -> passivate(waits.nextDueMillis(), reason));
        }
        GrantedSlots slots = queue;
        queue = null;
        if (slots != null
                && slots.isQueued()
                && state.passivation().isEmpty()
                && nextAlarmMillis() > wallMillis + QUEUED_LEAD_MILLIS
                && lookedInQueueAt != state.eventNumber()
                && isNothingUnderWay()) {
            lookedInQueueAt = state.eventNumber();
            slots.waitsFor().filter(any -> onlyWaits(true)).ifPresent(reason -> passivate(QUEUED, reason));
        }
    }

    private boolean isNothingUnderWay() {
        return state.workers().inFlight() == 0;
    }

    private boolean onlyWaits(boolean isQueued) {
        return state.isSealed()
                && !state.isEnded()
                && state.schedule().submitting().isEmpty()
                && IntStream.range(0, state.tasks().count()).allMatch(task -> isAtRest(task, isQueued));
    }

    private boolean isAtRest(int task, boolean isQueued) {
        TaskTable tasks = state.tasks();
        boolean isNotDue = !tasks.has(task, TaskTable.QUEUED) && (tasks.isFinal(task) || tasks.openInputs(task) > 0);
        return !tasks.has(task, TaskTable.DISPATCHED)
                && tasks.place(task) != TaskTable.PLACE_HELD
                && (isNotDue
                        || waits.waitsIdly(task)
                        || isAsleep.test(task)
                        || ((isQueued || state.pause().isPresent()) && !waits.holds(task)));
    }

    /** What workers hold is durable; given up now, nobody waits for them in the next life. */
    private void passivate(long untilMillis, String waitsFor) {
        TasksByWorker held = new TasksByWorker();
        IntStream.range(0, state.tasks().count())
                .filter(task -> state.tasks().worker(task) != TaskTable.NO_WORKER)
                .forEach(task -> held.add(state.tasks().worker(task), task));
        held.drain(
                worker -> true,
                (worker, results) -> recorder.record(new GraphEvent.ResultsMissing(worker, results, new int[0])));
        recorder.record(new GraphEvent.GraphPassivated(untilMillis, waitsFor));
        arrivals.closeGraph(List.of());
    }

    public boolean isQueued() {
        return state.passivation()
                .filter(event -> event.untilMillis() == QUEUED)
                .isPresent();
    }

    /** When the graph has to be awake for its next timer. */
    public long nextAlarmMillis() {
        return waits.nextDueMillis() - LEAD_MILLIS;
    }

    /** When a passivated graph has to be woken; empty if it is not passivated. */
    public Optional<Long> wakeMillis() {
        return state.passivation().map(event -> wakeMillis(event));
    }

    /** When a graph that this event has passivated has to be woken. */
    public static long wakeMillis(GraphEvent.GraphPassivated passivated) {
        return passivated.untilMillis() - LEAD_MILLIS;
    }
}

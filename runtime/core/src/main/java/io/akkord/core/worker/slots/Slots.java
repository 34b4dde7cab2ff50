package io.akkord.core.worker.slots;

import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Which task a free slot takes: those that must run alone first, then by the orderings within and between graphs. Declared steps have
 * a queue and a limit of their own, so they and the other tasks never wait for each other's threads.
 */
public final class Slots {

    private final WorkerSettings settings;
    private final WorkerPort port;
    private final UnrecordedCompletions unrecorded;
    private final ReadyQueue ready;
    private final ReadyQueue steps;
    private final ExclusiveTasks exclusive = new ExclusiveTasks();
    /** Effects that wait until it is certain that they are still this worker's. */
    private final ArrayDeque<TaskRow> uncertain = new ArrayDeque<>();

    private final OpenBundles bundles;
    private final Permits permits;
    /** The tasks that have begun, except for those in open bundles. */
    private final Occupancy running;

    private final Reservations reservations;
    private final MemoryRetries memory;

    public Slots(WorkerSettings settings, WorkerPort port, UnrecordedCompletions unrecorded) {
        this.settings = settings;
        this.port = port;
        this.unrecorded = unrecorded;
        this.ready = new ReadyQueue(settings.graphOrdering());
        this.steps = new ReadyQueue(settings.graphOrdering());
        this.running = new Occupancy(settings);
        this.bundles = new OpenBundles(port, ready, this::begun);
        this.permits = new Permits(port, settings, this::add);
        this.reservations =
                new Reservations(running, this::unoccupied, row -> queueOf(row).addAgain(row), port::nanos);
        this.memory = new MemoryRetries(settings, port, this::narrow);
    }

    /** A row misses no input and waits for a slot. */
    public void becomeReady(TaskRow row) {
        if (row.member != TaskRow.NONE) {
            row.state = TaskRow.State.BUNDLED;
            return;
        }
        row.readyNanos = port.nanos();
        memory.size(row);
        enqueue(row);
    }

    private void enqueue(TaskRow row) {
        row.state = TaskRow.State.READY;
        if (permits.admit(row)) {
            add(row);
        }
    }

    private void add(TaskRow row) {
        if (row.isAlone()) {
            exclusive.add(row);
        } else {
            queueOf(row).add(row);
        }
    }

    private ReadyQueue queueOf(TaskRow row) {
        return row.isStep() ? steps : ready;
    }

    /** What was uncertain may be certain now. */
    public void reconsider() {
        permits.reconsider();
        for (int n = uncertain.size(); n > 0; n--) {
            TaskRow row = uncertain.remove();
            if (!row.gone && row.state == TaskRow.State.READY) {
                add(row);
            }
        }
    }

    /**
     * A worker that was given up, and does not know it yet because it was frozen or cut off, must not begin an effect: another
     * may have had it, and its completion may be recorded. Such tasks wait for the next answer of the coordinator.
     */
    @Nullable
    public TaskRow take() {
        return take(false);
    }

    /** As {@link #take}, for a thread outside of the slots. */
    public @Nullable TaskRow takeStep() {
        return take(true);
    }

    private @Nullable TaskRow take(boolean isStep) {
        TaskRow next = first(isStep);
        while (next != null && isSetAside(next)) {
            exclusive.ended(next);
            next = first(isStep);
        }
        if (next != null) {
            begun(next);
            next.beganAlone = running() == 1;
        }
        return next;
    }

    private int unoccupied(String name) {
        return running.free(name) - (name.equals(Occupancy.SLOTS) ? bundles.slots() : 0);
    }

    private boolean isSetAside(TaskRow row) {
        if (row.state != TaskRow.State.READY) {
            return true;
        }
        if (row.options().effect() && !port.isCounted(row.graph.id)) {
            uncertain.add(row);
            return true;
        }
        return !permits.admit(row);
    }

    private @Nullable TaskRow first(boolean isStep) {
        if (exclusive.isWanted()) {
            return isStep ? null : exclusive.poll(running());
        }
        if (isPaused(isStep)) {
            return null;
        }
        TaskRow reserved = reservations.satisfied(isStep);
        if (reserved != null) {
            reservations.remove(reserved);
            return reserved;
        }
        while (reservations.leaveThread(isStep)) {
            TaskRow next = (isStep ? steps : ready).poll(unrecorded.isAtLimit());
            if (next == null || reservations.admit(next)) {
                return next;
            }
        }
        return null;
    }

    /** With its memory full a worker goes on one task at a time: what that task frees may be what is needed. */
    private boolean isPaused(boolean forStep) {
        return (forStep ? running.steps() : busy()) > 0 && port.isPaused();
    }

    private boolean hasFirst(boolean isStep) {
        if (exclusive.isWanted()) {
            return !isStep && running() == 0;
        }
        boolean hasTask = reservations.satisfied(isStep) != null
                || (!(isStep ? steps : ready).isEmpty(unrecorded.isAtLimit()) && reservations.leaveThread(isStep));
        return hasTask && !isPaused(isStep);
    }

    /** Whether {@link #takeStep} may give a step now. */
    public boolean hasStep() {
        return hasFirst(true);
    }

    /** A slot's part in a bundle of short tasks; null if it is to {@link #take} a single one. */
    public Bundle.@Nullable Share join(long mostMicros, int least, BiConsumer<TaskRow, Outcome> succeeded) {
        Bundle.Share share = joinAny(mostMicros, least);
        return share == null && bundles.settleOverdue(succeeded) ? joinAny(mostMicros, least) : share;
    }

    private Bundle.@Nullable Share joinAny(long mostMicros, int least) {
        if (busy() >= settings.slots() || isHeldBack()) {
            return null;
        }
        Bundle.Share share = bundles.begin(mostMicros, least, running.free(Occupancy.SLOTS));
        return share == null ? bundles.join() : share;
    }

    /** Whether something that is ready may not start: it is better decided task by task. */
    private boolean isHeldBack() {
        return exclusive.isWanted()
                || unrecorded.isAtLimit()
                || port.isPaused()
                || reservations.satisfied(false) != null
                || !reservations.leaveThread(false);
    }

    private void begun(TaskRow row) {
        row.state = TaskRow.State.STARTED;
        row.beganAlone = false;
        running.add(row);
        if (!row.isAlone()) {
            queueOf(row).begin(row);
        }
    }

    public Permits permits() {
        return permits;
    }

    public OpenBundles bundles() {
        return bundles;
    }

    /** The task that a slot goes on with by itself; null if none may start, or the first one wants a begin of its own. */
    @Nullable
    public TaskRow takeNext() {
        TaskRow reserved = reservations.satisfied(false);
        if (reserved != null && !reserved.mayFollow()) {
            return null;
        }
        TaskRow next = take();
        if (next != null && !next.mayFollow()) {
            free(next);
            enqueue(next);
            return null;
        }
        return next;
    }

    /** The body of a task ran for so long. */
    public void ran(TaskRow row, long micros) {
        queueOf(row).ran(row, micros);
    }

    /** A started task has ended: what it had to itself is free again. */
    public void free(TaskRow row) {
        running.remove(row);
        exclusive.ended(row);
        reservations.ended(row, !unrecorded.isAtLimit());
    }

    /** Lets go of permits and reservations that have been held in vain. It is to be called about once a second. */
    public void tick() {
        permits.yieldUnused();
        memory.tick();
        reservations.suspendOverdue();
    }

    /** Returns whether a started task that has run out of memory is to run again with fewer neighbours. */
    public boolean mayRunAgain(TaskRow row, long ranNanos, boolean wasDisplaced) {
        return (wasDisplaced ? row.mayBeDisplaced() : !wasAlone(row)) && memory.failed(row, ranNanos);
    }

    /** The same for an impure task. A replay harms nothing, so a workflow method gets one even if it ran alone. */
    public boolean mayRepeat(TaskRow row, boolean isWorkflow) {
        return (isWorkflow || !wasAlone(row)) && memory.failedImpure(row);
    }

    private boolean wasAlone(TaskRow row) {
        return row.beganAlone && running.hasBegunLast(row);
    }

    private void narrow(TaskRow row, int slots) {
        boolean runs = row.state == TaskRow.State.STARTED;
        if (runs) {
            row.beganAlone &= running.hasBegunLast(row);
            running.remove(row);
            reservations.ended(row, false);
        }
        row.slots = slots;
        row.excludesSteps = false;
        if (runs) {
            running.add(row);
        } else {
            reservations.narrowed(row);
        }
    }

    /** The graph leaves this worker. */
    public void forget(WorkerGraph graph) {
        permits.forget(graph);
        memory.forget(graph);
    }

    /** Returns the slots that tasks occupy besides their first ones. Any thread may call it. */
    public int furtherSlots() {
        return running.furtherSlots();
    }

    /** Whether a free slot would be given a task now. */
    public boolean hasReady() {
        return hasSingle() || (busy() < settings.slots() && !isHeldBack() && bundles.hasRoom());
    }

    /** Whether {@link #take} would give a task now. */
    public boolean hasSingle() {
        return hasFirst(false);
    }

    /** Expected run time of all that waits for a slot. */
    public long readyMicros() {
        return ready.expectedMicros() + bundles.leftMicros();
    }

    /** Visits the tasks that wait for a slot, for a thread of steps or for resources. */
    void forEachWaiting(Consumer<TaskRow> action) {
        Consumer<TaskRow> ifReady = row -> {
            if (row.state == TaskRow.State.READY) {
                action.accept(row);
            }
        };
        ready.forEachWaiting(ifReady);
        steps.forEachWaiting(ifReady);
        reservations.forEachWaiting(ifReady);
    }

    /** Counts the slots that may not be used, because the memory is full or a task must have fewer neighbours. */
    int blocked() {
        if (exclusive.isWanted()) {
            return settings.slots();
        }
        return port.isPaused() ? settings.slots() - 1 : memory.addedSlots();
    }

    /** Slots that have a task. */
    public int busy() {
        return running.slots() + bundles.slots();
    }

    /** Tasks that run, in slots or as steps. */
    public int running() {
        return running.tasks() + bundles.slots();
    }
}

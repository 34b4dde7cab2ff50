package io.akkord.actors.worker;

import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.call.Suspension;
import io.akkord.execution.call.ThreadSuspension;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.executing.ExecutingFile;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.task.SlotExecutor;
import io.akkord.execution.task.TaskRun;
import io.akkord.execution.worker.ResultEncoder.Encoded;
import io.akkord.execution.worker.TaskCarrier;
import io.akkord.execution.worker.TaskExecution;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that one slot runs one after the other, watched by one task actor. A run ends with the first task that fails,
 * or that keeps the thread while it waits. It outlives its task actor if the actor system restarts meanwhile. A declared
 * step is the only task of its run, which has a thread outside of the slots.
 */
public final class BodyRun extends TaskRun implements TaskCarrier {

    private final WorkerHost host;
    private final TaskExecution execution;
    private final SlotHandoff turn = new SlotHandoff();

    private @Nullable BodyRun alsoAsks;
    private Bundle.@Nullable Share share;
    private volatile @Nullable TaskRow row;
    private volatile @Nullable Outcome untold;
    private volatile @Nullable BodyWait untoldWait;
    /** What the present task has returned, if others in its bundle may need it; for the slot's thread. */
    private @Nullable ResultSnapshot unkept;

    private volatile boolean reported;
    private int attachment;
    private volatile ExecutingFile.@Nullable Row executing;
    private volatile long beganNanos;
    private volatile long beganAwakeNanos;

    /** The thread for which the slot waits, or null if the slot runs the body itself. */
    private volatile @Nullable Thread resumed;

    BodyRun(WorkerHost host) {
        this.host = host;
        this.execution = new TaskExecution(host, this);
    }

    /** The present task, or the last one; there has been one since a task actor carries the run. */
    @Override
    public TaskRow row() {
        return Objects.requireNonNull(row);
    }

    /** Monotonic time at which the present task began. */
    long beganNanos() {
        return beganNanos;
    }

    /** Whether the present body has called for the end of the process, and so never comes back. */
    boolean isExiting() {
        ExecutingFile.Row noted = executing;
        return noted != null && noted.isExiting();
    }

    /** Whether it has had no task yet. */
    boolean isFresh() {
        return row == null;
    }

    @Override
    protected @Nullable Object run() throws Throwable {
        ScopedValue.Carrier values = new SlotTask(this).bind(execution.bind(host.environment()));
        return host.monitor().watch(values, this).call(this::runBound);
    }

    private @Nullable Object runBound() throws Throwable {
        if (isFresh()) {
            runTasks();
        } else {
            runStep();
        }
        return null;
    }

    /** Its task actor tells the dataflow how it ended. */
    private void runStep() throws Throwable {
        ExecutingFile.Row noted = host.executing().row();
        executing = noted;
        try {
            complete(row(), noted, wallOffset());
        } finally {
            if (executing != null) {
                executing = null;
                host.executing().giveBack();
            }
        }
    }

    private long wallOffset() {
        return startMicros() - startNanos() / 1000;
    }

    private void runTasks() throws Throwable {
        long wallOffset = wallOffset();
        ExecutingFile.Row noted = host.executing().row();
        executing = noted;
        TaskRow next = host.supply().begin(this);
        while (next != null) {
            try {
                next = host.supply().follow(this, complete(next, noted, wallOffset));
            } catch (SuspendedException waits) {
                next = suspend(waits);
            }
        }
    }

    /** Runs a task, and returns the monotonic time of its end. */
    private long complete(TaskRow present, ExecutingFile.Row noted, long wallOffset) throws Throwable {
        long began = beganNanos;
        Encoded result = compute(present, noted);
        long ended = System.nanoTime();
        untold = result.outcome(
                wallOffset + (began - present.ranNanos()) / 1000,
                ended - began + present.ranNanos(),
                began - present.readyNanos());
        return ended;
    }

    /** The present body waits without this thread. The slot tells the dataflow itself if it may, and else its task actor does. */
    private @Nullable TaskRow suspend(SuspendedException waits) throws SuspendedException {
        if (executing == null || share != null || execution.isRecalled()) {
            throw waits;
        }
        tidy();
        long now = System.nanoTime();
        untoldWait = waits.after(row().ranNanos() + now - beganNanos);
        TaskRow next = host.supply().follow(this, now);
        if (untoldWait != null) {
            throw waits;
        }
        return next;
    }

    /** What the present body waits for, if the dataflow does not know yet. */
    @Nullable
    BodyWait untoldWait() {
        return untoldWait;
    }

    /** The present body waits, and keeps this thread: the run ends with that. False if the slot can have no other thread. */
    private boolean leaveSlot(SuspendedException wait) {
        if (!keepThread()) {
            return false;
        }
        executing = null;
        host.executing().giveBack();
        host.locked(() -> endWaiting(wait));
        host.port().send(PendingSend.REPORT);
        return true;
    }

    /**
     * Frees the slot at once, because on a busy node the way through the task actor would let only a few workflows start in a second.
     * The run ends under the same lock, since another one may continue the body as soon as the dataflow knows.
     */
    private void endWaiting(SuspendedException wait) {
        if (share == null && mayBeFollowed() && !execution.isRecalled()) {
            host.core().waits(row(), wait.after(row().ranNanos() + System.nanoTime() - beganNanos));
            reported();
        }
        end(null, wait);
    }

    @Override
    protected @Nullable Thread bodyThread() {
        Thread own = resumed;
        return own == null ? super.bodyThread() : own;
    }

    @Override
    public TaskExecution execution() {
        return execution;
    }

    @Override
    public long usedNanos() {
        return AwakeClock.nanoTime() - beganAwakeNanos;
    }

    @Override
    public Suspension newSuspension() {
        return new ThreadSuspension(host.parked(), this::leaveSlot);
    }

    @Override
    public @Nullable Object resume(ThreadSuspension body) throws Throwable {
        ExecutingFile.Row noted = host.executing().row();
        resumed = body.thread();
        noted.runsIn(body.thread());
        try {
            return body.resume();
        } finally {
            resumed = null;
            noted.runsIn(Thread.currentThread());
        }
    }

    @Override
    public void returned(@Nullable Object value) {
        tidy();
        TaskRow task = row();
        host.outputs().returned(task.graphId(), task.task(), value);
    }

    @Override
    public @Nullable Object bundledInput(int task) {
        return share == null ? Bundle.ABSENT : share.input(task);
    }

    private Encoded compute(TaskRow task, ExecutingFile.Row noted) throws Throwable {
        noted.enter(task.graphId(), task.task(), task.attempt());
        try {
            return compute(task);
        } finally {
            if (executing != null) {
                noted.leave();
                execution.releaseBlobs();
            }
        }
    }

    private Encoded compute(TaskRow task) throws Throwable {
        Encoded result = execution.compute(task);
        if (share == null || result.size() >= ResultStore.SMALL_BYTES) {
            execution.results().put(task.graphId(), task.task(), result.value(), result.size(), result.files());
        }
        if (share != null) {
            unkept = result.value();
        }
        return result;
    }

    /** The present task has succeeded; whether the others in the bundle, and through it the dataflow, know that now. */
    boolean endInBundle(Bundle.Share ofBundle) {
        Outcome outcome = Objects.requireNonNull(untold);
        ResultSnapshot result = Objects.requireNonNull(unkept);
        unkept = null;
        if (ofBundle.end(outcome, result)) {
            reported();
            return true;
        }
        if (outcome.size() < ResultStore.SMALL_BYTES) {
            // It has succeeded only once its result is kept.
            untold = null;
            execution.results().putSmall(row().graphId(), row().task(), result, outcome.size());
            untold = outcome;
        }
        return false;
    }

    /** Whether the end of the present task may be told by the slot itself, and another task may come; under the lock. */
    boolean mayBeFollowed() {
        return !execution.isGivenUp() && !row().isGone() && row().mayFollow();
    }

    /** How its slot comes to the next task. */
    SlotHandoff turn() {
        return turn;
    }

    /** What it has to do with other slots in a bundle of tasks; null if it is in none. */
    Bundle.@Nullable Share share() {
        return share;
    }

    void join(Bundle.@Nullable Share ofBundle) {
        share = ofBundle;
    }

    /** Another run whose slot asks at the same time, linked by whoever asks. */
    @Nullable
    BodyRun alsoAsks() {
        return alsoAsks;
    }

    void alsoAsks(@Nullable BodyRun other) {
        alsoAsks = other;
    }

    /** Has the slot that was called look for work, or one take this run. */
    void wake(SlotExecutor slots) {
        if (turn.isBegun()) {
            turn.wake();
        } else {
            slots.submit(this);
        }
    }

    /** The dataflow knows how the present task ended. */
    void reported() {
        reported = true;
        untoldWait = null;
        untold = null;
    }

    boolean isReported() {
        return reported;
    }

    /** Which worker actor carries the run: only while that one is attached may another task come; under the lock. */
    int attachment() {
        return attachment;
    }

    void attachTo(int actor) {
        attachment = actor;
    }

    /** Another task is the present one; under the lock. */
    void goOnWith(TaskRow next, long nowNanos) {
        beganNanos = nowNanos;
        beganAwakeNanos = AwakeClock.at(nowNanos) - next.ranNanos();
        row = next;
        reported = false;
        execution.reset();
    }

    /** How the last task ended well, if the dataflow does not know yet; null if it did not. */
    @Nullable
    Outcome outcome() {
        return untold;
    }

    /** Interrupts the body for a shutdown. However it ends, its task runs again. */
    void recall() {
        execution.recall();
        cancel();
    }
}

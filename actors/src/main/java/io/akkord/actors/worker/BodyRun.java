package io.akkord.actors.worker;

import io.akkord.actors.worker.ResultEncoder.Encoded;
import io.akkord.api.CurrentSession;
import io.akkord.api.TaskEnvironment;
import io.akkord.api.scratch.Holds;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.execution.call.CommitBarrier;
import io.akkord.execution.call.SuspendedException;
import io.akkord.execution.call.TracedBody;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.executing.ExecutingFile;
import io.akkord.execution.log.TaskOutput;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.task.SlotExecutor;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.task.TaskRun;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that one slot runs one after the other, carried by one task actor: each is taken when the one before has succeeded. Of
 * each it takes the inputs from the result store, calls the user's function, encodes the result as far as it must travel, stores
 * it durably if it must be, and puts it into the result store. A run ends with the first task that fails, or that keeps the thread while it waits. It outlives
 * the task actor that started it, if the actor system starts anew meanwhile.
 */
public final class BodyRun extends TaskRun {

    private final WorkerHost host;
    private final SlotCalls calls;
    private final SlotHandoff turn = new SlotHandoff();
    private final Holds blobs = new Holds();
    private final ResultEncoder encoder;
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
    private volatile boolean pastDeadline;
    private volatile boolean recalled;
    private volatile boolean leaked;
    private boolean settled;
    private boolean storing;

    /** For the slot's thread, and for whoever has learnt that the run has ended. */
    private boolean isResolving;

    BodyRun(WorkerHost host) {
        this.host = host;
        this.calls = new SlotCalls(host, this);
        this.encoder = new ResultEncoder(host, this::beginStoring, this::settle);
    }

    /** The present task, or the last one; there has been one since a task actor carries the run. */
    TaskRow row() {
        return Objects.requireNonNull(row);
    }

    /** Monotonic time at which the present task began. */
    long beganNanos() {
        return beganNanos;
    }

    /** The same by the {@link AwakeClock}, and earlier by what its body ran before it waited. */
    long beganAwakeNanos() {
        return beganAwakeNanos;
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
        try (CurrentSession bound = CurrentSession.bind(calls::session);
                CommitBarrier barrier = CommitBarrier.bind(() -> host.sessions().awaitCommit(row().graphId()));
                TaskEnvironment.Binding given = host.environment().bind(blobs);
                TaskOutput.Binding output = host.monitor().watch(this)) {
            runTasks();
        }
        return null;
    }

    private void runTasks() throws Throwable {
        long wallOffset = startMicros() - startNanos() / 1000;
        ExecutingFile.Row noted = host.executing().row();
        executing = noted;
        TaskRow next = host.supply().begin(this);
        while (next != null) {
            try {
                next = complete(next, noted, wallOffset);
            } catch (SuspendedException waits) {
                next = suspend(waits);
            }
        }
    }

    /** Runs a task, and returns the next one. */
    private @Nullable TaskRow complete(TaskRow present, ExecutingFile.Row noted, long wallOffset) throws Throwable {
        long began = beganNanos;
        Encoded result = compute(present, noted);
        long ended = System.nanoTime();
        untold = new Outcome(
                wallOffset + (began - present.ranNanos()) / 1000,
                micros(ended - began + present.ranNanos()),
                micros(began - present.readyNanos()),
                result.size(),
                result.digest(),
                result.place(),
                result.inline());
        return host.supply().follow(this, ended);
    }

    /** The present body waits without this thread. The slot tells the dataflow itself if it may, and else its task actor does. */
    private @Nullable TaskRow suspend(SuspendedException waits) throws SuspendedException {
        if (executing == null || share != null || recalled) {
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
    boolean leaveSlot(SuspendedException wait) {
        if (!keepThread()) {
            return false;
        }
        executing = null;
        host.executing().giveBack();
        end(null, wait);
        return true;
    }

    @Override
    protected @Nullable Thread bodyThread() {
        Thread resumed = calls.resumed();
        return resumed == null ? super.bodyThread() : resumed;
    }

    private Encoded compute(TaskRow task, ExecutingFile.Row noted) throws Throwable {
        noted.enter(task.graphId(), task.task(), task.attempt());
        try {
            return compute(task);
        } catch (SuspendedException waits) {
            // A body that waits outlives this run.
            blobs.abandon();
            throw waits;
        } finally {
            if (executing != null) {
                noted.leave();
                blobs.close();
            }
        }
    }

    private Encoded compute(TaskRow task) throws Throwable {
        String graph = task.graphId();
        host.gated().requireAdmitted(graph);
        TaskBodies bodies = host.bodies(graph).orElseThrow(() -> new CancellationException("the graph has ended"));
        bodies.code().enter();
        isResolving = true;
        TaskBody body = TracedBody.of(bodies, task);
        isResolving = false;
        Object value = calls.run(task, body);
        if (recalled) {
            throw new CancellationException("the application is shutting down");
        }
        tidy();
        host.outputs().returned(graph, task.task(), value);
        Encoded result = encoder.encode(task, value, body);
        settle();
        if (share == null || result.size() >= ResultStore.SMALL_BYTES) {
            host.results().put(graph, task.task(), result.value(), result.size(), result.files());
        }
        if (share != null) {
            unkept = result.value();
        }
        return result;
    }

    @Nullable
    Object[] inputs(TaskRow task, TaskBody body) throws InputGoneException {
        int[] tasks = task.inputs();
        @Nullable Object[] inputs = new Object[tasks.length];
        for (int i = 0; i < tasks.length; i++) {
            int input = tasks[i];
            inputs[i] = task.part(i) == PartColumn.WHOLE
                    ? input(task.graphId(), input, body.sharesInputs())
                    : host.results()
                            .parts()
                            .get(task.graphId(), input, task.part(i), body.sharesInputs())
                            .orElseThrow(() -> new InputGoneException(input))
                            .value();
        }
        return inputs;
    }

    @Nullable
    Object input(String graph, int task, boolean shares) throws InputGoneException {
        Object bundled = share == null ? Bundle.ABSENT : share.input(task);
        return bundled instanceof ResultSnapshot kept
                ? kept.read(host.codec(graph), shares)
                : host.results()
                        .get(graph, task, shares)
                        .orElseThrow(() -> new InputGoneException(task))
                        .value();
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
            host.results().putSmall(row().graphId(), row().task(), result, outcome.size());
            untold = outcome;
        }
        return false;
    }

    /**
     * From here on the present task is not given up any more: another try of it must not meet a result that still becomes
     * visible. Until then, also while a disk that does not answer keeps its bytes waiting, it is: what is written then stays
     * unseen.
     */
    private synchronized void settle() {
        if (leaked) {
            throw new CancellationException("the result is no longer needed");
        }
        settled = true;
    }

    private static int micros(long nanos) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, nanos / 1000));
    }

    /** Whether the end of the present task may be told by the slot itself, and another task may come; under the lock. */
    boolean mayBeFollowed() {
        return !leaked && !row().isGone() && row().mayFollow();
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
    synchronized void goOnWith(TaskRow next, long nowNanos) {
        beganNanos = nowNanos;
        beganAwakeNanos = AwakeClock.at(nowNanos) - next.ranNanos();
        row = next;
        reported = false;
        settled = false;
        storing = false;
    }

    /** How the last task ended well, if the dataflow does not know yet; null if it did not. */
    @Nullable
    Outcome outcome() {
        return untold;
    }

    /** Interrupts the body for a shutdown. However it ends, its task runs again. */
    void recall() {
        recalled = true;
        cancel();
    }

    boolean isRecalled() {
        return recalled;
    }

    private synchronized void beginStoring() {
        storing = true;
    }

    /** Marks the run as one that took too long, before it is cancelled. Returns false if only its result remains to be stored. */
    synchronized boolean markPastDeadline() {
        pastDeadline = pastDeadline || !storing;
        return pastDeadline;
    }

    /** Whether the run has ended while it looked for the operation of its task, so that no body ran. */
    boolean endedWithoutBody() {
        return isResolving;
    }

    boolean isPastDeadline() {
        return pastDeadline;
    }

    /** Marks the run as one whose end is not waited for any more; false if it is about to come. */
    synchronized boolean giveUp() {
        leaked = leaked || !settled;
        return leaked;
    }

    boolean isLeaked() {
        return leaked;
    }
}

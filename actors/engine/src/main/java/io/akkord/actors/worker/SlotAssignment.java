package io.akkord.actors.worker;

import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.state.TaskRow;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns ready tasks to slots. A slot whose task has ended gets the next one, and slots that wait awake get the
 * others. Sleeping slots are called for work that takes longer than to wake them; what is less is done sooner by those
 * that run already. If one of these stays away for longer than expected, another one that waits finds what was left.
 * For callers under the host's lock.
 */
final class SlotAssignment {

    /** One actor carries tasks that follow each other for so long; then the next one begins with an actor of its own. */
    private static final long LONGEST_NANOS = 100_000_000;

    /** A slot that waits for what others run stays awake for so long: to wake it costs up to as much. */
    private static final long AWAKE_NANOS = 200_000;

    /** The same among tasks that are shorter than {@link #SHORT_MICROS}: each that waits for a thread delays all that follow. */
    private static final long AWAKE_AMONG_SHORT_NANOS = 20_000_000;

    /** The same when nothing is left: a program that asks for one thing after the other has its next one soon. */
    private static final long AWAKE_AT_END_NANOS = 1_000_000;

    /**
     * The same after short tasks, until the next graph has come. Two slots that wake may be put on one processor, and stay there
     * for many milliseconds while another one rests: Linux looks for a free one only among those that are known to share a cache.
     */
    private static final long AWAKE_AT_END_OF_SHORT_NANOS = 10_000_000;

    private static final int SHORT_MICROS = 1_000;

    /** Tasks that are not longer on average are run in bundles: others take too long to notice what one more message costs. */
    private static final int BUNDLED_MICROS = 100;

    /** Fewer tasks are not worth a bundle. */
    private static final int LEAST_IN_BUNDLE = 4;

    private final WorkerHost host;
    private final WorkerCore core;
    private final int slots;
    private final Reporting reporting;
    private final WaitingRuns waiting = new WaitingRuns();
    private final SpinBudget awakeTime = new SpinBudget();
    /** Looked through again and again by slots that wait: the time must not grow with the most that there ever were. */
    private final Set<BodyRun> runs = new LinkedHashSet<>();

    /** Slots that were called and have not looked for work yet. */
    private int called;
    /** The one to be woken when the lock is given back. */
    private @Nullable BodyRun toWake;

    /** The runs of steps that get their threads when the lock is given back. */
    private List<BodyRun> toStart = List.of();

    /** What is to be done there may be more than one slot can do. */
    private volatile Bundle.@Nullable Share lastJoined;

    private int attachment;

    SlotAssignment(WorkerHost host, WorkerCore core, int slots) {
        this.host = host;
        this.core = core;
        this.slots = slots;
        this.reporting = new Reporting(core, slots);
    }

    Reporting reporting() {
        return reporting;
    }

    /** Runs that task actors carry. */
    Set<BodyRun> runs() {
        return runs;
    }

    /** Whether a slot that waits would find something to do in a bundle; without the lock. */
    boolean hasRoomInBundle() {
        Bundle.Share last = lastJoined;
        return last != null && last.hasRoom();
    }

    /** What slots do in a bundle becomes known, and nothing more happens there. */
    void settle() {
        core.settle();
        lastJoined = null;
    }

    /** Another worker actor is attached: runs that it has not taken over end with their present tasks. */
    void attached() {
        attachment++;
    }

    /** The worker actor that is attached now carries the run on. */
    void takenOver(BodyRun run) {
        run.attachTo(attachment);
    }

    /**
     * Tasks have ended: tells the dataflow, and answers their slots.
     *
     * @param first null if there is none but the others
     * @param others linked by {@link BodyRun#alsoAsks}
     * @return what is to be sent
     */
    PendingSend answer(@Nullable BodyRun first, @Nullable BodyRun others, long now) {
        // All completions first, as together they may make ready what each slot is to go on with.
        if (first != null) {
            ended(first);
        }
        for (BodyRun run = others; run != null; run = run.alsoAsks()) {
            ended(run);
        }
        PendingSend due = first == null ? PendingSend.NOTHING : answer(first, now);
        for (BodyRun run = others; run != null; ) {
            BodyRun next = run.alsoAsks();
            due = due.and(answer(run, now));
            run = next;
        }
        callIfWorth(now);
        return due;
    }

    private void ended(BodyRun run) {
        awakeTime.taskEnded();
        Bundle.Share share = run.share();
        run.join(null);
        if (share != null && run.isReported()) {
            core.left(share);
        } else if (run.mayBeFollowed() && run.untoldWait() != null) {
            settle();
            core.waits(run.row(), Objects.requireNonNull(run.untoldWait()));
            run.reported();
            reporting.called();
        } else if (run.mayBeFollowed()) {
            core.succeeded(run.row(), Objects.requireNonNull(run.outcome()));
            run.reported();
            reporting.ended(run.row());
        } else {
            // Its actor tells how.
            run.turn().end();
        }
    }

    private PendingSend answer(BodyRun run, long now) {
        return run.turn().isOver() ? PendingSend.NOTHING : reporting.due(run, assign(run, true, now), now);
    }

    /** A slot looks for work by itself, or since it was called. */
    PendingSend look(BodyRun run, long now) {
        SlotHandoff turn = run.turn();
        if (!turn.isWaiting() && !turn.isCalled()) {
            return PendingSend.NOTHING;
        }
        boolean wasActive = turn.isCalled() || turn.isAwake() || waiting.hasMissed();
        if (turn.isCalled()) {
            called--;
            waiting.woke(turn.wokeAfter(now));
        }
        TaskRow next = assign(run, wasActive, now);
        if (turn.isWaiting()) {
            next = takeOver(run, now);
        }
        callIfWorth(now);
        return reporting.due(run, next, now);
    }

    /** Takes a task for the run, or lets it wait, or ends it. */
    private @Nullable TaskRow assign(BodyRun run, boolean wasActive, long now) {
        TaskRow next = mayGoOn(run, now) ? take(run, now) : null;
        if (next != null) {
            waiting.remove(run);
            run.turn().give();
        } else if (!mayGoOn(run, now) || (!run.isFresh() && core.hasSingle())) {
            // In the second case what comes first wants a run of its own.
            waiting.remove(run);
            run.turn().end();
        } else {
            waiting.add(run);
            run.turn().await(wasActive ? awakeNanos(run, 0) : 0);
        }
        return next;
    }

    /** How long a slot that has waited awake for so long is to do so in all, by what there is now. */
    long awakeNanos(BodyRun run, long waited) {
        boolean isAmongShort = !run.isFresh() && run.row().expectedMicros() < SHORT_MICROS;
        long longest = core.tasks() == 0
                ? isAmongShort ? AWAKE_AT_END_OF_SHORT_NANOS : AWAKE_AT_END_NANOS
                : isAmongShort ? AWAKE_AMONG_SHORT_NANOS : AWAKE_NANOS;
        return Math.min(longest, waited + awakeTime.left());
    }

    /** A slot has waited awake for so long. */
    void waitedAwake(long nanos) {
        awakeTime.spent(nanos);
    }

    private boolean mayGoOn(BodyRun run, long now) {
        return !host.isClosed()
                && now - run.startNanos() <= LONGEST_NANOS
                && (run.isFresh() || run.attachment() == attachment);
    }

    private @Nullable TaskRow take(BodyRun run, long now) {
        boolean isFresh = run.isFresh();
        Bundle.Share share = core.join(BUNDLED_MICROS, LEAST_IN_BUNDLE);
        if (share != null) {
            lastJoined = share;
        }
        TaskRow next = share != null ? share.present() : isFresh ? core.take() : core.takeNext();
        if (next != null) {
            run.join(share);
            run.goOnWith(next, now);
            if (isFresh) {
                carry(run);
            }
        }
        return next;
    }

    private void carry(BodyRun run) {
        run.attachTo(attachment);
        runs.add(run);
        host.port().carry(run);
    }

    /** Gives each step that may start a run of its own. */
    private void takeSteps(long now) {
        List<BodyRun> taken = new ArrayList<>(toStart);
        toStart = taken;
        for (TaskRow step = core.takeStep(); step != null; step = core.takeStep()) {
            BodyRun run = new BodyRun(host);
            run.goOnWith(step, now);
            taken.add(run);
            carry(run);
        }
    }

    /** The runs of steps that are to get their threads now that the lock is free. */
    List<BodyRun> takeStarted() {
        List<BodyRun> started = toStart;
        if (!started.isEmpty()) {
            toStart = List.of();
        }
        return started;
    }

    /**
     * Gives what is ready to slots that wait awake, and calls one that sleeps unless those that run will do it sooner. That one
     * calls the next when it looks. Steps need no slot, and start at once.
     */
    void callIfWorth(long now) {
        if (core.hasStep() && !host.isClosed()) {
            takeSteps(now);
        }
        while (toWake == null
                && called + core.busySlots() < slots
                && core.hasReady()
                && host.emptySlots().isEmpty()) {
            boolean somebodyLooks = called > 0 || (core.busySlots() > 0 && !waiting.isEmpty());
            if (somebodyLooks && !waiting.isWorthACall(core.readyMicros() * 1000)) {
                return;
            }
            BodyRun run = waiting.poll();
            if (run == null || !run.turn().isAwake() || !mayGoOn(run, now) || take(run, now) == null) {
                toWake = run == null ? new BodyRun(host) : run;
                toWake.turn().call(now);
                called++;
                return;
            }
            run.turn().give();
        }
    }

    /** The slot that was called, to be woken now that the lock is free; null if none was. */
    @Nullable
    BodyRun takeCalled() {
        BodyRun run = toWake;
        toWake = null;
        return run;
    }

    /** The slot of a run has broken off while it looked for work: nobody is to count on it. */
    void abandon(BodyRun run) {
        waiting.remove(run);
        if (run.turn().isCalled()) {
            called--;
        }
        run.turn().end();
    }

    /**
     * What was given to a slot that waited awake, but has lost its processor to another thread since, goes to this one, which
     * waits. A task that needs a run of its own stays in it, and one that is not wanted any more is not begun.
     */
    @Nullable
    TaskRow takeOver(BodyRun run, long now) {
        if (!run.turn().isWaiting() || run.isFresh()) {
            return null;
        }
        for (BodyRun other : runs) {
            if (other.row().mayFollow() && !other.row().isGone() && other.turn().takeBack()) {
                core.settle();
                other.join(null);
                other.reported();
                waiting.addLast(other);
                waiting.remove(run);
                run.goOnWith(other.row(), now);
                run.turn().give();
                return run.row();
            }
        }
        return null;
    }
}

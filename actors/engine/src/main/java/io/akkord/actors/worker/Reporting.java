package io.akkord.actors.worker;

import io.akkord.core.worker.WorkerCore;
import io.akkord.core.worker.state.TaskRow;
import org.jspecify.annotations.Nullable;

/** When supervisors and other workers are to hear of what has ended. For callers under the host's lock. */
final class Reporting {

    /**
     * How long completions may gather while slots have work: each message about them costs a write of the journal, and as
     * much processor time as a short task.
     */
    private static final long GATHER_NANOS = 25_000_000;

    /** The same while a slot has had none for a while: what is told may bring it some. */
    private static final long IDLE_GATHER_NANOS = 2_000_000;

    /** The same while few tasks are left: more may come before they are done. */
    private static final long FEW_GATHER_NANOS = 200_000;

    /** What will have ended within this is waited for: a message before would only hold up the one behind it. */
    private static final long SOON_MICROS = 500;

    /** So many tasks has a slot ahead as long as nobody knows how long they run. */
    private static final int FEW_A_SLOT = 4;

    private final WorkerCore core;
    private final int slots;
    private long sentNanos;
    /** When somebody looked last and nothing had gathered, or it was about to be sent. */
    private long emptyNanos;
    /** Somebody waits until what has gathered is recorded. */
    private boolean awaited;

    /** A body has made a call, which is to be sent at once. */
    private boolean hasCall;

    private long countedNanos;
    /** Tasks that had not ended when they were counted last. */
    private int left;

    Reporting(WorkerCore core, int slots) {
        this.core = core;
        this.slots = slots;
    }

    /** The dataflow was told that a task has succeeded. */
    void ended(TaskRow row) {
        awaited |= row.isAwaited();
    }

    /** The dataflow was told that a body waits for a call. */
    void called() {
        hasCall = true;
    }

    /**
     * What is due now that a run goes on with {@code next}, or waits. The supervisor hears of completions when nothing is left
     * to do here, and else now and then.
     */
    PendingSend due(BodyRun run, @Nullable TaskRow next, long now) {
        boolean report = hasCall
                || gatheredNanos(now) > GATHER_NANOS
                || (core.hasGathered()
                        && ((next == null && awaited)
                                || (next != null && next.expectedMicros() * 1000 > GATHER_NANOS)
                                || (core.busySlots() == 0 && core.tasks() == 0)
                                || mayBringTasks(run, next, now)));
        boolean news = core.takeNewsForPeers();
        return report ? report(now) : news ? PendingSend.NEWS : PendingSend.NOTHING;
    }

    /** What is due when a slot has waited awake for so long. */
    PendingSend dueAfter(long waitedNanos, long now) {
        return Math.min(waitedNanos, gatheredNanos(now)) > IDLE_GATHER_NANOS ? report(now) : PendingSend.NOTHING;
    }

    /** What is due whatever the slots do; for those who come by now and then. */
    PendingSend overdue(long now) {
        return gatheredNanos(now) > GATHER_NANOS ? report(now) : PendingSend.NOTHING;
    }

    /** For how long at most completions have gathered; 0 if there are none. */
    private long gatheredNanos(long now) {
        if (!core.hasGathered()) {
            emptyNanos = now;
        }
        return now - emptyNanos;
    }

    private PendingSend report(long now) {
        sentNanos = now;
        emptyNanos = now;
        awaited = false;
        hasCall = false;
        return PendingSend.REPORT;
    }

    /** Whether slots may soon have nothing to do until the supervisor hears of what has ended. */
    private boolean mayBringTasks(BodyRun run, @Nullable TaskRow next, long now) {
        if (left(now) <= slots * FEW_A_SLOT) {
            return now - sentNanos > FEW_GATHER_NANOS && !isSoonDone(run, next, now);
        }
        return next == null && !run.turn().isAwake() && now - sentNanos > IDLE_GATHER_NANOS;
    }

    /** Whether slots run the last tasks, and these are short. */
    private boolean isSoonDone(BodyRun run, @Nullable TaskRow next, long now) {
        if (core.busySlots() == 0 || (next == null && run.isFresh())) {
            return false;
        }
        long each = (next == null ? run.row() : next).expectedMicros();
        return each > 0 && each * left(now) <= SOON_MICROS * slots;
    }

    /** Tasks that have not ended, or had not a moment ago. */
    private int left(long now) {
        if (now - countedNanos > FEW_GATHER_NANOS) {
            countedNanos = now;
            left = core.tasks();
        }
        return left;
    }
}

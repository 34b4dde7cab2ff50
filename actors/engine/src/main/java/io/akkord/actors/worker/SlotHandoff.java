package io.akkord.actors.worker;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Hands the slot of a run its next task. When its task has ended the slot asks, and whoever has the host's lock
 * answers: with a task, with the end of the run, or with nothing yet. Then the slot waits, awake for a moment, since
 * work may come sooner than a thread wakes, and asleep after that, until it is given a task or called to look for one.
 *
 * <p>Only the slot goes from a task that is given to one that has begun, and only under the lock does anything else change.
 */
final class SlotHandoff {

    private enum State {
        CALLED,
        ASKING,
        WAITING,
        GIVEN,
        BEGUN,
        OVER
    }

    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(SlotHandoff.class, "state", State.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private volatile State state = State.WAITING;
    private volatile boolean awake;
    private volatile @Nullable Thread thread;
    private long awakeNanos;
    private long calledNanos;
    private boolean mustWake;

    /** Says which thread is the slot's; in that thread. */
    void begin() {
        thread = Thread.currentThread();
    }

    /** Whether a slot has begun with the run. */
    boolean isBegun() {
        return thread != null;
    }

    /** In the slot's thread: its task has ended. */
    void ask() {
        state = State.ASKING;
    }

    boolean isAsking() {
        return state == State.ASKING;
    }

    /** In the slot's thread: begins what it was given, which nobody takes back from now on; false if there is nothing. */
    boolean accept() {
        return state == State.GIVEN && STATE.compareAndSet(this, State.GIVEN, State.BEGUN);
    }

    boolean isOver() {
        return state == State.OVER;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    boolean isCalled() {
        return state == State.CALLED;
    }

    /** Whether the slot would begin at once if it were given a task. */
    boolean isAwake() {
        return awake;
    }

    /** In the slot's thread, while it waits awake: it may have been taken for asleep when it had no processor. */
    void stillAwake() {
        if (!awake) {
            awake = true;
        }
    }

    /** How long the slot stays awake while it waits, nanoseconds. */
    long awakeNanos() {
        return awakeNanos;
    }

    /** Sleeps, in the slot's thread, until there is an answer or a call, and for so long at most. */
    void sleep(long nanos) {
        // In this order: who answers does it the other way round.
        awake = false;
        if (isWaiting()) {
            LockSupport.parkNanos(this, nanos);
        }
    }

    /** There is nothing for the slot yet. Under the lock, as all that follows. */
    void await(long stayAwakeNanos) {
        awakeNanos = stayAwakeNanos;
        awake = stayAwakeNanos > 0;
        state = State.WAITING;
    }

    /** What the slot waits for is nearer, or farther, than when it began to. */
    void stayAwake(long nanos) {
        awakeNanos = nanos;
    }

    /** The run has its next task. */
    void give() {
        boolean isWaiting = isWaiting();
        state = State.GIVEN;
        if (isWaiting && !awake) {
            LockSupport.unpark(thread);
        }
    }

    /** Takes back what was given, as the slot is not awake after all; false if it has begun with it, or has nothing. */
    boolean takeBack() {
        if (state == State.GIVEN && STATE.compareAndSet(this, State.GIVEN, State.WAITING)) {
            awake = false;
            return true;
        }
        return false;
    }

    /** There will be no further task. */
    void end() {
        state = State.OVER;
    }

    /** The slot is to look for work; {@link #wake} is to follow once the lock is free. */
    void call(long nowNanos) {
        calledNanos = nowNanos;
        state = State.CALLED;
        mustWake = !awake;
    }

    void wake() {
        if (mustWake) {
            LockSupport.unpark(thread);
        }
    }

    /** How long it took to wake the slot that was called and looks now; 0 if it was awake. */
    long wokeAfter(long nowNanos) {
        return mustWake ? nowNanos - calledNanos : 0;
    }
}

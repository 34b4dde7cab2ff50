package io.akkord.execution.loop;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One call in which a thread drives the loop. It holds the loop's lock, except while a fiber runs or nothing can be done. */
final class Driver {
    enum Mode {
        /** Runs all that can run without moving the wall clock. */
        SETTLE,
        /** Runs until the condition holds, or nothing could make it hold. */
        AWAIT,
        /** Like {@link #AWAIT}, but refuses to move virtual time while a call further down the stack could return. */
        SLEEP,
        /** Like {@link #AWAIT}, but gives up when it would have to wait while a call further down the stack could return. */
        SUSPEND
    }

    /** Methods that wait for each other nest on one stack up to this depth. */
    private static final int DEEPEST = 100;

    private final EventLoop loop;
    private final BooleanSupplier isDone;
    private final Mode mode;
    private final @Nullable Driver outer;
    private final int depth;

    Driver(EventLoop loop, BooleanSupplier isDone, Mode mode) {
        this.loop = loop;
        this.isDone = isDone;
        this.mode = mode;
        this.outer = loop.drivers.get(Thread.currentThread());
        this.depth = outer == null ? 0 : outer.depth + 1;
    }

    /** An interrupt ends it early, and stays set. */
    void run() {
        if (mode == Mode.SUSPEND && depth > DEEPEST) {
            return;
        }
        Thread thread = Thread.currentThread();
        loop.drivers.put(thread, this);
        loop.clock.progressed();
        try {
            boolean mayContinue = true;
            while (mayContinue && !isDone.getAsBoolean() && !thread.isInterrupted() && loop.refusal == null) {
                mayContinue = loop.step() || passTime();
            }
        } catch (InterruptedException e) {
            thread.interrupt();
        } finally {
            if (outer == null) {
                loop.drivers.remove(thread);
            } else {
                loop.drivers.put(thread, outer);
            }
            loop.changed.signalAll();
        }
        if (loop.refusal != null) {
            throw loop.refusal;
        }
    }

    private boolean passTime() throws InterruptedException {
        boolean isAlone = !loop.isBusyElsewhere();
        if (isAlone && loop.clock.settle()) {
            return true;
        }
        if (mode == Mode.SETTLE || loop.isClosed() || (mode == Mode.SUSPEND && outer != null && outer.wantsThread())) {
            return false;
        }
        if (isAlone && loop.clock.isVirtual()) {
            if (mode == Mode.SLEEP && outer != null && outer.wantsThread()) {
                // It fails every later call too, so that no catch or retry of the program can hide it.
                loop.refusal = new IllegalStateException(
                        "a task that calls TestSession.sleep holds the test's thread and would delay other work. Either it"
                                + " sleeps behind an interface or reflection, or too many methods are already waiting on"
                                + " threads. Start the session with withSeed(1), which gives every task a thread");
                return false;
            }
            long before = loop.wallMillis();
            boolean goesOn = loop.clock.skip(loop.clock.alarms.hasAny(LoopProcess::hasAwaitedAlarm));
            if (loop.wallMillis() != before) {
                loop.interference().timeSkipped();
            }
            return goesOn;
        }
        loop.awaitChange();
        return true;
    }

    private boolean wantsThread() {
        return mode == Mode.SETTLE || isDone.getAsBoolean() || (outer != null && outer.wantsThread());
    }
}

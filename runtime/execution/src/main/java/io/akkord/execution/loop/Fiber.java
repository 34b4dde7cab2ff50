package io.akkord.execution.loop;

import io.akkord.api.internal.TaskLocals;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** User code that runs outside of the loop's lock, and lets the loop continue whenever it waits. */
public abstract sealed class Fiber permits CallerFiber, ThreadFiber {
    private static final ScopedValue<Fiber> CURRENT = ScopedValue.newInstance();

    final LoopProcess process;
    final EventLoop loop;
    private final Runnable body;

    /** The thread that executes the fiber's own code right now. Like the flag, it is guarded by the loop's lock. */
    @Nullable
    Thread thread;

    boolean isInterrupted;

    Fiber(LoopProcess process, Runnable body) {
        this.process = process;
        this.loop = process.loop();
        this.body = body;
    }

    static @Nullable Fiber current() {
        return TaskLocals.valueOf(CURRENT);
    }

    /** Returns where the fiber is running, or nothing while it waits. The caller holds the loop's lock. */
    public final StackTraceElement[] stack() {
        return thread == null ? new StackTraceElement[0] : thread.getStackTrace();
    }

    /** Interrupts the code of this fiber, and never other code that shares its thread. */
    public final void interrupt() {
        loop.locked(() -> {
            isInterrupted = true;
            if (thread != null) {
                thread.interrupt();
            } else {
                wake();
            }
        });
    }

    /**
     * Waits on behalf of a method that can be replayed, and ignores interrupts. If the process dies meanwhile, a fiber with its own
     * thread is unwound only when the loop closes, because a crash runs no {@code finally} block.
     *
     * @return false if the fiber must unwind instead, because the thread that it borrows is needed further down the stack
     */
    public final boolean suspendUntil(CompletableFuture<?> resumed) {
        loop.locked(() -> block(resumed, true));
        process.requireAlive();
        return resumed.isDone();
    }

    /** Called under the lock by the fiber itself. Afterward the thread's interrupt flag is that of the fiber. */
    final void block(CompletableFuture<?> until, boolean isReplayable) {
        boolean isFlagSet = Thread.interrupted();
        boolean isForeign = isFlagSet && !isInterrupted;
        isInterrupted = isInterrupted && isFlagSet;
        thread = null;
        loop.running.remove(this);
        try {
            if (process.isAlive() && (isReplayable || !isFlagSet)) {
                yieldUntil(until, isReplayable);
            }
        } finally {
            enter();
            if (isForeign) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void enter() {
        thread = Thread.currentThread();
        loop.running.add(this);
        loop.clock.progressed();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called under the lock, which it releases while the body runs. */
    final void runBody() {
        enter();
        loop.lock.unlock();
        try {
            ScopedValue.where(CURRENT, this).run(() -> TaskLocals.hiddenFrom(() -> process.run(body)));
        } finally {
            loop.lock.lock();
            thread = null;
            loop.running.remove(this);
            loop.changed.signalAll();
            if (isInterrupted) {
                Thread.interrupted();
            }
        }
    }

    abstract boolean mayRunOnThisThread();

    /** Runs the fiber until it waits or ends. */
    abstract void takeTurn();

    abstract void yieldUntil(CompletableFuture<?> until, boolean isReplayable);

    /** Makes a waiting fiber check whether it can continue. */
    abstract void wake();
}

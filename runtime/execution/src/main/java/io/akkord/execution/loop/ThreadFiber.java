package io.akkord.execution.loop;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A fiber with a thread of its own, which runs only while the driving thread waits for it. */
final class ThreadFiber extends Fiber {
    private static final long BETWEEN_LOCK_CHECKS_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** About ten seconds. Checks are counted instead of timed, because a debugger may stop all threads. */
    private static final int CHECKS_UNTIL_WARNING = 2_000;

    private final Condition turnChanged = loop.lock.newCondition();
    private boolean isStarted;
    private boolean hasTurn;
    private @Nullable BooleanSupplier mayContinue;

    ThreadFiber(LoopProcess process, Runnable body) {
        super(process, body);
    }

    @Override
    boolean mayRunOnThisThread() {
        return true;
    }

    @Override
    void takeTurn() {
        hasTurn = true;
        loop.running.add(this);
        if (isStarted) {
            turnChanged.signalAll();
        } else {
            isStarted = true;
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            EventLoop.THREADS.execute(() -> loop.locked(() -> runWith(loader)));
        }
        awaitTurnEnd();
    }

    private void runWith(@Nullable ClassLoader loader) {
        Thread.currentThread().setContextClassLoader(loader);
        try {
            runBody();
        } catch (RuntimeException | Error e) {
            loop.fail(e);
        } finally {
            endTurn();
        }
    }

    private void endTurn() {
        hasTurn = false;
        loop.blocked.remove(this);
        turnChanged.signalAll();
        loop.changed.signalAll();
    }

    /** Also returns if the fiber is blocked by one that waits, since that one needs the loop in order to continue. */
    private void awaitTurnEnd() {
        try {
            int checks = 0;
            while (hasTurn) {
                if (turnChanged.awaitNanos(BETWEEN_LOCK_CHECKS_NANOS) <= 0 && isBlockedByWaitingFiber()) {
                    loop.blocked.add(this);
                    return;
                }
                Thread own = thread;
                checks = own != null && own.getState() == Thread.State.WAITING ? checks + 1 : 0;
                if (checks == CHECKS_UNTIL_WARNING) {
                    warnOfWait();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets a blocked fiber finish its turn if it can. A crash releases locks, so a dead holder is unwound. */
    void unblock() {
        ThreadFiber holder = loop.parked.get(lockOwner());
        if (holder != null && !holder.process.isAlive() && holder.mayContinue != null) {
            holder.mayContinue = () -> true;
            holder.wake();
        } else if (!isBlockedByWaitingFiber()) {
            awaitTurnEnd();
        }
    }

    private boolean isBlockedByWaitingFiber() {
        long owner = lockOwner();
        return loop.parked.containsKey(owner)
                || owner == Thread.currentThread().threadId()
                || loop.blocked.stream().anyMatch(other -> other.thread != null && other.thread.threadId() == owner);
    }

    /** Returns the id of the thread that holds the user's lock which this fiber wants, or -1. */
    private long lockOwner() {
        Thread own = thread;
        if (own == null || own.getState() == Thread.State.RUNNABLE) {
            return -1;
        }
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(own.threadId());
        return info == null || loop.lock.hasQueuedThread(own) ? -1 : info.getLockOwnerId();
    }

    @Override
    void yieldUntil(CompletableFuture<?> until, boolean isReplayable) {
        mayContinue = isReplayable
                ? () -> loop.isClosed() || (until.isDone() && process.isAlive())
                : () -> until.isDone() || isInterrupted || !process.isAlive();
        loop.parked.put(Thread.currentThread().threadId(), this);
        endTurn();
        loop.whenDone(until, this::wake);
        while (!hasTurn) {
            turnChanged.awaitUninterruptibly();
        }
        loop.parked.remove(Thread.currentThread().threadId());
    }

    @Override
    void wake() {
        if (mayContinue != null && mayContinue.getAsBoolean()) {
            mayContinue = null;
            loop.start(this);
        }
    }

    private void warnOfWait() {
        Throwable place = new Throwable("the code waits here");
        place.setStackTrace(stack());
        LoggerFactory.getLogger(ThreadFiber.class)
                .warn(
                        "code on {} has waited outside Akkord for ten seconds. Nothing else in its session runs meanwhile, so it must not wait for a task on a latch, queue or future of the JDK",
                        process.name(),
                        place);
    }
}

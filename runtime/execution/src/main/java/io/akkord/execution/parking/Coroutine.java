package io.akkord.execution.parking;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A body on a thread of its own, which runs only while a slot waits for it: so slots alone say how much runs. It begins parked, in the
 * thread that makes it.
 */
public final class Coroutine {

    private record Turn(@Nullable Object value, @Nullable Throwable thrown) {}

    private final Thread thread = Thread.currentThread();
    private final Semaphore go = new Semaphore(0);
    private final BlockingQueue<Turn> turns = new LinkedBlockingQueue<>();
    private volatile boolean abandoned;
    private boolean hasEnded;

    public Thread thread() {
        return thread;
    }

    /** In its own thread: waits for a slot; false if none will come. */
    public boolean park() {
        go.acquireUninterruptibly();
        return !abandoned;
    }

    /** In its own thread: says what {@link #resume} returns, or throws. */
    public void handBack(@Nullable Object value, @Nullable Throwable thrown) {
        turns.add(new Turn(value, thrown));
    }

    /** In a slot's thread: lets the body run until it hands back. An interrupt of the slot is one of the body. */
    @Nullable
    public Object resume() throws Throwable {
        go.release();
        Turn turn = null;
        boolean interrupted = false;
        while (turn == null) {
            try {
                turn = turns.take();
            } catch (InterruptedException e) {
                interrupted = true;
                interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        Throwable thrown = turn.thrown();
        if (thrown != null) {
            throw thrown;
        }
        return turn.value();
    }

    /** From any thread. */
    public void abandon() {
        abandoned = true;
        go.release();
    }

    /** The body has ended, and its thread may go on to other work, so it is not interrupted any more. */
    public synchronized void end() {
        hasEnded = true;
    }

    private synchronized void interrupt() {
        if (!hasEnded) {
            thread.interrupt();
        }
    }
}

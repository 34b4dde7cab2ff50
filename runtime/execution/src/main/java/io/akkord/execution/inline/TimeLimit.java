package io.akkord.execution.inline;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Interrupts the thread that made it when a time is over, and takes the interrupt back when that thread closes it. */
final class TimeLimit implements AutoCloseable {
    private final Thread thread = Thread.currentThread();
    private final CompletableFuture<Boolean> due = new CompletableFuture<>();
    private boolean closed;
    private boolean interrupted;
    private volatile boolean over;

    @SuppressWarnings("FutureReturnValueIgnored") // ringing throws nothing
    TimeLimit(Duration limit) {
        due.completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS)
                .thenRun(this::ring);
    }

    private synchronized void ring() {
        if (!closed) {
            over = true;
            interrupted = !thread.isInterrupted();
            thread.interrupt();
        }
    }

    boolean isOver() {
        return over;
    }

    @Override
    public synchronized void close() {
        closed = true;
        due.complete(false);
        if (interrupted) {
            Thread.interrupted();
        }
    }
}

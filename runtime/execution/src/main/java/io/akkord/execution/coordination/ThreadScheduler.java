package io.akkord.execution.coordination;

import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a client in real time, on a thread that lives only while there is something to send. */
final class ThreadScheduler implements ClientScheduler {
    private final ScheduledThreadPoolExecutor sender = new ScheduledThreadPoolExecutor(1, ThreadScheduler::thread);

    ThreadScheduler() {
        sender.setKeepAliveTime(1, TimeUnit.SECONDS);
        sender.allowCoreThreadTimeOut(true);
        sender.setRemoveOnCancelPolicy(true);
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(null, body, "akkord-coordination", 0, false);
        thread.setContextClassLoader(ThreadScheduler.class.getClassLoader());
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public synchronized void locked(Runnable action) {
        action.run();
    }

    @Override
    public void execute(Runnable action) {
        sender.execute(() -> HeapReserve.retry(action));
    }

    @Override
    public Timers.Timer after(Duration delay, Runnable action) {
        Future<?> scheduled = sender.schedule(() -> HeapReserve.retry(action), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }
}

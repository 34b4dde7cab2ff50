package io.akkord.cluster.http.server;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that read requests and answer them. The JDK's server would wait for ever for a peer that stops halfway, unless a
 * property of the whole process says otherwise; here its thread is interrupted, which closes the connection.
 */
final class ExchangeThreads implements Executor, AutoCloseable {
    private static final int MOST = 32;

    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
            MOST, MOST, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), ExchangeThreads::daemon);
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, ExchangeThreads::daemon);
    private final Duration limit;

    ExchangeThreads(Duration limit) {
        this.limit = limit;
        pool.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
    }

    static Thread daemon(Runnable body) {
        Thread thread = new Thread(body, "akkord-http");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void execute(Runnable exchange) {
        pool.execute(() -> {
            FutureTask<Boolean> run = new FutureTask<>(exchange, true);
            Future<?> deadline = timer.schedule(() -> run.cancel(true), limit.toNanos(), TimeUnit.NANOSECONDS);
            run.run();
            deadline.cancel(false);
        });
    }

    @Override
    public void close() {
        pool.shutdownNow();
        timer.shutdownNow();
    }
}

package io.akkord.execution.client;

import io.akkord.api.Results;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.execution.clock.AwakeClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;

/** The runtime of a client whose cluster has threads of its own. */
public enum RealClientRuntime implements ClientRuntime {
    INSTANCE;

    /** This many callbacks may block at a time. One that waits for another future is replaced meanwhile. */
    private static final int THREADS = 64;

    private static final ForkJoinPool CALLBACKS = new ForkJoinPool(THREADS, RealClientRuntime::thread, null, true);
    private static final SecureRandom RANDOM = new SecureRandom();

    private static ForkJoinWorkerThread thread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
        thread.setName("akkord-callback-" + thread.getPoolIndex());
        thread.setContextClassLoader(RealClientRuntime.class.getClassLoader());
        return thread;
    }

    @Override
    public long nanos() {
        return AwakeClock.nanoTime();
    }

    @Override
    public Executor after(Duration delay) {
        return Delays.executor(delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public long unique() {
        return RANDOM.nextLong();
    }

    @Override
    public Executor callbacks() {
        return CALLBACKS;
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        return Results.await(stage);
    }

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit, Runnable onTimeout) {
        boolean isDone = Results.awaitAny(List.of(stage), limit);
        if (!isDone) {
            onTimeout.run();
        }
        return isDone;
    }
}

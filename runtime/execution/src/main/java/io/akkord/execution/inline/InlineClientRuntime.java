package io.akkord.execution.inline;

import io.akkord.api.Results;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.time.Timers;
import io.akkord.execution.client.ClientRuntime;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Makes a client's waiting threads drive the event loop, and gives the client that loop's clocks. */
final class InlineClientRuntime implements ClientRuntime {
    /** A slow machine must not end a short wait in virtual time. */
    private static final long LEAST_REAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final InlineCluster cluster;
    private final LoopProcess process;
    private final EventLoop loop;
    private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();

    InlineClientRuntime(InlineCluster cluster, LoopProcess process) {
        this.cluster = cluster;
        this.process = process;
        this.loop = process.loop();
    }

    @Override
    public long nanos() {
        return process.nanos();
    }

    @Override
    public Executor after(Duration delay) {
        return action -> process.after(delay, action);
    }

    @Override
    public long unique() {
        return cluster.randomLong();
    }

    @Override
    public Executor callbacks() {
        // A user may complete or cancel a future in a thread that does not drive the loop.
        return callback -> {
            if (Surroundings.ofThisThread() == null) {
                callback.run();
            } else {
                notifyListener(callback);
            }
        };
    }

    /** A seed may reorder the fibers, so each takes the oldest callback. */
    @Override
    public void notifyListener(Runnable listener) {
        callbacks.add(listener);
        process.startOnCaller(null, () -> callbacks.remove().run());
    }

    @Override
    public void settle() {
        loop.settle();
    }

    /** The test's own thread does not move the virtual clock here, because another thread may be about to complete the future. */
    @Override
    public Duration beforeBlocking(CompletableFuture<?> future, Duration limit) throws InterruptedException {
        if (future.isDone()) {
            return limit;
        }
        if (loop.currentFiber().isPresent()) {
            process.await(future, limit);
            return Duration.ZERO;
        }
        loop.expectRecovery();
        loop.settle();
        return limit;
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        if (!drive(stage)) {
            throw new WaitTimeoutException(
                    cluster.describeWaits() + "; submit it, give it what it waits for, and ask for its result then");
        }
        return Results.await(stage);
    }

    /** The caller may be busy with a task when the time is up, so an alarm runs the action. */
    @Override
    public boolean await(CompletionStage<?> stage, Duration limit, Runnable onTimeout) {
        CompletableFuture<Boolean> isInTime = new CompletableFuture<>();
        stage.whenComplete((value, error) -> isInTime.complete(true));
        if (stage.toCompletableFuture().isDone()) {
            return true;
        }
        if (limit.compareTo(EventLoop.FOREVER) < 0) {
            Runnable expire = () -> {
                if (isInTime.complete(false)) {
                    onTimeout.run();
                }
            };
            Timers.Timer alarm = process.at(
                    process.wallMillis() + Math.max(1, limit.plusNanos(999_999).toMillis()), expire);
            Timers.Timer real =
                    loop.isVirtual() && !cluster.isConcurrent() ? inRealTime(limit, expire) : Timers.Timer.NONE;
            try {
                drive(isInTime);
            } finally {
                alarm.cancel();
                real.cancel();
            }
        } else if (!drive(isInTime)) {
            onTimeout.run();
        }
        return isInTime.getNow(false);
    }

    /** A task that blocks in real time stops the virtual clock, and the limit has to end it all the same. */
    private Timers.Timer inRealTime(Duration limit, Runnable action) {
        CompletableFuture<Boolean> due = Delays.completeOnTimeout(
                new CompletableFuture<Boolean>(),
                true,
                Math.max(limit.toNanos(), LEAST_REAL_NANOS),
                TimeUnit.NANOSECONDS);
        due.minimalCompletionStage()
                .thenRunAsync(
                        () -> {
                            process.execute(action);
                            loop.settle();
                        },
                        DaemonThreads.executor("akkord-inline-limit"));
        return () -> due.cancel(false);
    }

    private boolean drive(CompletionStage<?> stage) {
        return cluster.drive(stage, EventLoop.FOREVER);
    }
}

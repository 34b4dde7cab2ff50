package io.akkord.execution.loop;

import io.akkord.api.internal.concurrent.Delays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives a loop in real time when a timer is due. It holds no thread meanwhile, and no reference to a loop that has no work. */
final class BackgroundDriver {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundDriver.class);

    private final EventLoop loop;
    private CompletableFuture<Boolean> wakeUp = CompletableFuture.completedFuture(false);
    private long wakeUpNanos;
    private int awaited;

    BackgroundDriver(EventLoop loop) {
        this.loop = loop;
    }

    void keepRunningUntil(CompletionStage<?> stage) {
        awaited++;
        loop.whenDone(stage, () -> awaited--);
    }

    /** Called under the loop's lock whenever the next timer may have changed. */
    void arm() {
        long delay = loop.isVirtual() ? Long.MAX_VALUE : loop.clock.nanosUntilDue(awaited > 0);
        if (delay > EventLoop.FOREVER.toNanos()) {
            wakeUp.cancel(false);
        } else if (wakeUp.isDone() || delay < wakeUpNanos - System.nanoTime()) {
            wakeUp.cancel(false);
            wakeUpNanos = System.nanoTime() + delay;
            wakeUp = Delays.completeOnTimeout(new CompletableFuture<Boolean>(), true, delay, TimeUnit.NANOSECONDS);
            CompletionStage<Boolean> due = wakeUp;
            due.thenRun(() -> EventLoop.THREADS.execute(this::drive));
        }
    }

    private void drive() {
        try {
            loop.settle();
        } catch (RuntimeException e) {
            LOG.error("an inline session could not run its timers", e);
        }
    }
}

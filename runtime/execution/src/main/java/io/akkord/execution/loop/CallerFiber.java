package io.akkord.execution.loop;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A fiber on the stack of a driving thread. While it waits, it drives the loop itself. */
final class CallerFiber extends Fiber {
    private final @Nullable Thread preferred;

    CallerFiber(LoopProcess process, @Nullable Thread preferred, Runnable body) {
        super(process, body);
        this.preferred = preferred;
    }

    @Override
    boolean mayRunOnThisThread() {
        return preferred == null || preferred == Thread.currentThread() || !loop.drivers.containsKey(preferred);
    }

    @Override
    void takeTurn() {
        runBody();
    }

    @Override
    void yieldUntil(CompletableFuture<?> until, boolean isReplayable) {
        loop.whenDone(until, this::wake);
        new Driver(
                        loop,
                        () -> until.isDone() || !process.isAlive() || (isInterrupted && !isReplayable),
                        isReplayable
                                ? Driver.Mode.SUSPEND
                                : loop.sleepingOnCaller.contains(this) ? Driver.Mode.SLEEP : Driver.Mode.AWAIT)
                .run();
    }

    @Override
    void wake() {
        loop.changed.signalAll();
    }
}

package io.akkord.execution.inline;

import io.akkord.api.Results;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The real time. Each alarm rings in a thread of its own, which keeps no program alive. */
final class SystemClock implements InlineClock {

    /** Clocks are set, and machines sleep. */
    private static final long LONGEST_MILLIS = 60_000;

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // starting the thread throws nothing
    public Runnable alarm(long dueMillis, boolean endless, Runnable ring) {
        Thread thread = new Thread(ring, "akkord-inline-timer");
        thread.setDaemon(true);
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        due.completeOnTimeout(true, Math.min(LONGEST_MILLIS, dueMillis - millis()), TimeUnit.MILLISECONDS)
                .thenRun(thread::start);
        return () -> due.cancel(false);
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(time));
    }

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) {
        return Results.awaitAny(List.of(stage), limit);
    }
}

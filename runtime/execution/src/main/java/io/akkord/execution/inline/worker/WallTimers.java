package io.akkord.execution.inline.worker;

import io.akkord.core.time.Timers;
import java.time.Duration;

/** Measures durations on the wall clock, which is the one that tasks and tests see. */
record WallTimers(Timers process) implements Timers {
    @Override
    public long wallMillis() {
        return process.wallMillis();
    }

    @Override
    public long nanos() {
        return wallMillis() * 1_000_000;
    }

    @Override
    public void execute(Runnable action) {
        process.execute(action);
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        return process.at(wallMillis() + delay.plusNanos(999_999).toMillis(), action);
    }
}

package io.akkord.execution.clock;

import io.akkord.core.liveness.SleeplessTime;

/** The {@link SleeplessTime} of this process, by which its own leases end. For any thread. */
public final class SleeplessClock {

    private static final SleeplessTime TIME = new SleeplessTime(System.nanoTime(), System.currentTimeMillis());

    private SleeplessClock() {}

    /** As {@link System#nanoTime}, and it goes on while the machine sleeps. */
    public static long nanoTime() {
        return TIME.at(System.nanoTime(), System.currentTimeMillis());
    }
}

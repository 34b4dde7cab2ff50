package io.akkord.core.time;

import java.time.Duration;

/**
 * The clocks and timers of one component. All actions run on the component's own thread, one at a time, and none runs after the
 * component has stopped.
 *
 * <p>The two clocks are independent. What users see, such as timers and deadlines, follows the wall clock. Leases, repetitions
 * and housekeeping follow the monotonic clock, which stands still while a machine is suspended or a test skips time.
 */
public interface Timers {
    /** An action that has been scheduled. */
    @FunctionalInterface
    interface Timer {
        Timer NONE = () -> {};

        /** Prevents the action if it has not begun. */
        void cancel();
    }

    long wallMillis();

    /** Reads the monotonic clock. */
    long nanos();

    /** Runs an action after those that are already queued. Any thread may call this. */
    void execute(Runnable action);

    /** Runs an action after a delay on the monotonic clock. */
    Timer after(Duration delay, Runnable action);

    /**
     * Runs an action at a time of the wall clock. Real clocks drift apart, so the action must check the time. By default it runs after
     * an hour at the latest.
     */
    default Timer at(long wallMillis, Runnable action) {
        return after(
                Duration.ofMillis(Math.max(
                        1,
                        Math.min(wallMillis - wallMillis(), Duration.ofHours(1).toMillis()))),
                action);
    }
}

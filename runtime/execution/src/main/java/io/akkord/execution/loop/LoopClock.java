package io.akkord.execution.loop;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The two clocks of a loop, with their timers.
 *
 * <p>In virtual time the wall clock only jumps from one alarm to the next, so tests see exact times. Before each jump, the monotonic
 * clock runs for a limited time, in which leases expire, requests are repeated and idle graphs are passivated. Skipping a year
 * therefore costs no more than skipping a minute.
 */
final class LoopClock {
    /** Longer than any time-out by which a cluster recovers from a failure. */
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(90);

    /** Long enough for a waiting graph to be passivated. */
    private static final long LONGEST_SKIP_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Passes with every call of a test, so that housekeeping continues while the wall clock stands still. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    final TimerQueue timers = new TimerQueue();
    final TimerQueue alarms = new TimerQueue();

    private final boolean isVirtual;
    private volatile long wallMillis;
    private volatile long nanos;
    private long lastReading = System.nanoTime();
    private long realNanos;
    private long lastProgress;
    private long settledAt;

    /** Divides the monotonic time that passes only for housekeeping. */
    IntSupplier slowdown = () -> 1;

    LoopClock(Optional<Instant> virtualStart) {
        this.isVirtual = virtualStart.isPresent();
        this.wallMillis = virtualStart.map(Instant::toEpochMilli).orElse(0L);
    }

    boolean isVirtual() {
        return isVirtual;
    }

    long wallMillis() {
        return isVirtual ? wallMillis : System.currentTimeMillis();
    }

    long nanos() {
        return nanos;
    }

    void progressed() {
        lastProgress = nanos;
    }

    void expectRecovery() {
        settledAt = nanos + RECOVERY_NANOS;
    }

    void expectTick() {
        settledAt = Math.max(settledAt, nanos + TICK_NANOS / slowdown.getAsInt());
    }

    /** Runs one timer or alarm that is due without any waiting, and returns whether there was one. */
    boolean runDue() {
        if (alarms.nextDue() <= wallMillis()) {
            alarms.runNext();
            return true;
        }
        return runUntil(isVirtual ? nanos : realNanos());
    }

    /** A loop that nobody has driven for long is treated like a machine that was suspended. */
    private long realNanos() {
        long now = System.nanoTime();
        realNanos = Math.min(nanos + RECOVERY_NANOS, realNanos + (now - lastReading) / slowdown.getAsInt());
        lastReading = now;
        return realNanos;
    }

    /** Runs one of the timers that must pass before a call of a test returns. */
    boolean settle() {
        return isVirtual && runUntil(settledAt);
    }

    /**
     * Takes one step towards the next alarm in virtual time.
     *
     * @param mayJump whether an alarm is worth waiting for
     * @return false if nothing will ever happen again
     */
    boolean skip(boolean mayJump) {
        long next = alarms.nextDue();
        if (!mayJump || next == Long.MAX_VALUE) {
            return runUntil(lastProgress + RECOVERY_NANOS);
        }
        long gap = Math.max(TICK_NANOS, Math.min(LONGEST_SKIP_NANOS, TimeUnit.MILLISECONDS.toNanos(next - wallMillis)));
        if (!runUntil(Math.max(settledAt, lastProgress + gap / slowdown.getAsInt()))) {
            wallMillis = next;
            progressed();
        }
        return true;
    }

    private boolean runUntil(long end) {
        long due = timers.nextDue();
        nanos = Math.max(nanos, Math.min(due, end));
        if (due <= end) {
            timers.runNext();
        }
        return due <= end;
    }

    /** In real time, how long a thread may sleep before something is due. */
    long nanosUntilDue(boolean withTimers) {
        long alarm = TimeUnit.MILLISECONDS.toNanos(alarms.nextDue() - wallMillis());
        return withTimers
                ? Math.min(alarm, Math.min(RECOVERY_NANOS, timers.nextDue() - realNanos()) * slowdown.getAsInt())
                : alarm;
    }
}

package io.akkord.execution.clock;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.core.liveness.AwakeTime;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * The {@link AwakeTime} of this process. Every limit after which somebody else is given up for his silence is measured by it.
 * For any thread.
 */
public final class AwakeClock {

    private static final Duration LOOK = Duration.ofMillis(100);

    /** A third of the shortest lease that the settings allow. */
    private static final Duration MOST = Duration.ofMillis(300);

    private static final AwakeTime TIME = new AwakeTime(MOST.toNanos(), System.nanoTime());

    static {
        DaemonThreads.start("akkord-awake", () -> HeapReserve.retry(AwakeClock::lookForEver));
    }

    private AwakeClock() {}

    private static void lookForEver() {
        while (true) {
            // The process hears nobody while its threads wait for memory, so that time does not count.
            HeapReserve.awaitRoom();
            TIME.look(System.nanoTime());
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    /** As {@link System#nanoTime}, without the stretches in which this process stood still. */
    public static long nanoTime() {
        return at(System.nanoTime());
    }

    /** What {@link #nanoTime} gave at a moment that has just been, by {@link System#nanoTime}. */
    public static long at(long nanoTime) {
        return TIME.at(nanoTime);
    }

    /** Whether a limit that began at a moment of this time is over. */
    public static boolean isOver(Duration limit, long sinceNanos) {
        return nanoTime() - sinceNanos >= limit.toNanos();
    }

    /** How much is left of it; zero or less if it is over. */
    public static Duration left(Duration limit, long sinceNanos) {
        return limit.minusNanos(nanoTime() - sinceNanos);
    }

    /** As {@link Future#get(long, TimeUnit)}, by this time. */
    public static <T> T get(Future<T> future, Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException {
        long since = nanoTime();
        for (Duration left = limit; ; left = left(limit, since)) {
            try {
                return future.get(Math.max(1, left.toMillis()), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (isOver(limit, since)) {
                    throw e;
                }
            }
        }
    }
}

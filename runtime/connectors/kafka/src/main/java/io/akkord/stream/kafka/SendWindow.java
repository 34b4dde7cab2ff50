package io.akkord.stream.kafka;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes that a producer has accepted and the brokers have not, so that a transaction can be committed in time whenever
 * it is cut off. As in the slow start of TCP, the limit is the most that the brokers have ever acknowledged within two seconds.
 * A quota allows a burst of eleven seconds, so a full window drains in about thirteen. A fast broker soon has a window that no
 * batch fills. Safe for use by several threads.
 */
final class SendWindow {

    static final int FIRST_BYTES = 64 << 10;

    private static final Duration PERIOD = Duration.ofSeconds(2);

    /** A shorter time limit of transactions needs a smaller window. */
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(1);

    private final double scale;
    private long limit = FIRST_BYTES;
    private long underWay;
    private boolean hasFailed;
    private long periodNanos = System.nanoTime();
    private long periodBytes;

    SendWindow(Duration transactionTimeout) {
        this.scale = Math.min(1, (double) transactionTimeout.toMillis() / USUAL_TIMEOUT.toMillis());
    }

    synchronized void beginTransaction() {
        underWay = 0;
        hasFailed = false;
    }

    /** Waits for room for a record. It returns false at the deadline, and after a failure, which leaves other records unanswered. */
    synchronized boolean awaitRoom(int bytes, long deadlineNanos) throws InterruptedException {
        for (long left = deadlineNanos - System.nanoTime();
                left > 0 && !hasFailed;
                left = deadlineNanos - System.nanoTime()) {
            if (underWay == 0 || underWay + bytes <= limit) {
                return true;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return false;
    }

    synchronized void sent(int bytes) {
        underWay += bytes;
    }

    synchronized void answered(int bytes, boolean isWritten) {
        long now = System.nanoTime();
        if (now - periodNanos > PERIOD.toNanos()) {
            periodNanos = now;
            periodBytes = 0;
        }
        periodBytes += isWritten ? bytes : 0;
        limit = Math.max(limit, (long) (scale * periodBytes));
        underWay -= bytes;
        hasFailed |= !isWritten;
        notifyAll();
    }
}

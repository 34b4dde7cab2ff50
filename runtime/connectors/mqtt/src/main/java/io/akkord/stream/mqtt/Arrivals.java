package io.akkord.stream.mqtt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The messages between the network and the log. It decides when they make a segment, and whether the broker has a
 * backlog. Safe for use by several threads, of which one takes.
 *
 * <p>The network's thread waits while this is full, which holds the broker back through TCP. MQTT's own limit would not
 * do, because it counts neither bytes nor messages with QoS 0, and because Mosquitto 2.0.11 exceeds it.
 */
final class Arrivals {

    private static final int MOST_MESSAGES = 4_096;
    private static final long MOST_BYTES = 4 << 20;
    private static final long LINGER = Duration.ofMillis(250).toNanos();

    /** A broker that falls silent at as many messages as it has ever sent is probably waiting for acknowledgements. */
    private static final long STALL = Duration.ofMillis(5).toNanos();

    private static final int SMALLEST_WINDOW = 10;
    private static final long QUIET = Duration.ofSeconds(1).toNanos();
    private static final long STEADY = Duration.ofSeconds(10).toNanos();

    private List<Message> waiting = new ArrayList<>();
    private long bytes;
    private int window = SMALLEST_WINDOW;
    private long received;
    private long wanted;
    private long stored;
    private long activeNanos = System.nanoTime();
    private long backlogNanos = activeNanos;
    private boolean isSubscribed;
    private boolean hasCaughtUp;
    private boolean isClosed;

    /** A message that is left out here is not acknowledged, and neither is any later one. */
    synchronized void add(Message message) throws InterruptedException {
        while (isFull() && !isClosed) {
            wait();
        }
        if (!isClosed) {
            waiting.add(message);
            bytes += message.bytes().length;
            received++;
            activeNanos = System.nanoTime();
            if (waiting.size() == window || isFull()) {
                notifyAll();
            }
        }
    }

    private boolean isFull() {
        return waiting.size() >= MOST_MESSAGES || bytes >= MOST_BYTES;
    }

    /** Waits briefly for the messages of the next segment, which may be none. */
    synchronized List<Message> take() throws InterruptedException {
        long begin = System.nanoTime();
        while (!isClosed && !isFull() && wanted <= stored) {
            long now = System.nanoTime();
            long left = Math.min(begin + LINGER - now, waiting.size() >= window ? activeNanos + STALL - now : LINGER);
            if (left <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        backlogNanos = isFull() ? System.nanoTime() : backlogNanos;
        List<Message> taken = waiting;
        window = Math.max(window, taken.size());
        waiting = new ArrayList<>();
        bytes = 0;
        notifyAll();
        return taken;
    }

    synchronized void stored(int count) {
        stored += count;
        activeNanos = System.nanoTime();
        notifyAll();
    }

    synchronized void subscribed() {
        isSubscribed = true;
        activeNanos = System.nanoTime();
        backlogNanos = activeNanos;
        notifyAll();
    }

    /** Waits until the subscription stands and all messages so far are durable, and returns whether that is so. */
    synchronized boolean flush(Duration patience) throws InterruptedException {
        long target = received;
        wanted = target;
        notifyAll();
        return await(() -> isSubscribed && stored >= target, patience);
    }

    /** Waits until the broker has been silent for a while after that time, and returns whether that is so. */
    synchronized boolean awaitSilence(long sinceNanos, Duration patience) throws InterruptedException {
        return await(() -> isSilent() && System.nanoTime() - sinceNanos >= QUIET, patience);
    }

    private synchronized boolean await(BooleanSupplier condition, Duration patience) throws InterruptedException {
        long begin = System.nanoTime();
        while (!isClosed && !condition.getAsBoolean() && System.nanoTime() - begin < patience.toNanos()) {
            TimeUnit.NANOSECONDS.timedWait(this, LINGER);
        }
        return !isClosed && condition.getAsBoolean();
    }

    private boolean isSilent() {
        return isSubscribed && stored == received && System.nanoTime() - activeNanos >= QUIET;
    }

    /** MQTT does not mark the end of what was queued. Silence stands for it, or a long time at a moderate rate. */
    synchronized boolean hasCaughtUp() {
        hasCaughtUp = hasCaughtUp || isSilent() || (isSubscribed && System.nanoTime() - backlogNanos >= STEADY);
        return hasCaughtUp;
    }

    /** Whether the broker has neither confirmed the subscription nor sent anything for a long time. */
    synchronized boolean isUnanswered() {
        return !isSubscribed && stored == received && System.nanoTime() - activeNanos >= STEADY;
    }

    synchronized boolean hasStored() {
        return stored > 0;
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}

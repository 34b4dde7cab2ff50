package io.akkord.execution.handshake;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says in the log who was not let in, once a minute at most: whoever wants to could fill it. */
public final class RefusalLog {

    private static final Logger log = LoggerFactory.getLogger(RefusalLog.class);
    private static final long PAUSE_NANOS = 60_000_000_000L;
    private static final AtomicLong next = new AtomicLong(System.nanoTime());

    private RefusalLog() {}

    /** @param peer who connected, as far as that is known */
    public static void log(Object peer, Exception why) {
        long now = System.nanoTime();
        long due = next.get();
        if (now - due >= 0 && next.compareAndSet(due, now + PAUSE_NANOS)) {
            log.warn("{} was denied access: {}", peer, why.getMessage());
        }
    }
}

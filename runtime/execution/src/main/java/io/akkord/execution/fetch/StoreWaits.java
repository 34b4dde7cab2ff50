package io.akkord.execution.fetch;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.UnicodeText;
import io.akkord.execution.checkpoint.StoreAwayException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a worker's accesses to the checkpoint store while it is away, and knows which graphs wait. Safe for use by several threads. */
public final class StoreWaits {
    private static final Logger LOG = LoggerFactory.getLogger(StoreWaits.class);
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 5_000;
    private static final int MOST_REASON_CHARS = 1_000;

    private record Wait(String graph, String reason) {}

    /** Each call has a key of its own, because the tasks of an inline session share a thread. */
    private final Map<Object, Wait> waits = new LinkedHashMap<>();

    private final BooleanSupplier isClosed;

    public StoreWaits(BooleanSupplier isClosed) {
        this.isClosed = isClosed;
    }

    /**
     * Repeats an access with back-off for as long as it throws a {@link StoreAwayException}.
     *
     * @param graph the graph whose status shows the wait, or an empty string
     * @throws CancellationException if the thread is interrupted or the worker has closed
     */
    public <T> T repeat(String graph, Supplier<T> access) {
        return repeat(graph, access, any -> true);
    }

    /** As {@link #repeat(String, Supplier)}, but throws the failures that are not to be waited for. */
    public <T> T repeat(String graph, Supplier<T> access, Predicate<StoreAwayException> isWaitedFor) {
        Object call = new Object();
        try {
            for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
                try {
                    return access.get();
                } catch (StoreAwayException away) {
                    if (!isWaitedFor.test(away)) {
                        throw away;
                    }
                    note(call, graph, away);
                }
                Surroundings.sleep(Duration.ofMillis(pause));
                if (isClosed.getAsBoolean()) {
                    throw new CancellationException("the worker has closed while waiting for the checkpoint store");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for the checkpoint store");
        } finally {
            forget(call);
        }
    }

    /** Shows the wait of a caller that repeats its access by itself, until it runs the returned action. */
    public Runnable report(String graph, StoreAwayException away) {
        Object call = new Object();
        note(call, graph, away);
        return () -> forget(call);
    }

    private synchronized void forget(Object call) {
        waits.remove(call);
    }

    /** Keeps the first reason, because later ones differ in details such as the name of a temporary file. */
    private synchronized void note(Object call, String graph, StoreAwayException away) {
        Thread thread = Thread.currentThread();
        String reason = UnicodeText.abbreviate(
                Redaction.credentials(String.valueOf(away.getMessage())), MOST_REASON_CHARS, "…");
        if (!thread.isInterrupted() && waits.putIfAbsent(call, new Wait(graph, reason)) == null) {
            LOG.warn("a task waits because {}", reason);
        }
    }

    /** Returns one reason for each graph that waits. */
    public synchronized Map<String, String> reasons() {
        return waits.values().stream().collect(Collectors.toMap(Wait::graph, Wait::reason, (first, second) -> first));
    }
}

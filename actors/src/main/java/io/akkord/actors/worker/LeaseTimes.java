package io.akkord.actors.worker;

import io.akkord.core.liveness.LeaseAnswer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What this worker's coordinators have last answered about its leases. Where that does not suffice to begin an effect, the
 * coordinator of its graph is asked again. Safe for use by several threads.
 */
public final class LeaseTimes {

    private final LongSupplier nanoTime;
    private final Map<Long, LeaseAnswer> answers = new ConcurrentHashMap<>();
    private final Map<String, Long> registrations = new ConcurrentHashMap<>();
    /** Registrations whose coordinators were asked and have not answered yet. */
    private final Set<Long> asked = ConcurrentHashMap.newKeySet();

    private volatile LongConsumer ask = registration -> {};

    /** Counts by a clock that goes on while the process is frozen or its machine sleeps. */
    LeaseTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Has the coordinator that gave a registration asked by this from now on, by a further heartbeat. */
    public void askBy(LongConsumer asking) {
        ask = asking;
        asked.clear();
    }

    /**
     * A heartbeat that was sent then, under this registration, has been answered.
     *
     * @return whether somebody waits for that
     */
    public boolean confirmed(long registration, long sentNanos, long leaseNanos) {
        LeaseAnswer answer = new LeaseAnswer(sentNanos, leaseNanos, nanoTime.getAsLong());
        answers.merge(registration, answer, LeaseAnswer::orLater);
        return asked.remove(registration);
    }

    /** A registration is void. */
    public void ended(long registration) {
        answers.remove(registration);
        asked.remove(registration);
    }

    /** Whether some coordinator has confirmed a lease that still lasts. */
    public boolean isAnyHeld() {
        long now = nanoTime.getAsLong();
        return answers.values().stream().anyMatch(answer -> answer.lasts(now));
    }

    /** The supervisor of a graph is on the coordinator that gave this registration. */
    void linked(String graph, long registration) {
        registrations.put(graph, registration);
    }

    void forget(String graph) {
        registrations.remove(graph);
    }

    /** Whether the coordinator of a graph certainly has not given this worker up; if not, it is asked. */
    boolean isCertain(String graph) {
        Long registration = registrations.get(graph);
        if (registration == null) {
            return false;
        }
        LeaseAnswer answer = answers.get(registration);
        boolean certain = answer != null && answer.isCertain(nanoTime.getAsLong());
        if (!certain && asked.add(registration)) {
            ask.accept(registration);
        }
        return certain;
    }
}

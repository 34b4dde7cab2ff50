package io.akkord.core.lease;

import io.akkord.core.liveness.LeaseAnswer;
import io.akkord.core.load.LoadByCoordinator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What this worker's coordinators have last answered about its leases. Where that does not suffice to begin an effect, the
 * coordinator of its graph is asked again. Safe for use by several threads.
 */
public final class LeaseTimes {

    private final LongSupplier nanoTime;
    private final Map<Long, LeaseAnswer> answers = new HashMap<>();
    private final Map<String, Long> registrations = new HashMap<>();
    /** Registrations whose coordinators were asked and have not answered yet. */
    private final Set<Long> asked = new HashSet<>();

    private LongConsumer ask = registration -> {};

    /** Counts by a clock that goes on while the process is frozen or its machine sleeps. */
    public LeaseTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Has the coordinator that gave a registration asked by this from now on, by a further heartbeat. */
    public synchronized void askBy(LongConsumer asking) {
        ask = asking;
        asked.clear();
    }

    /**
     * A heartbeat that was sent then, under this registration, has been answered.
     *
     * @return whether somebody waits for that
     */
    public synchronized boolean confirmed(long registration, long sentNanos, long leaseNanos) {
        LeaseAnswer answer = new LeaseAnswer(sentNanos, leaseNanos, nanoTime.getAsLong());
        answers.merge(registration, answer, LeaseAnswer::orLater);
        return asked.remove(registration);
    }

    /** A registration is void. */
    public synchronized void ended(long registration) {
        answers.remove(registration);
        asked.remove(registration);
    }

    /** Whether some coordinator has confirmed a lease that still lasts. */
    public synchronized boolean isAnyHeld() {
        long now = nanoTime.getAsLong();
        return answers.values().stream().anyMatch(answer -> answer.lasts(now));
    }

    /** The supervisor of a graph is on the coordinator that gave this registration. */
    public synchronized void linked(String graph, long registration) {
        registrations.put(graph, registration);
    }

    /** Returns the registration under which a graph is linked. */
    public synchronized long registrationOf(String graph) {
        return registrations.getOrDefault(graph, LoadByCoordinator.NOBODY);
    }

    public synchronized void forget(String graph) {
        registrations.remove(graph);
    }

    /** Whether the coordinator of a graph certainly has not given this worker up; if not, it is asked. */
    public boolean isCertain(String graph) {
        Long registration;
        LongConsumer asking;
        synchronized (this) {
            registration = registrations.get(graph);
            if (registration == null) {
                return false;
            }
            LeaseAnswer answer = answers.get(registration);
            boolean certain = answer != null && answer.isCertain(nanoTime.getAsLong());
            if (certain || !asked.add(registration)) {
                return certain;
            }
            asking = ask;
        }
        asking.accept(registration);
        return false;
    }
}

package io.akkord.core.supervisor.host;

import java.time.Duration;

/**
 * Decides how long idle supervisors stay on a node to answer questions. Only those of the graphs that ended last stay for long, so
 * that a program which runs one graph after another does not fill the memory. Safe for use by several threads.
 */
public final class IdleSupervisorRetention {
    /** The tasks of all graphs that stay for long, which take tens of megabytes. */
    private static final long FEW_TASKS = 250_000;

    /** The memory of a supervisor itself, counted in tasks. */
    private static final long TASKS_FOR_ITSELF = 100L;

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Duration longest;
    private final Duration untilPassivation;
    private long ended;

    public IdleSupervisorRetention(Duration longest) {
        this(longest, longest.dividedBy(4));
    }

    public IdleSupervisorRetention(Duration longest, Duration untilPassivation) {
        this.longest = longest;
        this.untilPassivation = untilPassivation;
    }

    /** Counts a graph that has ended, and returns its position for {@link #from}. */
    public synchronized long ended(int graphTasks) {
        ended += graphTasks + TASKS_FOR_ITSELF;
        return ended;
    }

    /** For a graph at this position that loses nothing when its supervisor stops. */
    public synchronized Duration from(long position) {
        boolean isAmongLast = ended - position < FEW_TASKS;
        return isAmongLast || longest.compareTo(SHORTEST) < 0 ? longest : SHORTEST;
    }

    /** For a graph without a journal whose results have not been fetched. */
    public Duration longest() {
        return longest;
    }

    /** How long a graph must be without a client before it is passivated. Waiting clients ask again sooner than that. */
    public Duration untilPassivation() {
        return untilPassivation;
    }
}

package io.akkord.core.space;

import io.akkord.api.internal.StandingGraphs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Which graphs that have ended are kept. Those that have not are never touched, nor are published results and the rounds of streams; a scattered
 * value, which ends anew when it is used, stays for a week.
 *
 * @param keepGraphs how many ended graphs are kept, the latest ones
 * @param keepMillis how long an ended graph is kept, milliseconds
 * @param keepNamedMillis how long the name of an ended graph stays taken, also without its history, milliseconds
 */
public record RetentionPolicy(int keepGraphs, long keepMillis, long keepNamedMillis) {

    /** Keeps every graph. */
    public static final RetentionPolicy EVERYTHING =
            new RetentionPolicy(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    /** So many times as many failed graphs are kept, because an outage fails many at once. */
    private static final int FAILED_FACTOR = 100;

    private static final long SCATTERED_MILLIS = Duration.ofDays(7).toMillis();

    /** A policy that keeps names for 30 days, which is the default of the setting. */
    public RetentionPolicy(int keepGraphs, long keepMillis) {
        this(keepGraphs, keepMillis, Duration.ofDays(30).toMillis());
    }

    /**
     * A graph that has ended, and when, by the wall clock in milliseconds since 1970.
     *
     * @param mayResume whether it has failed and has a name, so that somebody may want to retry it
     */
    public record Ended(String id, long endedMillis, boolean mayResume) {
        public Ended(String id, long endedMillis) {
            this(id, endedMillis, false);
        }
    }

    /** Whether a graph is counted apart from the others, because a retry needs its history. */
    public boolean awaitsRetry(Ended graph, long nowMillis) {
        return graph.mayResume() && protectsName(graph.endedMillis(), nowMillis);
    }

    /** Twice as many graphs: those that run would feel it if others were deleted beside them. */
    public RetentionPolicy whileOthersRun() {
        return new RetentionPolicy((int) Math.min(Integer.MAX_VALUE, 2L * keepGraphs), keepMillis, keepNamedMillis);
    }

    /** Whether no history is ever pruned. */
    public boolean keepsEveryHistory() {
        return keepGraphs == Integer.MAX_VALUE && keepMillis == Long.MAX_VALUE;
    }

    /** Whether the name of a graph that has ended at this time is still taken, if its history is gone. */
    public boolean protectsName(long endedMillis, long nowMillis) {
        return keepNamedMillis > 0 && endedMillis >= nowMillis - keepNamedMillis;
    }

    /** The graphs that need not be kept any longer, the oldest first. */
    public List<String> expired(List<Ended> ended, long nowMillis) {
        List<Ended> newestFirst = new ArrayList<>(ended);
        newestFirst.sort(Comparator.comparingLong(Ended::endedMillis).reversed().thenComparing(Ended::id));
        List<String> expired = new ArrayList<>();
        int counted = 0;
        int failed = 0;
        for (Ended graph : newestFirst) {
            boolean isOneTooMany = awaitsRetry(graph, nowMillis)
                    ? failed++ >= (long) FAILED_FACTOR * keepGraphs
                    : counts(graph.id()) && counted++ >= keepGraphs;
            if (isOneTooMany || nowMillis - graph.endedMillis() > keepMillis(graph.id())) {
                expired.add(graph.id());
            }
        }
        Collections.reverse(expired);
        return expired;
    }

    private static boolean counts(String graph) {
        return !StandingGraphs.stays(graph) && !StandingGraphs.isScattered(graph);
    }

    private long keepMillis(String graph) {
        if (StandingGraphs.isScattered(graph)) {
            return SCATTERED_MILLIS;
        }
        return counts(graph) ? keepMillis : Long.MAX_VALUE;
    }
}

package io.akkord.simulation.scenario;

import io.akkord.api.GraphOptions;
import io.akkord.core.access.Users;
import io.akkord.core.allocation.Pools;
import io.akkord.core.space.CompactionRule;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.host.IdleSupervisorRetention;
import io.akkord.core.supervisor.host.SupervisorSettings;
import java.time.Duration;

/**
 * What one run is like, but for its graph.
 *
 * @param seed of everything that is left to chance
 * @param unrecordedLimit as in the worker's settings
 * @param inlineLimit bytes up to which a result travels in messages
 * @param faultsUntil when the last fault may begin
 * @param deadline when the graph must have ended
 * @param pace what happens besides the graph
 * @param scrutiny how much is checked
 */
public record Plan(
        long seed,
        ClusterSpec cluster,
        GraphOptions options,
        SchedulerSettings settings,
        int unrecordedLimit,
        int inlineLimit,
        Weather weather,
        FaultRates troubles,
        long faultsUntil,
        long deadline,
        boolean cancelled,
        Pace pace,
        Scrutiny scrutiny) {

    /** Whether time is drawn or exact. */
    public enum Pace {
        /** Delays are drawn; heartbeats, leases and re-sending go on as in production. */
        LIVELY,
        /** As {@link #LIVELY}, but tasks take exactly their run times, and the seed changes no setting, so that waits can be measured. */
        STEADY,
        /**
         * Messages take the latency, a commit its time, everything else none. Nothing is lost, so there are no heartbeats, no
         * leases and no re-sending.
         */
        EXACT
    }

    /** How much is checked. */
    public enum Scrutiny {
        /** What costs little, after every step. */
        CHEAP,
        /** Recounts after each commit too, and now and then a replay. The journal is kept. */
        ALL
    }

    /**
     * The network: shares of messages that are lost, repeated and late.
     *
     * @param lateNanos how late these are, on average
     */
    public record Weather(double loss, double repeat, double late, long lateNanos) {

        public static final Weather FINE = new Weather(0, 0, 0, 0);
    }

    public Plan withScrutiny(Scrutiny value) {
        return with(options, value);
    }

    public Plan withOptions(GraphOptions value) {
        return with(value, scrutiny);
    }

    private Plan with(GraphOptions newOptions, Scrutiny newScrutiny) {
        return new Plan(
                seed,
                cluster,
                newOptions,
                settings,
                unrecordedLimit,
                inlineLimit,
                weather,
                troubles,
                faultsUntil,
                deadline,
                cancelled,
                pace,
                newScrutiny);
    }

    /** In every third schedule the graph is said again now and then, and each life begins behind what went with that. */
    private CompactionRule compaction() {
        return checksAll() && pace == Pace.LIVELY && seed % 3 == 0
                ? new CompactionRule((int) (5 + seed % 40))
                : CompactionRule.NEVER;
    }

    /** Returns the usual settings, except that a waiting graph is passivated within moments. */
    public SupervisorSettings supervisorSettings(String node, Users users, Pools pools) {
        SupervisorSettings usual = SupervisorSettings.usual(node, settings);
        IdleSupervisorRetention retention = isSteady()
                ? usual.retention()
                : new IdleSupervisorRetention(
                        usual.retention().longest(),
                        isExact() ? Duration.ofNanos(Long.MAX_VALUE) : Duration.ofMillis(seed % 5 * 50));
        return new SupervisorSettings(
                node,
                node,
                0,
                settings,
                isSteady() ? usual.compaction() : compaction(),
                usual.clientLease(),
                retention,
                users,
                pools);
    }

    /** In every second schedule a worker freezes because its machine sleeps, whose monotonic clock stands meanwhile. */
    public boolean machinesSleep() {
        return seed % 2 == 0;
    }

    /** In every sixth schedule slots run what they can in bundles. */
    public boolean bundles() {
        return pace == Pace.LIVELY && seed % 6 == 0;
    }

    /** In three quarters of the schedules with one worker, it shares its process with the coordinator, and runs ahead of commits. */
    public boolean isOneProcess() {
        return checksAll() && pace == Pace.LIVELY && cluster.workers() == 1 && seed / 16 % 4 != 0;
    }

    /** In every seventh schedule the client of an open graph cancels and retries futures. */
    public boolean changesFutures() {
        return checksAll() && pace == Pace.LIVELY && seed % 7 == 3;
    }

    public boolean isExact() {
        return pace == Pace.EXACT;
    }

    public boolean isSteady() {
        return pace == Pace.STEADY;
    }

    public boolean checksAll() {
        return scrutiny == Scrutiny.ALL;
    }
}

package io.akkord.actors.statistics;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.PoolHistory;
import io.akkord.core.allocation.PoolUse;
import io.akkord.core.quota.Accounts;
import io.akkord.core.scaling.BusySlots;
import io.akkord.core.scaling.Demand;
import io.akkord.core.scaling.DemandGaps;
import io.akkord.core.scaling.DesiredWorkers;
import io.akkord.core.scaling.LongestRuns;
import io.akkord.core.supervisor.WorkSurvey;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;

/** What the supervisors of one actor system have done, and where their graphs stand. Nothing is counted before {@link #keep}. */
public final class Statistics implements Extension {
    /** How an attempt ended. */
    public enum AttemptEnd {
        COMPLETED,
        /** It has made a lost result again. */
        RECOMPUTED,
        /** For good, after all its tries. */
        FAILED,
        /** It has thrown, and its retry is recorded. */
        RETRIED,
        /** With its worker. */
        LOST
    }

    final Map<GraphMeter, GraphMetrics> graphs = new ConcurrentHashMap<>();
    final DemandGaps<WorkSurvey> gaps = new DemandGaps<>();
    final BusySlots busy = new BusySlots();
    final LongestRuns longestRuns = new LongestRuns();
    final Set<JournalMeter> damaged = ConcurrentHashMap.newKeySet();
    private final OperationTimes operations = new OperationTimes();
    private final JournalWrites journal = new JournalWrites(AwakeClock::nanoTime);
    private final AtomicLongArray attempts = new AtomicLongArray(AttemptEnd.values().length);
    private final AtomicLongArray ends = new AtomicLongArray(GraphStatus.State.values().length);
    final AtomicLong supervisors = new AtomicLong();
    private final ConditionAges retries = new ConditionAges(GraphStatus.RETRYING_SINCE);
    private final ConditionAges pauses = new ConditionAges(GraphStatus.PAUSED_SINCE);
    private volatile Map<String, Accounts.Use> quotaUse = Map.of();
    private volatile int openGraphs;
    private volatile List<PoolUse> poolUse = List.of();
    private final PoolHistory poolHistory = new PoolHistory();
    private volatile boolean kept;

    public static Statistics get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** Somebody will ask. Graphs are looked at within a second; counts are whole only if no supervisor has started yet. */
    public void keep() {
        kept = true;
    }

    boolean isKept() {
        return kept;
    }

    void count(AttemptEnd end, int more) {
        attempts.addAndGet(end.ordinal(), more);
    }

    void countEnd(GraphStatus.State outcome) {
        ends.incrementAndGet(outcome.ordinal());
    }

    /** From the catalogue, if it is on this node. */
    public void catalogueHas(int open, Map<String, Accounts.Use> use) {
        openGraphs = open;
        quotaUse = use;
    }

    /** From the allocator, once a second, if it is on this node. */
    public void allocatorHas(List<PoolUse> use) {
        poolUse = use;
        poolHistory.add(use, System.currentTimeMillis());
    }

    public PoolHistory poolHistory() {
        return poolHistory;
    }

    /** The pools that are configured or in use. The list is empty where the allocator is not. */
    public List<PoolUse> poolUse() {
        return poolUse;
    }

    /** What counts against the quota of an owner; nothing where the catalogue is not. */
    public Accounts.Use quotaUse(String owner) {
        return quotaUse.getOrDefault(owner, Accounts.Use.NONE);
    }

    /** @param wakeMillis when the graph is due if it is passivated, else 0 */
    public void noteStatus(GraphStatus status, long wakeMillis) {
        if (kept) {
            retries.note(status, wakeMillis, System.currentTimeMillis());
            pauses.note(status, wakeMillis, System.currentTimeMillis());
        }
    }

    public ConditionAges pauses() {
        return pauses;
    }

    public ConditionAges retries() {
        return retries;
    }

    /** Graphs with a journal that have not ended, also passivated ones, of the whole cluster; 0 where the catalogue is not. */
    public int openGraphs() {
        return openGraphs;
    }

    /** Of the graphs that are under way here, as each was last looked at. */
    public List<GraphMetrics> graphs() {
        return List.copyOf(graphs.values());
    }

    /** Returns the work of the graphs here, and where the allocator is, that of the queued graphs without a supervisor. */
    public List<Demand> demands() {
        return Stream.concat(
                        graphs.values().stream().map(GraphMetrics::demand),
                        poolUse.stream()
                                .map(pool -> new Demand(pool.passivatedMicros(), (int)
                                        Math.min(Integer.MAX_VALUE, pool.passivatedSlots()))))
                .toList();
    }

    /** Returns the slots that would do this work in the given time, or those that are busy if they are more. While there is work, unused reserves are added. */
    public double desiredSlots(Duration target) {
        double busySlots =
                busy.mean(graphs.keySet().stream().flatMapToLong(GraphMeter::runningSince), AwakeClock.nanoTime());
        double forWork = DesiredWorkers.slots(demands(), busySlots, target);
        boolean hasWork = forWork > 0 || poolUse.stream().anyMatch(pool -> pool.slots() > 0 || pool.queuedGraphs() > 0);
        return forWork
                + (hasWork
                        ? poolUse.stream().mapToDouble(PoolUse::unusedReserve).sum()
                        : 0);
    }

    /** Returns why {@link #graphs} may lack work at this moment. */
    public Optional<String> unknownDemand() {
        return gaps.reason(AwakeClock.nanoTime());
    }

    /** How many supervisors of graphs with a journal have started, also before {@link #keep}. */
    public long supervisorsStarted() {
        return supervisors.get();
    }

    public int damagedGraphs() {
        return damaged.size();
    }

    public long ended(GraphStatus.State outcome) {
        return ends.get(outcome.ordinal());
    }

    public long attempts(AttemptEnd end) {
        return attempts.get(end.ordinal());
    }

    public OperationTimes operations() {
        return operations;
    }

    public JournalWrites journal() {
        return journal;
    }

    private static final class Id extends ExtensionId<Statistics> {
        private static final Id INSTANCE = new Id();

        @Override
        public Statistics createExtension(ActorSystem<?> system) {
            return new Statistics();
        }
    }
}

package io.akkord.core.scaling;

import io.akkord.core.scaling.PoolWorker.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides, look by look, how a pool of workers follows the work. It grows as fast as workers may start together, and shrinks to the most that was desired or busy
 * within the idle time.
 *
 * <ul>
 *   <li>Workers that are on their way count as there, and those that leave count against the maximum.
 *   <li>Those that have not joined go first, then idle ones with the fewest bytes to hand over. A busy one never goes.
 *   <li>The last worker of the cluster stays while it holds results or others leave, as nobody else could take what they have.
 * </ul>
 *
 * <p>All that it remembers only delays: a new policy over the same pool starts nothing twice, and lets nobody go for the idle time.
 * Not safe for use by several threads.
 */
public final class ScalingPolicy {
    /** A worker is taken to leave for this long after it was told to, or last said so: its process outlives its registration. */
    static final Duration FAREWELL = Duration.ofSeconds(30);

    private static final Comparator<PoolWorker> FIRST_TO_GO = Comparator.comparing(PoolWorker::state)
            .thenComparingLong(PoolWorker::resultBytes)
            .thenComparing(PoolWorker::name, Comparator.reverseOrder());

    private final ScalingRules rules;
    private final RecentPeak needed;
    private final Arrivals arrivals;
    private final Map<String, Long> leaving = new HashMap<>();
    private boolean hasLooked;
    private long lookedNanos;

    /**
     * What is seen at one moment.
     *
     * @param desired workers of this pool that the work asks for, whatever the bounds
     * @param hasOthers whether the cluster has a worker outside the pool that can take results
     */
    public record Observation(int desired, List<PoolWorker> pool, boolean hasOthers) {
        public Observation {
            pool = List.copyOf(pool);
        }
    }

    public ScalingPolicy(ScalingRules rules) {
        this.rules = rules;
        this.needed = new RecentPeak(rules.idle());
        this.arrivals = new Arrivals(rules.startTimeout());
    }

    /** @param nowNanos of a clock that never goes back */
    public ScalingDecision decide(Observation look, long nowNanos) {
        if (!hasLooked) {
            arrivals.excuse(nowNanos - lookedNanos);
        }
        lookedNanos = nowNanos;
        List<PoolWorker> pool = withThoseLeaving(look.pool(), nowNanos);
        List<PoolWorker> staying = only(pool, worker -> worker.state() != State.LEAVING);
        int departing = pool.size() - staying.size();
        Optional<Duration> backOff = arrivals.see(staying, nowNanos);
        List<PoolWorker> going = new ArrayList<>(only(staying, worker -> arrivals.isOverdue(worker, nowNanos)));
        List<PoolWorker> usable = only(staying, worker -> !going.contains(worker));

        int desired = bounded(look.desired());
        going.addAll(surplus(usable, kept(desired, usable, nowNanos), look));
        int missing = Math.min(desired, rules.maximum() - departing) - staying.size();
        int room = rules.together() - names(usable, State::isComing).size();
        int start = arrivals.admit(Math.min(missing, room), nowNanos);

        List<String> stop = names(going, State::isComing);
        List<String> drain = names(going, State::hasJoined);
        drain.forEach(name -> leaving.put(name, nowNanos));
        arrivals.await(only(staying, worker -> !going.contains(worker)), start);
        return new ScalingDecision(pool, stop, drain, start, backOff);
    }

    /** Looks were missed: the idle time begins anew for all that the next one finds. */
    public void forgetNeeds() {
        hasLooked = false;
    }

    /** Takes back the last decision, of which nothing was carried out. */
    public void withdraw(ScalingDecision decision) {
        decision.drain().forEach(leaving::remove);
        arrivals.await(List.of(), 0);
        forgetNeeds();
    }

    private List<PoolWorker> withThoseLeaving(List<PoolWorker> pool, long nowNanos) {
        names(pool, state -> state == State.LEAVING).forEach(name -> leaving.put(name, nowNanos));
        leaving.values().removeIf(nanos -> nowNanos - nanos > FAREWELL.toNanos());
        return pool.stream()
                .map(worker -> leaving.containsKey(worker.name())
                        ? new PoolWorker(worker.name(), State.LEAVING, worker.resultBytes())
                        : worker)
                .toList();
    }

    private int bounded(int workers) {
        return Math.max(rules.minimum(), Math.min(rules.maximum(), workers));
    }

    /** All count as needed where that cannot be known: at the first look, and while one of them is away. */
    private int kept(int desired, List<PoolWorker> usable, long nowNanos) {
        int busy = names(usable, state -> state == State.BUSY).size();
        boolean isKnown = hasLooked && usable.stream().noneMatch(arrivals::isAway);
        int need = Math.max(desired, isKnown ? bounded(busy) : usable.size());
        hasLooked = true;
        return needed.add(nowNanos, need);
    }

    private static List<PoolWorker> surplus(List<PoolWorker> usable, int kept, Observation look) {
        List<PoolWorker> going = usable.stream()
                .filter(worker -> worker.state() != State.BUSY)
                .sorted(FIRST_TO_GO)
                .limit(Math.max(0, usable.size() - kept))
                .toList();
        if (going.isEmpty() || going.size() < usable.size() || look.hasOthers()) {
            return going;
        }
        PoolWorker last = going.getLast();
        boolean isFree = last.state().isComing()
                || (last.resultBytes() == 0 && look.pool().size() == 1);
        return isFree ? going : going.subList(0, going.size() - 1);
    }

    private static List<PoolWorker> only(List<PoolWorker> workers, Predicate<PoolWorker> wanted) {
        return workers.stream().filter(wanted).toList();
    }

    private static List<String> names(List<PoolWorker> workers, Predicate<State> wanted) {
        return workers.stream()
                .filter(worker -> wanted.test(worker.state()))
                .map(PoolWorker::name)
                .toList();
    }
}

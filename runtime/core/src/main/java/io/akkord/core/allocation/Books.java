package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the claims and grants of all graphs by worker, owner, pool and line. */
final class Books {
    private static final int MOST_QUICK_GRAPHS = 16;

    final Capacity capacity = new Capacity();
    final Lines lines = new Lines();
    final Set<Claimant> holders = new LinkedHashSet<>();
    private final Pools settings;
    private final Map<String, PoolAccount> pools = new TreeMap<>();
    private final List<PoolAccount> reserving;
    private final Map<String, Long> byOwner = new HashMap<>();

    /** The waiting graphs of each owner with a quota. */
    private final Map<String, Set<Claimant>> limited = new HashMap<>();

    private final Stride.Clock clock = new Stride.Clock();
    GraphOrdering defaultOrdering = GraphOrdering.FAIR_SHARE;
    boolean isRecovering;
    private final Set<Claimant> waiting = new LinkedHashSet<>();

    Books(Pools settings) {
        this.settings = settings;
        this.reserving = settings.byName().keySet().stream()
                .sorted()
                .map(this::pool)
                .filter(pool -> pool.unusedReserve() > 0)
                .toList();
    }

    private PoolAccount pool(String name) {
        return pools.computeIfAbsent(name, any -> new PoolAccount(name, settings.get(name), clock));
    }

    boolean reservesSlots() {
        return !reserving.isEmpty();
    }

    GraphOrdering ordering(PoolAccount pool) {
        return pool.settings.ordering().orElse(defaultOrdering);
    }

    /** Every change of a graph's claim, grants or state must be made through this method. */
    void change(Claimant graph, long nowNanos, Runnable change) {
        if (graph.seat != null) {
            count(graph, -1, nowNanos);
        }
        change.run();
        graph.recountPending();
        seat(graph, nowNanos);
        count(graph, 1, nowNanos);
        queue(graph, nowNanos);
    }

    void remove(Claimant graph, long nowNanos) {
        change(graph, nowNanos, () -> {
            graph.usage = SlotUsage.NONE;
            graph.pending.clear();
        });
        graph.seat().pool().leave(graph.seat().level());
    }

    void grant(Claimant graph, Claimant.Pending grant) {
        Claimant.Seat seat = graph.seat();
        if (seat.isSmall()) {
            seat.stride()
                    .weigh((double) seat.weight()
                            * Math.min(
                                    PriorityLevel.MOST_SMALL_GRAPHS,
                                    seat.stride().waiting()));
        }
        seat.pool().stride.served();
        seat.stride().served();
        seat.level().servedNanos = grant.nanos();
        graph.servedNanos = grant.nanos();
        graph.add(grant);
        count(graph, grant, 1, grant.nanos());
        queue(graph, grant.nanos());
    }

    private void seat(Claimant graph, long nowNanos) {
        PoolAccount pool = pool(graph.entitlement.pool());
        PriorityLevel level = pool.enter(graph.priority(ordering(pool)));
        boolean isSmall = graph.isSmall() && ordering(pool) == GraphOrdering.FAIR_SHARE;
        int weight = graph.entitlement.weight();
        Claimant.Seat former = graph.seat;
        if (former != null) {
            former.pool().leave(former.level());
            if (former.level().equals(level) && former.isSmall() == isSmall && former.weight() == weight) {
                return;
            }
            setWaiting(graph, false, nowNanos);
        }
        graph.seat = new Claimant.Seat(
                pool, level, isSmall ? level.smallGraphs(weight) : new Stride(level.clock, weight), isSmall, weight);
    }

    private void count(Claimant graph, int sign, long nowNanos) {
        graph.usage.holdings().forEach(holding -> count(graph, holding, sign, nowNanos));
        graph.pending.forEach(grant -> count(graph, grant, sign, nowNanos));
        countForOwner(graph, (long) sign * graph.usage.quotaOnly() * Want.WHOLE);
        if (graph.supervisor == null) {
            graph.seat().pool().countPassivated(graph.usage, sign);
        } else if (sign > 0) {
            graph.usage.wants().forEach(graph.seat().pool()::learn);
        }
    }

    private void count(Claimant graph, Claimant.Pending grant, int sign, long nowNanos) {
        if (grant.grant().shape().footprint().step()) {
            countForOwner(graph, (long) sign * Want.WHOLE);
        } else {
            count(graph, grant.holding(), sign, nowNanos);
        }
    }

    private void count(Claimant graph, Holding holding, int sign, long nowNanos) {
        long slots = (long) sign * holding.slots();
        capacity.add(holding, sign);
        graph.slots += slots;
        graph.seat().stride().occupy((double) slots / Want.WHOLE, nowNanos);
        graph.seat().pool().used.add(holding, sign);
        graph.seat().pool().measure(capacity.total(), nowNanos);
        countForOwner(graph, slots);
    }

    private void countForOwner(Claimant graph, long change) {
        if (graph.entitlement.quota() > 0) {
            byOwner.merge(graph.entitlement.owner(), change, Long::sum);
        }
    }

    private void queue(Claimant graph, long nowNanos) {
        boolean wants = graph.usage.wants().stream().anyMatch(want -> graph.unserved(want) > 0);
        setWaiting(graph, !graph.isSilent && (wants || graph.usage.waits()), nowNanos);
        lines.place(graph, ordering(graph.seat().pool()), nowNanos);
        if (graph.slots > 0) {
            holders.add(graph);
        } else {
            holders.remove(graph);
        }
    }

    private void setWaiting(Claimant graph, boolean waits, long nowNanos) {
        Claimant.Seat seat = graph.seat();
        boolean isQueued = waits && graph.slots == 0;
        seat.pool().queuedGraphs += Boolean.compare(isQueued, graph.isQueued);
        graph.isQueued = isQueued;
        if (waits != waiting.contains(graph)) {
            if (!seat.level().clock.hasWaiting()) {
                seat.level().servedNanos = nowNanos;
            }
            int change = waits ? 1 : -1;

            graph.servedNanos = nowNanos;
            if (!waits) {
                waiting.remove(graph);
                limited.values().forEach(graphs -> graphs.remove(graph));
            } else if (waiting.add(graph) && graph.entitlement.quota() > 0) {
                limited.computeIfAbsent(graph.entitlement.owner(), any -> new LinkedHashSet<>())
                        .add(graph);
            }
            seat.stride().waits(change);
            seat.pool().stride.waits(change);
        }
    }

    /** Workers already share their time by weights among a few equal graphs of quick tasks, for which grants would only cost throughput. */
    boolean haveCompetition() {
        if (waiting.size() < 2 || waitingForSlots() == 0) {
            return false;
        }
        Claimant.Seat first = waiting.iterator().next().seat();
        return waiting.size() > MOST_QUICK_GRAPHS
                || ordering(first.pool()) != GraphOrdering.FAIR_SHARE
                || waiting.stream()
                        .anyMatch(graph -> !graph.usage.quick()
                                || graph.supervisor == null
                                || !graph.seat().level().equals(first.level()));
    }

    /** Counts the graphs that wait for slots, and not just for their quotas. */
    private int waitingForSlots() {
        return waiting.size()
                - limited.values().stream()
                        .filter(graphs ->
                                !graphs.isEmpty() && isAtQuota(graphs.iterator().next().entitlement))
                        .mapToInt(Set::size)
                        .sum();
    }

    boolean isAtQuota(Entitlement owner) {
        return owner.quota() > 0 && (isRecovering || usedBy(owner.owner()) >= owner.quota());
    }

    /** Returns the slots and steps of an owner with a quota. */
    int usedBy(String owner) {
        return (int) (byOwner.getOrDefault(owner, 0L) / Want.WHOLE);
    }

    /** Whether the owner's quota has room for a task. One that is larger than the whole quota runs alone. */
    boolean isWithinQuota(Line.Place place) {
        Entitlement owner = place.graph().entitlement;
        if (isAtQuota(owner)) {
            return false;
        }
        return owner.quota() == 0
                || usedBy(owner.owner())
                                + Math.min(
                                        owner.quota(),
                                        Math.max(
                                                1,
                                                place.want().shape().footprint().slots()))
                        <= owner.quota();
    }

    /** Returns the free slots that a pool may not take. Reservations always leave one slot of the cluster to the others. */
    long keptFrom(PoolAccount pool) {
        if (reserving.isEmpty()) {
            return 0;
        }
        long unused = reserving.stream()
                .filter(other -> !other.equals(pool))
                .mapToLong(PoolAccount::unusedReserve)
                .sum();
        return Math.max(
                0,
                Math.min(
                        unused,
                        Math.min(
                                capacity.total().slots() - Want.WHOLE,
                                pool.unusedReserve() > 0 ? capacity.freeSlots() - pool.unusedReserve() : unused)));
    }

    /** Returns the use of each pool, and forgets those that are neither configured nor in use. */
    List<PoolUse> survey() {
        pools.values().removeIf(pool -> pool.isUnused() && !settings.byName().containsKey(pool.name));
        return pools.values().stream().map(PoolAccount::use).toList();
    }
}

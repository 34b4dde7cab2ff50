package io.akkord.core.allocation;

import io.akkord.core.load.GraphOrdering;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the allocator knows of one graph. */
final class Claimant {
    /** A graph is no longer small after this use, or once it runs tasks in parallel. */
    private static final double SMALL_SECONDS = 5;

    /** A grant counts as used until the graph has confirmed it. */
    record Pending(SlotGrant grant, Holding holding, int tasks, long nanos) {}

    /** Where a graph is counted. */
    record Seat(PoolAccount pool, PriorityLevel level, Stride stride, boolean isSmall, int weight) {}

    final String graph;
    final long arrival;
    final List<Pending> pending = new ArrayList<>(0);
    final List<Line.Place> places = new ArrayList<>(1);
    Entitlement entitlement;
    SlotUsage usage = SlotUsage.NONE;

    @Nullable
    Seat seat;

    /** Null while the graph has no supervisor. */
    @Nullable
    Consumer<Allocation> supervisor;

    /** Whether the supervisor does not answer, so that it gets no grants. */
    boolean isSilent;

    boolean isQueued;
    long heardNanos;
    long toldNanos;

    /** When the graph last got a slot, or began to wait for one. */
    long servedNanos;

    /** Its holdings and pending grants, in the units of {@link Want#WHOLE}. */
    long slots;

    private Map<SlotShape, Integer> pendingTasks = Map.of();
    private boolean isParallel;
    private double heldSeconds;
    private double workSeconds;

    Claimant(String graph, long arrival, Entitlement entitlement) {
        this.graph = graph;
        this.arrival = arrival;
        this.entitlement = entitlement;
    }

    Seat seat() {
        return Objects.requireNonNull(seat);
    }

    void runsInParallel() {
        isParallel = true;
    }

    boolean isSmall() {
        return !isParallel && heldSeconds < SMALL_SECONDS;
    }

    /** Takes a report, and returns the run time that the holdings have not shown because they belonged to short tasks. */
    double meter(SlotUsage next, long nowNanos) {
        heldSeconds += (double) slots / Want.WHOLE * (nowNanos - heardNanos) / 1e9;
        workSeconds += usage.equals(SlotUsage.NONE) ? 0 : Math.max(0, next.workMicros() - usage.workMicros()) / 1e6;
        double unseen = Math.max(0, workSeconds - heldSeconds);
        heldSeconds += unseen;
        isParallel |= !next.holdings().isEmpty() && !next.wants().isEmpty();
        return unseen;
    }

    long priority(GraphOrdering ordering) {
        if (!entitlement.addsTaskPriority() && ordering != GraphOrdering.PRIORITY) {
            return entitlement.priority();
        }
        return usage.wants().stream()
                .mapToLong(want -> (long) entitlement.priority() + want.priority())
                .max()
                .orElse(seat == null ? entitlement.priority() : seat.level().priority);
    }

    /** Counts the tasks of a want for which no grant is on its way. */
    int unserved(Want want) {
        return want.tasks() - pendingTasks.getOrDefault(want.shape(), 0);
    }

    void add(Pending grant) {
        pendingTasks = pending.isEmpty() ? new HashMap<>() : pendingTasks;
        pendingTasks.merge(grant.grant().shape(), grant.tasks(), Integer::sum);
        pending.add(grant);
    }

    void recountPending() {
        pendingTasks = pending.isEmpty()
                ? Map.of()
                : pending.stream()
                        .collect(Collectors.toMap(
                                each -> each.grant().shape(), Pending::tasks, Integer::sum, HashMap::new));
    }
}

package io.akkord.core.supervisor;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.load.Footprint;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Describes the ready tasks that a graph has not dispatched, by the slots that they could use. */
final class SlotWants {
    /** A partition waits this long for the worker that has its state, unless its own graph is busy there. */
    private static final long AFFINITY_NANOS = 300_000_000;

    /** A worker whose grant was of no use is left out for this time. */
    private static final long DECLINE_NANOS = 400_000_000;

    private static final int MOST_SHAPES = 512;

    /** @param task the next of these tasks */
    record Group(SlotShape shape, int task, int count) {}

    private final GraphView state;
    private final DispatchPolicy plan;
    private final Map<Long, Integer> candidates = new HashMap<>();
    private final Map<Integer, SlotShape> shapes = new HashMap<>();
    private final Map<Long, Long> declined = new TreeMap<>();

    /** By set, since when a partition has waited for its worker. */
    private Map<Integer, Long> displaced = Map.of();

    private long version = -1;

    SlotWants(GraphView state, DispatchPolicy plan) {
        this.state = state;
        this.plan = plan;
    }

    private void refresh() {
        if (version != plan.candidates.version()) {
            version = plan.candidates.version();
            candidates.clear();
            shapes.clear();
            declined.clear();
            displaced = Map.of();
        }
    }

    /** Returns the candidate with this key, or -1. */
    int candidate(long worker) {
        refresh();
        return candidates.computeIfAbsent(
                worker,
                any -> IntStream.range(0, plan.candidates.count())
                        .filter(each -> key(each) == worker)
                        .findFirst()
                        .orElse(-1));
    }

    private long key(int candidate) {
        return plan.candidates.key(candidate);
    }

    /** Whether a ready task has not been dispatched although a worker may run it. */
    boolean any() {
        return plan.order.peek(true) != DispatchOrder.NONE
                || Arrays.stream(plan.bySet.places())
                        .anyMatch(set ->
                                !plan.candidates.isEmpty(set) && plan.bySet.peek(set, true) != DispatchOrder.NONE)
                || Arrays.stream(plan.byWorker.places())
                        .anyMatch(candidate -> plan.byWorker.peek(candidate, true) != DispatchOrder.NONE);
    }

    /** @param unused the grants of this decision that no task has taken, and which are not asked for again at once */
    List<Group> groups(List<SlotGrant> unused, long nowNanos) {
        refresh();
        Map<SlotShape, Group> groups = new LinkedHashMap<>();
        Consumer<Group> add = group -> groups.merge(
                group.shape(), group, (one, other) -> new Group(one.shape(), one.task(), one.count() + other.count()));
        addSets(add, nowNanos);
        int next = plan.order.peek(true);
        if (next != DispatchOrder.NONE) {
            add.accept(new Group(shape(next, SlotShape.ANY), next, plan.order.readyBound()));
        }
        for (int candidate : plan.byWorker.places()) {
            int task = plan.byWorker.peek(candidate, true);
            if (task != DispatchOrder.NONE) {
                add.accept(new Group(shape(task, key(candidate)), task, plan.byWorker.readyBound(candidate)));
            }
        }
        declined.values().removeIf(since -> nowNanos - since >= DECLINE_NANOS);
        unused.stream()
                .filter(grant -> groups.keySet().stream().anyMatch(shape -> isFor(grant, shape)))
                .forEach(grant -> declined.put(grant.worker(), nowNanos));
        return groups.values().stream()
                .limit(MOST_SHAPES)
                .map(group -> new Group(group.shape().without(declined.keySet()), group.task(), group.count()))
                .toList();
    }

    private static boolean isFor(SlotGrant grant, SlotShape shape) {
        return grant.shape().footprint().equals(shape.footprint())
                && grant.shape().role().equals(shape.role())
                && grant.shape().only() == shape.only()
                && !shape.excluded().contains(grant.worker());
    }

    private void addSets(Consumer<Group> add, long nowNanos) {
        Map<Integer, Long> before = displaced;
        displaced = new TreeMap<>();
        for (int set : plan.bySet.places()) {
            int task = plan.bySet.peek(set, true);
            if (task != DispatchOrder.NONE && !plan.candidates.isEmpty(set)) {
                if (Affinity.of(state.graph().options(task)).isPresent()
                        && plan.candidates.ready(plan.candidates.members(set)[0]) == 0) {
                    displaced.put(set, before.getOrDefault(set, nowNanos));
                }
                add.accept(new Group(
                        mayLeave(set, nowNanos)
                                ? shape(task, SlotShape.ANY)
                                : shapes.computeIfAbsent(set, any -> shapeOfSet(set, task)),
                        task,
                        plan.bySet.readyBound(set)));
            }
        }
    }

    private boolean mayLeave(int set, long nowNanos) {
        return nowNanos - displaced.getOrDefault(set, nowNanos) >= AFFINITY_NANOS;
    }

    /** Binds the partitions that have waited long enough to the workers on which slots were granted. */
    void movePartitions(List<SlotGrant> grants, long nowNanos) {
        refresh();
        for (SlotGrant grant : displaced.isEmpty() ? List.<SlotGrant>of() : grants) {
            int target = candidate(grant.worker());
            for (int set : displaced.keySet()) {
                int task = target >= 0 && mayLeave(set, nowNanos) ? plan.bySet.peek(set, true) : DispatchOrder.NONE;
                if (task != DispatchOrder.NONE && isFor(grant, shape(task, SlotShape.ANY))) {
                    move(set, task, target);
                    break;
                }
            }
        }
    }

    private void move(int set, int task, int target) {
        Affinity.of(state.graph().options(task))
                .ifPresent(partition -> plan.candidates.rebind(partition, plan.candidates.worker(target)));
        plan.bySet.take(set, task);
        plan.order.putBack(new int[] {task});
    }

    private SlotShape shapeOfSet(int set, int task) {
        int[] members = plan.candidates.members(set);
        if (members.length == 1 && state.graph().options(task).node().isPresent()) {
            return shape(task, key(members[0]));
        }
        SlotShape any = shape(task, SlotShape.ANY);
        return any.without(IntStream.range(0, plan.candidates.count())
                .filter(each -> Arrays.binarySearch(members, each) < 0 && any.suits(plan.candidates.session(each).info))
                .mapToObj(this::key)
                .collect(Collectors.toSet()));
    }

    private SlotShape shape(int task, long only) {
        TaskOptions options = state.graph().options(task);
        return new SlotShape(Footprint.of(false, options), options.role(), only, Set.of());
    }

    /** Whether the wants will change with time alone. */
    boolean isProvisional() {
        return !declined.isEmpty() || !displaced.isEmpty();
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.allocation.Holding;
import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.allocation.Want;
import io.akkord.core.load.Footprint;
import io.akkord.core.supervisor.LiveCandidates.Credit;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The grants that a graph may spend in one decision, and what it tells the allocator afterward. */
public final class GrantedSlots {

    /** Beside a longer task, the time of a commit does not matter. */
    private static final long LONGEST_PREFETCHED_MICROS = 5_000_000;

    /** A graph whose tasks were recalled queues no others for this long, or a trickle of rivals would recall them again and again. */
    private static final long CALM_NANOS = 1_000_000_000L;

    /** The grants for one footprint on one worker. Each begins with a ready task, and short tasks may fill the rest. */
    private static final class Budget {
        final ArrayDeque<SlotGrant> unopened = new ArrayDeque<>();
        int left;
    }

    private final GraphView state;
    private final WorkerSessions sessions;
    private final Map<Integer, Budget> budgets = new TreeMap<>();
    private @Nullable DispatchPolicy plan;
    private @Nullable SlotWants waiting;
    private @Nullable TaskSizes sizes;
    private @Nullable Footprint spent;
    private Rationing rationing = Rationing.NONE;
    private List<SlotGrant> grants = List.of();
    private List<Want> wants = List.of();
    private List<Holding> renewable = List.of();
    private long prefetchedNanos;
    private boolean hasManyTasks;
    private boolean isDispatching;
    private long stepGrants;
    private boolean holdsSteps;
    private String reason = "";

    GrantedSlots(GraphView state, WorkerSessions sessions) {
        this.state = state;
        this.sessions = sessions;
    }

    void attach(DispatchPolicy policy) {
        plan = policy;
        follow();
    }

    /** Begins a decision. The grants that it does not use are given back. */
    public void begin(Rationing next, List<SlotGrant> given, TaskSizes estimates) {
        boolean changes = next != rationing;
        rationing = next;
        grants = given;
        sizes = estimates;
        wants = List.of();
        isDispatching = false;
        prefetchedNanos = 0;
        renewable = List.of();
        holdsSteps = false;
        stepGrants = given.isEmpty()
                ? 0
                : given.stream()
                        .filter(grant -> grant.shape().footprint().step())
                        .count();
        if (changes) {
            follow();
        }
    }

    /**
     * Lets this decision refill what has become free of the holdings. While many tasks remain, it also queues one behind each slot of a
     * worker that the graph has to itself, so that no slot waits for a commit. Such tasks must be short, and free to be recalled.
     */
    public void renew(SlotUsage claimed) {
        renewable = claimed.holdings();

        long held = 0;
        for (Holding holding : renewable) {
            held += holding.slots() / Want.WHOLE;
        }
        if (claimed.wants().size() == 1
                && plan != null
                && !plan.ledger.hasLimits()
                && state.calls().isEmpty()) {
            Want next = claimed.wants().getFirst();
            prefetchedNanos = next.micros() <= LONGEST_PREFETCHED_MICROS ? 1_000 * next.micros() : 0;
            hasManyTasks = next.tasks() > 2 * held;
        }
    }

    /** Returns how long a stalled task stays on its worker, because it may have been queued there on purpose. */
    long toleratedStallNanos() {
        return wants.isEmpty() ? 0 : prefetchedNanos * 3 / 2;
    }

    private Stream<SlotGrant> renewals(Holding held, long nowNanos) {
        int candidate = waiting().candidate(held.worker());
        if (candidate < 0
                || plan().ledger.hasResources()
                || plan().balancer.hasJustYielded(plan().candidates.worker(candidate))) {
            return Stream.empty();
        }
        int slots = held.slots() / Want.WHOLE;
        boolean prefetches =
                prefetchedNanos > 0 && hasManyTasks && !plan().balancer.hasYieldedSince(nowNanos - CALM_NANOS);
        int queued = prefetches && slots == plan().candidates.slots(candidate) ? slots : 0;
        int freed = slots + queued - plan().candidates.ready(candidate);
        return Stream.generate(() -> new SlotGrant(0, held.worker(), SlotShape.PLAIN))
                .limit(Math.max(0, freed));
    }

    private void follow() {
        if (plan != null) {
            plan.candidates.ration(areNeeded() ? this : null);
            plan.held.reset();
        }
    }

    boolean areNeeded() {
        return rationing != Rationing.NONE;
    }

    void dispatching() {
        isDispatching = true;
    }

    /** Opens the grants of each footprint in turn, and returns those that were not used. */
    List<SlotGrant> spend(Runnable dispatch, long nowNanos) {
        List<SlotGrant> unused = new ArrayList<>();
        waiting().movePartitions(grants, nowNanos);
        if (!renewable.isEmpty()) {
            grants = Stream.concat(grants.stream(), renewable.stream().flatMap(held -> renewals(held, nowNanos)))
                    .toList();
            renewable = List.of();
        }
        for (Footprint footprint : grants.stream()
                .map(grant -> grant.shape().footprint())
                .filter(each -> !each.step())
                .distinct()
                .toList()) {
            spent = footprint;
            grants.stream()
                    .filter(grant -> grant.shape().footprint().equals(footprint))
                    .forEach(grant -> open(grant, unused));
            touchAll();
            dispatch.run();
            touchAll();
            budgets.values().forEach(budget -> unused.addAll(budget.unopened));
            budgets.clear();
        }
        spent = null;
        grants = List.of();
        return unused;
    }

    private void open(SlotGrant grant, List<SlotGrant> unused) {
        int candidate = waiting().candidate(grant.worker());
        (candidate < 0 ? unused : budgets.computeIfAbsent(candidate, any -> new Budget()).unopened).add(grant);
    }

    private void touchAll() {
        budgets.keySet()
                .forEach(candidate -> plan().candidates.touch(plan().candidates.worker(candidate)));
    }

    boolean hasSlot(int candidate) {
        Budget budget = budgets.get(candidate);
        return budget != null && !budget.unopened.isEmpty();
    }

    boolean hasRoom(int candidate) {
        Budget budget = budgets.get(candidate);
        return budget != null && budget.left > 0;
    }

    /** Whether the open grants, if there are any, are of the kind that this task needs. Only a short task may share one. */
    boolean covers(int task, Credit credit) {
        return spent == null
                || (spent.equals(Footprint.of(false, state.graph().options(task)))
                        && (credit == Credit.IDLE || size(task) < Want.WHOLE));
    }

    /** A task is about to be dispatched to a candidate. */
    void take(int task, int candidate, Credit credit, long nowNanos) {
        Budget budget = spent == null ? null : budgets.get(candidate);
        if (budget != null) {
            budget.left += (credit == Credit.IDLE && budget.unopened.poll() != null ? Want.WHOLE : 0) - size(task);
            plan().held
                    .granted(
                            plan().candidates.session(candidate),
                            size(task),
                            plan().candidates.fetchMicros(task),
                            nowNanos);
        }
    }

    /** Takes the grant that a declared step needs under a quota, and returns false if there is none. */
    boolean takeForStep() {
        holdsSteps |= rationing == Rationing.QUOTA && --stepGrants < 0;
        return !holdsSteps;
    }

    void claim(List<SlotGrant> unused, long nowNanos) {
        wants = new ArrayList<>();
        for (SlotWants.Group group : waiting().groups(unused, nowNanos)) {
            wants.add(new Want(
                    group.shape(),
                    Math.max(1, Math.min(group.count(), state.unfinished())),
                    size(group.task()),
                    sizes().micros(group.task()),
                    plan().ranks.priority(group.task())));
        }
        if (holdsSteps) {
            wants.add(new Want(
                    SlotShape.STEP,
                    Arrays.stream(plan().steps.places())
                            .map(plan().steps::readyBound)
                            .sum(),
                    Want.WHOLE,
                    0,
                    0));
        }
    }

    /** Whether tasks wait for slots, at the supervisor or on workers, while the graph needs no grants. */
    public boolean waitsUnrationed() {
        return isDispatching
                && !areNeeded()
                && (plan().balancer.hasStalledTasks() || waiting().any());
    }

    public SlotUsage usage(long nowNanos) {
        if (plan == null || state.isEnded()) {
            return SlotUsage.NONE;
        }
        boolean hasQuota = rationing == Rationing.QUOTA;
        List<Holding> holdings = plan.held.holdings(sessions, nowNanos);
        int quotaOnly = hasQuota
                ? plan.held.againstQuota()
                        - holdings.stream().mapToInt(Holding::slots).sum() / Want.WHOLE
                : 0;
        boolean waits = waitsUnrationed();
        return holdings.isEmpty() && wants.isEmpty() && quotaOnly == 0 && !waits
                ? SlotUsage.NONE
                : new SlotUsage(
                        holdings,
                        quotaOnly,
                        List.copyOf(wants),
                        waits,
                        sizes().areQuick(),
                        state.costs().workMicros(),
                        wants.isEmpty() ? 0 : sizes().remainingMicros());
    }

    /** Whether the claim may have changed with time alone. */
    public boolean isDue(long nowNanos) {
        return areNeeded()
                && isDispatching
                && (plan().held.isDue(nowNanos) || waiting().isProvisional());
    }

    /** Whether the graph wants slots, and its claim would stay right without a supervisor. */
    public boolean isQueued() {
        return !wants.isEmpty()
                && !waiting().isProvisional()
                && wants.stream().allMatch(want -> want.shape().excluded().isEmpty());
    }

    /** Takes the allocator's latest reason for the wait. */
    public void explain(String text) {
        reason = text;
    }

    public Optional<String> waitsFor() {
        return wants.isEmpty() || reason.isEmpty() ? Optional.empty() : Optional.of(reason);
    }

    private int size(int task) {
        return sizes().size(task, rationing);
    }

    private SlotWants waiting() {
        if (waiting == null) {
            waiting = new SlotWants(state, plan());
        }
        return waiting;
    }

    private TaskSizes sizes() {
        return Objects.requireNonNull(sizes);
    }

    private DispatchPolicy plan() {
        return Objects.requireNonNull(plan);
    }
}

package io.akkord.core.supervisor;

import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.placement.Placement;
import io.akkord.core.placement.Placements;
import io.akkord.core.supervisor.LiveCandidates.Credit;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands tasks to workers: ready ones for idle slots first, then, in windows, whatever is next, ahead of its readiness.
 *
 * <p>Progress rule: a task is dispatched only when each of its inputs is recorded or dispatched, so what is dispatched is
 * always closed downwards; queued ones (lost, or needed by lineage) go first, smallest number first, and may exceed a
 * window. So some dispatched task can always run. Which of the new tasks is next says {@link DispatchOrder}.
 *
 * <p>Declared steps need no slot and no credit. Each goes to the worker that has the fewest, in a window of their own.
 */
final class Dispatcher {

    private final GraphView state;
    private final SchedulerSettings settings;
    private final WorkerSessions sessions;
    private final FurtherAttempts attempts;
    private final DispatchBatch batch;
    private final UnplaceableTasks unplaceable;
    private final ChangedCode changedCode;
    private final Stealing stealing;
    private final Balancer balancer;
    private final BrokenLinks links;
    private final Gate gate;
    private final RemainingWork remaining;
    private final Placement.Choice choice = new Placement.Choice();
    private final GrantedSlots slots;
    private @Nullable DispatchPolicy policy;
    private @Nullable Placement placement;
    private long now;

    Dispatcher(
            GraphView state,
            WorkerSessions sessions,
            Recorder recorder,
            TaskReports reports,
            Stealing stealing,
            ChangedCode changedCode,
            BrokenLinks links,
            List<Gate> gates,
            SchedulerSettings settings) {
        this.links = links;
        this.gate = new AllGates(gates);
        this.changedCode = changedCode;
        this.stealing = stealing;
        this.balancer = new Balancer(state, recorder, settings, () -> policy().candidates);
        this.state = state;
        this.slots = new GrantedSlots(state, sessions);
        this.settings = settings;
        this.sessions = sessions;
        this.attempts = new FurtherAttempts(state, reports, links, balancer, this::policy);
        this.batch = new DispatchBatch(
                state,
                sessions,
                recorder,
                new CheckpointChoice(state, settings.storeBytesPerSecond()),
                links::isContested,
                exchange -> policy().exchanges.of(exchange),
                settings);
        this.remaining = new RemainingWork(state, sessions, recorder);
        this.unplaceable = new UnplaceableTasks(state, sessions, reports, settings);
    }

    /** A task that has had an attempt does not get the next one while this holds. */
    void pauseWhile(IntPredicate condition) {
        attempts.pauseWhile(condition);
    }

    void dispatch(long nowNanos) {

        if (!state.isSubmitted()
                || state.isEnded()
                || state.unfinished() + state.counts().queued() == 0) {
            return;
        }
        DispatchPolicy plan = policy();
        if (plan.refresh(sessions)) {
            unplaceable.recheck(plan.candidates);
            changedCode.recheck();
        }
        now = nowNanos;
        if (!slots.areNeeded() || plan.ledger.hasSteps()) {
            balancer.neighbours().look(nowNanos, plan.candidates::touch);
        }

        slots.dispatching();
        if (plan.candidates.count() == 0) {
            if (slots.areNeeded()) {
                slots.claim(slots.spend(() -> {}, nowNanos), nowNanos);
            }
            return;
        }
        dispatchQueued(plan);
        dispatchSteps(plan);
        if (slots.areNeeded()) {
            spendGrants(plan);
        } else {
            fill(plan);
        }
        batch.close();
        stealing.settle(plan);
        remaining.tell(plan.ranks);
        if (slots.areNeeded()) {
            balancer.recall(
                    plan.held.takeOverdue(nowNanos), attempts::mayBeRecalled, slots.toleratedStallNanos(), nowNanos);
        } else if (rule().followsLoad()) {
            stealing.ask(plan.candidates);
        }
    }

    private void spendGrants(DispatchPolicy plan) {
        sortOut(plan);
        List<SlotGrant> unused = slots.spend(() -> fill(plan), now);
        sortOut(plan);
        slots.claim(unused, now);
    }

    /** Puts ready tasks where they wait, until the next one needs nothing but a slot on any worker. */
    private void sortOut(DispatchPolicy plan) {
        for (int task = plan.order.peek(true);
                task != DispatchOrder.NONE && !isPlain(plan, task);
                task = plan.order.peek(true)) {
            plan.order.take(task);
            place(plan, task);
        }
    }

    private boolean isPlain(DispatchPolicy plan, int task) {
        return plan.candidates.setOf(task) == AllowedWorkers.ALL && !gate.guards(task) && mayGo(task);
    }

    GrantedSlots slots() {
        return slots;
    }

    /** Stands for {@link #dispatch} while the graph is paused: it claims no further slots, and no task waits in vain for a worker. */
    void pause(long nowNanos) {

        unplaceable.restart(nowNanos);
    }

    Balancer balancer() {
        return balancer;
    }

    /** Ends a decision. Tasks move only if the graph's strategy leaves their places open. */
    void balance(long nowNanos, boolean isDispatching) {
        if (policy != null && !state.isEnded()) {
            balancer.advance(
                    nowNanos,
                    isDispatching && rule().followsLoad() && slots.toleratedStallNanos() == 0,
                    slots.areNeeded());
        }
    }

    /** Whether a move is due, or other graphs may have freed a slot for a task that was held back. */
    boolean mayUseFreeSlot(long nowNanos) {
        return policy != null
                && (balancer.isDue(nowNanos)
                        || (!slots.areNeeded()
                                && balancer.neighbours().isOutdated()
                                && policy.candidates.dependsOnNeighbours()));
    }

    /** Fails what no worker may run, when it has waited long enough. */
    void failUnsatisfiable(long nowNanos) {
        if (policy != null) {
            unplaceable.fail(policy, nowNanos);
        }
    }

    /** The body of a task waits for a call and takes no credit of its worker, or does so no more. */
    void setWaiting(int task, int worker, boolean waits) {
        DispatchPolicy plan = policy();
        plan.ledger.setLent(task, worker, waits);
        plan.touch(worker);
    }

    /** Gives a task that is under way to another worker too, unless its slots are rationed. */
    void copy(int task, int worker, long score, long runnerUp) {
        if (slots.areNeeded()) {
            return;
        }

        choice.choose(-1, score, runnerUp);
        batch.add(task, worker, policy().ranks.rank(task), GraphEvent.TasksDispatched.REASON_SPECULATIVE, choice);
        batch.close();
    }

    /** What is counted wrong beside the truth; empty if nothing. */
    List<String> errors() {
        if (policy == null) {
            return List.of();
        }
        policy.ledger.grow();
        return Stream.concat(new PolicyInspector(state, policy).errors().stream(), policy.exchanges.errors().stream())
                .toList();
    }

    /** Why some task waits although there are workers, if one does. */
    Optional<String> waitsFor() {
        return slots.waitsFor().or(gate::waitsFor);
    }

    /** Whether every task that is with a worker is known to wait there, as the body of a workflow does for its step. */
    boolean areAllWaiting() {
        return policy != null && policy.ledger.ready() == 0;
    }

    /** Which task no worker may run, for people. */
    Optional<String> lackOfWorkers() {
        return unplaceable.message();
    }

    private DispatchPolicy policy() {
        if (policy == null) {
            placement =
                    Placements.of(state.options().sharding(), state.options().seed());
            policy = new DispatchPolicy(state, settings, gate, balancer);
            policy.candidates.beside(balancer.neighbours(), placement.followsLoad());
            slots.attach(policy);
            state.watch(policy);
        }
        return policy;
    }

    /** What has completed already, and only waits for its inputs' records, is not dispatched again. */
    private void dispatchQueued(DispatchPolicy plan) {
        int[] waiting = new int[plan.queued.size()];
        int count = 0;
        while (!plan.queued.isEmpty()) {
            int task = plan.queued.removeFirst();
            if (!state.tasks().has(task, TaskTable.QUEUED)) {
                continue;
            }
            if (slots.areNeeded() && attempts.mayBeDeferred(task) && balancer.destination(task) == Balancer.ANYWHERE) {
                plan.order.defer(task);
            } else if (attempts.isDue(task) && mayGo(task) && gate.lets(task) && chooseForQueued(plan, task)) {
                add(plan, task, attempts.reason(task));
            } else {
                waiting[count++] = task;
            }
        }
        for (int i = 0; i < count; i++) {
            plan.queued.add(waiting[i]);
        }
    }

    /** An effect goes when its inputs are durable, anything else when they are known to come. */
    private boolean mayGo(int task) {
        return EffectInputs.is(state, task)
                ? EffectInputs.inputsAreDurable(state, task)
                : state.counts().queued() == 0 || inputsComing(task);
    }

    /** An input that was lost is being made again, and then nobody may know yet where. */
    boolean inputsComing(int task) {
        for (int at = state.graph().inputStart(task); at < state.graph().inputEnd(task); at++) {
            int input = state.graph().input(at);
            if (!ResultSources.known(state.tasks(), input)
                    || (state.graph().exchanges().contains(input)
                            && !policy().exchanges.areKnown(input))) {
                return false;
            }
        }
        return true;
    }

    /**
     * What is made again for one worker goes where that one can have it. What was given back goes where it starts first; else the
     * least loaded allowed worker, whatever its credit.
     */
    private boolean chooseForQueued(DispatchPolicy plan, int task) {
        int kept = plan.candidates.candidate(balancer.destination(task));
        if (links.concerns(task) || (kept < 0 && balancer.failing().concerns(task))) {
            IntPredicate isInReach = worker -> !links.partsFromReader(task, worker);
            int near = plan.candidates.leastLoadedOfAll(
                    task, isInReach.and(worker -> !balancer.failing().avoids(task, worker)));
            // A result that its reader cannot fetch would be made again and again.
            near = near >= 0 ? near : plan.candidates.leastLoadedOfAll(task, isInReach);
            if (near >= 0) {
                return choice.choose(near, plan.candidates.startMicros(near), Long.MAX_VALUE);
            }
        }
        if (kept >= 0 && plan.candidates.allows(kept, task)) {
            return choice.choose(kept, 0, Long.MAX_VALUE);
        }
        if (plan.ledger.isStep(task) && chooseForStep(plan, task)) {
            return true;
        }
        // Tasks that lack inputs do not fill an idle slot, so all of them would go to the same one.
        boolean lacksInputs = balancer.isMoving(task) && state.tasks().openInputs(task) > 0;
        if (state.tasks().has(task, TaskTable.RETRACTED) && !lacksInputs) {
            plan.candidates.look(Credit.IDLE);
            if (rule().place(task, plan.candidates, choice)) {
                return true;
            }
        }
        int best = plan.candidates.leastLoadedOfAll(task);
        if (best < 0) {
            noWorker(plan, task);
        }
        return best >= 0 && choice.choose(best, plan.candidates.startMicros(best), Long.MAX_VALUE);
    }

    private void dispatchSteps(DispatchPolicy plan) {
        for (int step : plan.order.drainSteps()) {
            plan.steps.put(plan.candidates.setOf(step), step);
        }
        if (!plan.steps.isEmpty()) {
            for (int set : plan.steps.places()) {
                dispatchSteps(plan, set);
            }
        }
    }

    private void dispatchSteps(DispatchPolicy plan, int set) {
        for (int step = plan.steps.peek(set, true); step != DispatchOrder.NONE; step = plan.steps.peek(set, true)) {
            int best = plan.candidates.withFewestSteps(set);
            if (best >= 0 && (!plan.candidates.takesStep(best) || !slots.takeForStep())) {
                return;
            }
            plan.steps.take(set, step);
            place(plan, step);
        }
    }

    private void fill(DispatchPolicy plan) {
        dispatchWaiting(plan);
        fill(plan, Credit.IDLE);
        fill(plan, Credit.ROOM);
        dispatchWaiting(plan);
    }

    private void fill(DispatchPolicy plan, Credit credit) {
        plan.candidates.look(credit);
        for (int set : plan.bySet.places()) {
            fillFromSet(plan, set, credit);
        }
        while (plan.candidates.anyCredit()) {
            int task = plan.order.peek(credit == Credit.IDLE);
            if (task != DispatchOrder.NONE && !slots.covers(task, credit)) {
                task = plan.order.peek(true);
            }
            if (task == DispatchOrder.NONE || (!slots.covers(task, credit) && isPlain(plan, task))) {

                return;
            }
            plan.order.take(task);
            place(plan, task);
        }
    }

    private void fillFromSet(DispatchPolicy plan, int set, Credit credit) {
        while (plan.candidates.hasCreditIn(set)) {
            int task = plan.bySet.peek(set, credit == Credit.IDLE);
            if (task == DispatchOrder.NONE || !slots.covers(task, credit)) {
                return;
            }
            plan.bySet.take(set, task);
            place(plan, task);
        }
    }

    /** Everything below a new task is recorded or dispatched, unless something is queued that has no place yet. */
    private void place(DispatchPolicy plan, int task) {
        if (!mayGo(task)) {
            plan.order.block(task);
        } else if (!attempts.requeues(task) && gate.lets(task)) {
            choose(plan, task);
        }
    }

    private void choose(DispatchPolicy plan, int task) {
        choice.candidate = -1;
        if (plan.ledger.isStep(task)
                ? chooseForStep(plan, task)
                : slots.covers(task, plan.candidates.credit()) && rule().place(task, plan.candidates, choice)) {
            add(plan, task, attempts.reasonInOrder(task));
        } else if (choice.candidate >= 0) {
            plan.byWorker.put(choice.candidate, task);
            plan.candidates.wake(choice.candidate);
        } else {
            int set = plan.candidates.setOf(task);
            plan.bySet.put(set, task);
            if (plan.candidates.isEmpty(set)) {
                noWorker(plan, task);
            }
        }
    }

    /** Fails only if no worker may run the step. */
    private boolean chooseForStep(DispatchPolicy plan, int step) {
        choice.choose(plan.candidates.withFewestSteps(plan.candidates.setOf(step)), 0, Long.MAX_VALUE);
        return choice.candidate >= 0;
    }

    /** No worker may run a task: by its options, or else because none has its code. */
    private void noWorker(DispatchPolicy plan, int task) {
        if (plan.candidates.isEmpty(plan.candidates.setOfRow(state.graph().optionsRow(task)))) {
            unplaceable.add(task, now);
        } else {
            changedCode.hinders(task);
        }
    }

    /** Gives tasks that wait for a certain worker to it, if it has credit now. */
    private void dispatchWaiting(DispatchPolicy plan) {
        for (int candidate : plan.candidates.drainWoken()) {
            dispatchWaitingFor(plan, candidate, Credit.IDLE);
            dispatchWaitingFor(plan, candidate, Credit.ROOM);
        }
    }

    private void dispatchWaitingFor(DispatchPolicy plan, int candidate, Credit credit) {
        plan.candidates.look(credit);
        while (plan.candidates.hasCredit(candidate)) {
            int task = plan.byWorker.peek(candidate, credit == Credit.IDLE);
            if (task == DispatchOrder.NONE || !slots.covers(task, credit)) {
                return;
            }

            plan.byWorker.take(candidate, task);
            if (!mayGo(task)) {
                plan.order.block(task);
            } else if (!attempts.requeues(task)) {
                rule().score(task, candidate, plan.candidates, choice);
                add(plan, task, attempts.reasonInOrder(task));
            }
        }
    }

    private Placement rule() {
        return Objects.requireNonNull(placement);
    }

    private void add(DispatchPolicy plan, int task, byte reason) {
        int worker = plan.candidates.worker(choice.candidate);
        slots.take(task, choice.candidate, plan.candidates.credit(), now);

        batch.add(task, worker, plan.ranks.rank(task), reason, choice);
    }
}

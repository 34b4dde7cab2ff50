package io.akkord.core.supervisor;

import io.akkord.api.internal.Affinity;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.MinTree;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The adopted workers as candidates of placement, with their load. Made anew when workers come or go; in between, only
 * what changed is looked at, so that a placement costs the logarithm of the number of workers.
 */
final class LiveCandidates extends TasksToPlace {

    /** Which tasks are looked for room for. */
    enum Credit {
        /** Ready tasks, for slots that nothing can run on otherwise: waiting tasks never keep them away. */
        IDLE,
        /** Any task, up to the horizon and the window. */
        ROOM
    }

    /** Below a microsecond, the emptier of two workers with an idle slot is preferred. */
    private static final int FINER_BITS = 10;

    /** Added to the key of a worker on which a task would wait for others, so that any other worker is preferred. */
    private static final long TAKEN = 1L << 62;

    private final SchedulerSettings settings;
    private final WorkLedger ledger;
    private final WaitingTasks waitedFor;
    private final AllowedWorkers allowed;
    private final WorkerCredit credits;
    private final IntList touched = new IntList();
    private final IntList woken = new IntList();
    private List<WorkerSession> live = List.of();
    private int[] workers = {};
    private int[] slots = {};
    private long[] keys = {};
    /** Who has the most work that could run elsewhere: its key is the time until that begins, negated. */
    private MinTree busiest = new MinTree(0);

    private boolean[] isTouched = {};
    private int[] candidates = {};
    private long version = -1;
    private Credit credit = Credit.ROOM;
    private Neighbours neighbours = new Neighbours();
    private Neighbours.Worker[] others = {};

    private IntFunction<IntStream> avoided = task -> IntStream.empty();
    private long[] workerKeys = {};

    LiveCandidates(
            GraphView state,
            SchedulerSettings settings,
            ExpectedCosts costs,
            WorkLedger ledger,
            WaitingTasks waitedFor) {
        super(state, costs);
        this.waitedFor = waitedFor;
        this.settings = settings;
        this.ledger = ledger;
        this.credits = new WorkerCredit(settings, ledger);
        this.allowed = new AllowedWorkers(state, this::rate);
    }

    /** Takes the load of other graphs into account. It changes the credit only if the strategy follows the load. */
    void beside(Neighbours graphs, boolean strategyFollowsLoad) {
        neighbours = graphs;
        credits.followLoad(strategyFollowsLoad);
    }

    /** Takes the workers that are left out of the set of a task that has failed before. */
    void avoid(IntFunction<IntStream> workersByTask) {
        avoided = workersByTask;
    }

    void ration(@Nullable GrantedSlots slotsGranted) {
        credits.ration(slotsGranted);
        touchAll();
    }

    /** Takes in who came and who went; whether anybody did. */
    boolean refresh(WorkerSessions sessions) {
        boolean changed = version != sessions.version();
        if (changed) {
            version = sessions.version();
            live = sessions.all().stream()
                    .filter(session -> session.adopted && session.drain == null)
                    .toList();
            workers = new int[live.size()];
            slots = new int[live.size()];
            keys = new long[workers.length];
            busiest = new MinTree(workers.length);
            workerKeys = new long[0];
            isTouched = new boolean[workers.length];
            ledger.growWorkers(sessions.limit());
            candidates = new int[sessions.limit()];
            Arrays.fill(candidates, -1);
            for (int i = 0; i < workers.length; i++) {
                workers[i] = live.get(i).worker;
                slots[i] = live.get(i).info.slots();
                candidates[workers[i]] = i;
            }
            neighbours.reset(live);
            others = new Neighbours.Worker[workers.length];
            Arrays.setAll(others, i -> neighbours.of(workers[i]));
            credits.reset(live, workers, slots, others);
            allowed.reset(live, slots);
            touched.clear();
            woken.clear();
            for (int i = 0; i < workers.length; i++) {
                measure(i);
            }
        }
        return changed;
    }

    @Override
    public void touch(int worker) {
        neighbours.touch(worker);
        int candidate = candidate(worker);
        if (candidate >= 0 && !isTouched[candidate]) {
            isTouched[candidate] = true;
            touched.add(candidate);
        }
    }

    void touchAll() {
        for (int worker : workers) {
            touch(worker);
        }
    }

    /** Brings the trees up to date. */
    private void settle() {
        while (!touched.isEmpty()) {
            measure(touched.removeLast());
        }
    }

    private void measure(int candidate) {
        isTouched[candidate] = false;
        int worker = workers[candidate];
        long tasks = (long) ledger.inFlight(worker) + others[candidate].tasks();
        keys[candidate] =
                (startOf(candidate) << FINER_BITS) + Math.min((1 << FINER_BITS) - 1, tasks * 64 / slots[candidate]);
        keys[candidate] |= others[candidate].isDoubted() ? TAKEN : 0;
        allowed.rate(candidate);
        busiest.set(candidate, isWorthStealing(candidate) ? -backlogOf(candidate) : MinTree.OUT);
        if (!waitedFor.isEmpty() && waitedFor.has(candidate)) {
            wake(candidate);
        }
    }

    private void rate(CandidateSet set, int place) {
        int candidate = set.members[place];
        boolean isFree = credits.isFree(candidate, set.footprint);
        boolean hasCredit = credits.hasIdleSlot(candidate, set.members.length == 1, isFree);
        set.idle.set(place, hasCredit ? keys[candidate] | (isFree ? 0 : TAKEN) : MinTree.OUT);
        set.roomy.set(place, credits.hasRoom(candidate) ? keys[candidate] : MinTree.OUT);
    }

    /** Whether tasks are left, and a worker without credit could get some when other graphs leave it. */
    boolean dependsOnNeighbours() {
        int undispatched = state.unfinished() + state.counts().reruns();
        boolean mayGainCredit = false;
        for (int candidate = 0; candidate < workers.length && undispatched > 0; candidate++) {
            undispatched -= state.workers().inFlight(workers[candidate]);
            mayGainCredit |= credits.dependsOnNeighbours(candidate);
        }
        return mayGainCredit && undispatched > 0;
    }

    @Override
    public Load loadOn(int worker) {
        return credits.ownLoad(candidate(worker));
    }

    @Override
    public void rebind(Affinity partition, int worker) {
        allowed.rebind(partition, worker);
    }

    /** Notes a candidate that tasks wait for, if it has credit of either kind. */
    void wake(int candidate) {
        if (credits.hasIdleSlot(candidate) || credits.hasRoom(candidate)) {
            woken.add(candidate);
        }
    }

    /** Until a slot is free, by expected run times. A task of another graph is assumed to take as long as the horizon. */
    private long startOf(int candidate) {
        int worker = workers[candidate];
        int foreign = others[candidate].tasks();
        return ledger.inFlight(worker) + foreign < slots[candidate]
                ? 0
                : (ledger.micros(worker) + foreign * settings.horizonMicros()) / slots[candidate];
    }

    /** Time in which its slots would do what they could begin with. */
    private long backlogOf(int candidate) {
        return ledger.readyMicros(workers[candidate]) / slots[candidate];
    }

    private boolean isWorthStealing(int candidate) {
        WorkerSession session = live.get(candidate);
        int ready = ledger.ready(workers[candidate]);
        return ready > slots[candidate]
                && !session.retracting
                && ready != session.readyAtAnswer
                && backlogOf(candidate) > settings.worthMovingMicros();
    }

    /** Whether a slot idles somewhere, as far as is known. */
    boolean anyFreeSlot() {
        settle();
        int best = allowed.all().idle.best();
        return best >= 0 && credits.isFree(best, Footprint.SLOT);
    }

    /** The worker with the longest backlog that is worth moving and may be asked for it; -1 if there is none. */
    int busiest() {
        settle();
        return busiest.best();
    }

    /** Tasks of a worker that run, or could. */
    int ready(int candidate) {
        return ledger.ready(workers[candidate]);
    }

    /** From now on {@link #hasCredit} and {@link #leastLoaded} are about this kind of credit. */
    void look(Credit kind) {
        credit = kind;
    }

    Credit credit() {
        return credit;
    }

    /** Whether any candidate has credit. */
    boolean anyCredit() {
        // Neighbouring tasks go to one worker, which need not be ranked again after each of them.
        if (credit == Credit.ROOM && touched.size() == 1 && waitedFor.isEmpty() && credits.hasRoom(touched.get(0))) {
            return true;
        }
        settle();
        return tree(allowed.all()).best() >= 0;
    }

    private MinTree tree(CandidateSet set) {
        return credit == Credit.IDLE ? set.idle : set.roomy;
    }

    /** The candidates that a task's options allow, by number. */
    int setOf(int task) {
        int set = allowed.setOf(state.graph().optionsRow(task), state.graph().operationRow(task));
        return state.retries().failedOn(task).isEmpty()
                ? set
                : allowed.without(
                        set,
                        avoided.apply(task).map(this::candidate).filter(candidate -> candidate >= 0),
                        state.graph().options(task));
    }

    int setOfRow(int row) {
        return allowed.setOf(row);
    }

    int[] members(int set) {
        return allowed.get(set).members;
    }

    /** Returns the key by which the allocator knows a candidate. */
    long key(int candidate) {
        if (workerKeys.length == 0) {
            workerKeys = live.stream()
                    .mapToLong(session -> SlotShape.keyOf(session.info.workerId()))
                    .toArray();
        }
        return workerKeys[candidate];
    }

    boolean isEmpty(int set) {
        return allowed.get(set).members.length == 0;
    }

    boolean hasCreditIn(int set) {
        settle();
        return tree(allowed.get(set)).best() >= 0;
    }

    /** Takes the candidates that tasks wait for and that had credit when their load last changed. */
    int[] drainWoken() {
        settle();
        return woken.drain();
    }

    /** The least loaded of those allowed, with credit or without; -1 if none is allowed. Linear if none has credit. */
    int leastLoadedOfAll(int task) {
        settle();
        CandidateSet set = allowed.get(setOf(task));
        int best = set.best(set.roomy);
        if (best < 0) {
            for (int member : set.members) {
                best = best < 0 || keys[member] < keys[best] ? member : best;
            }
        }
        return best;
    }

    /** The least loaded of those allowed whose worker is wanted; -1 if there is none. Linear. */
    int leastLoadedOfAll(int task, IntPredicate wanted) {
        settle();
        int best = -1;
        for (int member : allowed.get(setOf(task)).members) {
            boolean isBetter =
                    best < 0 || (ledger.isStep(task) ? steps(member) < steps(best) : keys[member] < keys[best]);
            if (isBetter && wanted.test(workers[member])) {
                best = member;
            }
        }
        return best;
    }

    /** The member of a set that has the fewest steps of all graphs, and the earlier one of equals; -1 if the set is empty. Linear. */
    int withFewestSteps(int set) {
        int best = -1;
        for (int member : allowed.get(set).members) {
            best = best < 0 || steps(member) < steps(best) ? member : best;
        }
        return best;
    }

    boolean takesStep(int candidate) {
        return ledger.steps(workers[candidate]) < settings.stepWindow();
    }

    private int steps(int candidate) {
        return ledger.steps(workers[candidate]) + others[candidate].steps();
    }

    WorkerSession session(int candidate) {
        return live.get(candidate);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public int count() {
        return workers.length;
    }

    @Override
    public int worker(int candidate) {
        return workers[candidate];
    }

    @Override
    public int candidate(int worker) {
        return worker >= 0 && worker < candidates.length ? candidates[worker] : -1;
    }

    @Override
    public int slots(int candidate) {
        return slots[candidate];
    }

    @Override
    public String workerId(int candidate) {
        return live.get(candidate).info.workerId();
    }

    @Override
    public long startMicros(int candidate) {
        return startOf(candidate);
    }

    @Override
    public boolean hasCredit(int candidate) {
        return credit == Credit.IDLE ? credits.hasIdleSlot(candidate) : credits.takesMore(candidate);
    }

    @Override
    public boolean allows(int candidate, int task) {
        int set = setOf(task);
        return set == AllowedWorkers.ALL || allowed.get(set).place(candidate) >= 0;
    }

    @Override
    public int allowedSlots(int task) {
        return allowed.get(setOf(task)).slots();
    }

    @Override
    public int bySlot(int task, int slot) {
        return allowed.get(setOf(task)).bySlot(slot);
    }

    @Override
    public int leastLoaded(int task) {
        settle();
        CandidateSet set = allowed.get(setOf(task));
        return set.best(tree(set));
    }

    @Override
    public long secondStartMicros(int task) {
        settle();
        long key = tree(allowed.get(setOf(task))).secondKey();
        return key == MinTree.OUT ? Long.MAX_VALUE : (key & ~TAKEN) >> FINER_BITS;
    }
}

package io.akkord.core.supervisor.dispatch;

import io.akkord.core.collection.IntList;
import io.akkord.core.collection.MinTree;
import io.akkord.core.supervisor.decision.SchedulerSettings;
import io.akkord.core.supervisor.decision.WorkerSession;
import io.akkord.core.supervisor.decision.WorkerSessions;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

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

    /** The only worker has so many tasks ahead of each slot at least: there is nobody to share them with. */
    private static final int LEAST_OF_ONE = 1024;

    /** Such a share of what is ahead of a worker may come beside that of others. */
    private static final int SHARE_BESIDE = 8;

    private final SchedulerSettings settings;
    private final WorkLedger ledger;
    private final WaitingTasks waitedFor;
    private final AllowedWorkers allowed;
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
        this.allowed = new AllowedWorkers(state);
    }

    /** Takes in who came and who went; whether anybody did. */
    boolean refresh(WorkerSessions sessions) {
        boolean changed = version != sessions.version();
        if (changed) {
            version = sessions.version();
            live = sessions.all().stream()
                    .filter(session -> session.adopted && session.drain == null)
                    .toList();
            workers = live.stream().mapToInt(session -> session.worker).toArray();
            slots = live.stream().mapToInt(session -> session.info.slots()).toArray();
            keys = new long[workers.length];
            busiest = new MinTree(workers.length);
            isTouched = new boolean[workers.length];
            candidates = new int[state.workers().count()];
            Arrays.fill(candidates, -1);
            for (int i = 0; i < workers.length; i++) {
                candidates[workers[i]] = i;
            }
            allowed.reset(live, slots);
            touched.clear();
            woken.clear();
            for (int i = 0; i < workers.length; i++) {
                measure(i);
            }
        }
        return changed;
    }

    /** The load of a worker has changed. */
    void touch(int worker) {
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
        keys[candidate] = (startOf(candidate) << FINER_BITS)
                + Math.min((1 << FINER_BITS) - 1, ledger.inFlight(worker) * 64L / slots[candidate]);
        long idleKey = hasIdleSlot(candidate) ? keys[candidate] : MinTree.OUT;
        long roomKey = hasRoom(candidate) ? keys[candidate] : MinTree.OUT;
        allowed.set(candidate, idleKey, roomKey);
        busiest.set(candidate, isWorthStealing(candidate) ? -backlogOf(candidate) : MinTree.OUT);
        if (!waitedFor.isEmpty() && waitedFor.has(candidate)) {
            wake(candidate);
        }
    }

    /** Notes a candidate that tasks wait for, if it has credit of either kind. */
    void wake(int candidate) {
        if (hasIdleSlot(candidate) || hasRoom(candidate)) {
            woken.add(candidate);
        }
    }

    /** Until a slot is free, by expected run times. */
    private long startOf(int candidate) {
        int worker = workers[candidate];
        return ledger.inFlight(worker) < slots[candidate] ? 0 : ledger.micros(worker) / slots[candidate];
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
    boolean anyIdleSlot() {
        settle();
        return allowed.all().idle.best() >= 0;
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

    private boolean hasIdleSlot(int candidate) {
        return ledger.ready(workers[candidate]) < slots[candidate];
    }

    /** Whether it is to be given more. */
    private boolean hasRoom(int candidate) {
        return isShort(candidate, settings.horizonMicros())
                && ledger.inFlight(workers[candidate]) < settings.window() - settings.window() / SHARE_BESIDE;
    }

    /** Whether it may be given more beside others that are to be: then neighbours are not parted by who told first. */
    private boolean takesMore(int candidate) {
        return isShort(candidate, settings.horizonMicros() + settings.horizonMicros() / SHARE_BESIDE)
                && ledger.inFlight(workers[candidate]) < settings.window();
    }

    private boolean isShort(int candidate, long micros) {
        int worker = workers[candidate];
        return ledger.micros(worker) < slots[candidate] * micros
                || (workers.length == 1 && ledger.inFlight(worker) < slots[candidate] * LEAST_OF_ONE);
    }

    /** From now on {@link #hasCredit} and {@link #leastLoaded} are about this kind of credit. */
    void look(Credit kind) {
        credit = kind;
    }

    /** Whether any candidate has credit. */
    boolean anyCredit() {
        settle();
        return tree(allowed.all()).best() >= 0;
    }

    private MinTree tree(CandidateSet set) {
        return credit == Credit.IDLE ? set.idle : set.roomy;
    }

    /** The candidates that a task's options allow, by number. */
    int setOf(int task) {
        return allowed.setOf(state.graph().optionsRow(task), state.graph().operationRow(task));
    }

    int setOfRow(int row) {
        return allowed.setOf(row);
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
            if (wanted.test(workers[member]) && (best < 0 || keys[member] < keys[best])) {
                best = member;
            }
        }
        return best;
    }

    /** The member of a set that has the fewest steps, and the earlier one of equals; -1 if the set is empty. Linear. */
    int withFewestSteps(int set) {
        int best = -1;
        for (int member : allowed.get(set).members) {
            best = best < 0 || steps(member) < steps(best) ? member : best;
        }
        return best;
    }

    boolean takesStep(int candidate) {
        return steps(candidate) < settings.stepWindow();
    }

    private int steps(int candidate) {
        return ledger.steps(workers[candidate]);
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
        return credit == Credit.IDLE ? hasIdleSlot(candidate) : takesMore(candidate);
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
        return key == MinTree.OUT ? Long.MAX_VALUE : key >> FINER_BITS;
    }
}

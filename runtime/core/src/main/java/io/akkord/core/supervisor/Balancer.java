package io.akkord.core.supervisor;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Offer;
import io.akkord.core.load.Requirement;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.StalledTasks.Stall;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Moves stalled tasks to free slots. A worker reports that a task has stalled, the coordinator offers a slot, the worker confirms that
 * the task has not begun, and only then is it dispatched again. Any task can thus move without the risk of running twice.
 */
public final class Balancer {
    /** The destination of a task that has to leave its worker, but has no slot on another. */
    public static final int ANYWHERE = -1;

    /** A slot is kept this long for a task whose worker does not answer. */
    private static final long ANSWER_NANOS = 500_000_000;

    /** A move was in vain if its task stalls again within this time. The known loads may be wrong, so each such move doubles a delay. */
    private static final long IN_VAIN_NANOS = 1_000_000_000;

    private static final long FIRST_DELAY_NANOS = 10_000_000;
    private static final int MOST_DOUBLINGS = 10;
    private static final int MOST_TASKS = 256;

    /** The short tasks of several grants queue for one slot, so a stall is waited out for this time before its task is recalled. */
    private static final long RECALL_NANOS = 120_000_000;

    private record Request(Offer offer, WorkerSession source, int target, Map<Integer, Stall> tasks, long sentNanos) {}

    /** @param streak counts this move and those in vain before it */
    private record Move(int attempt, int target, long nanos, int streak) {}

    private final GraphView state;
    private final Recorder recorder;
    private final SchedulerSettings settings;
    private final Supplier<GraphLoad> graph;
    private final Neighbours neighbours = new Neighbours();
    private final StalledTasks stalled = new StalledTasks();
    private final FailingWorkers failing;
    private final SlotOffers offers = new SlotOffers();
    private final Map<Integer, Request> requests = new LinkedHashMap<>();

    /** The unanswered requests whose slots are no longer kept. */
    private final Map<Integer, Request> overdue = new HashMap<>();

    /** Each move is known until the attempt that follows it has ended. */
    private final Map<Integer, Move> moves = new HashMap<>();

    private final BitSet justYielded = new BitSet();
    private long yieldedNanos = Long.MIN_VALUE;
    private int nextRequest;
    private boolean isRecalling;

    /** By task of the last recall, the streak that its move continues. */
    private Map<Integer, Integer> recalledInVain = Map.of();

    public Balancer(GraphView state, Recorder recorder, SchedulerSettings settings, Supplier<GraphLoad> graph) {
        this.state = state;
        this.recorder = recorder;
        this.settings = settings;
        this.graph = graph;
        this.failing = new FailingWorkers(state, recorder, graph);
    }

    /** Lets the graph see the other graphs of its coordinator. A decision must follow each call of {@code onOffer}. */
    public void connect(ClusterLoad cluster, String graphId, Runnable onOffer) {
        neighbours.connect(cluster);
        failing.connect(cluster.health());
        offers.connect(() -> cluster.open(graphId, onOffer));
    }

    /** Withdraws the graph's load and its claims for good. */
    public void close() {
        offers.close();
    }

    public FailingWorkers failing() {
        return failing;
    }

    public Neighbours neighbours() {
        return neighbours;
    }

    public void reported(WorkerSession source, ToSupervisor.Backlog report, long nowNanos) {
        source.polling = report.polling();
        graph.get().touch(source.worker);
        Arrays.stream(report.cleared()).forEach(task -> stalled.remove(task, source.worker));
        for (int i = 0; i < report.stalled().length; i++) {
            int task = report.stalled()[i];
            if (state.isAttemptAt(task, report.attempts()[i], source.worker)) {
                Move last = moves.get(task);
                int inVain = last != null && nowNanos - last.nanos() < IN_VAIN_NANOS ? last.streak() : 0;
                long due = nowNanos + delayNanos(task, inVain) + (isRecalling ? RECALL_NANOS : 0);
                stalled.add(new Stall(task, source, requirement(task, report), due, inVain), nowNanos);
                offers.forgetRefusals();
            }
        }
    }

    private Requirement requirement(int task, ToSupervisor.Backlog report) {
        TaskOptions options = state.graph().options(task);
        boolean isStep = state.graph().operation(task).isStep();
        if (options.node().isPresent() && Affinity.of(options).isEmpty()) {
            return isStep ? StalledTasks.BOUND_STEP : StalledTasks.BOUND;
        }
        return new Requirement(Footprint.of(isStep, options), options.role(), isStep ? report.stepThreads() : 0);
    }

    private long delayNanos(int task, int movesInVain) {
        long fetchMicros = graph.get().fetchMicros(task);
        return (movesInVain > 1 ? FIRST_DELAY_NANOS << Math.min(movesInVain, MOST_DOUBLINGS) : 0)
                + (fetchMicros > settings.worthMovingMicros() ? fetchMicros * 1000 : 0);
    }

    public void attemptEnded(int task, int worker) {
        stalled.remove(task, worker);
        if (!moves.isEmpty()) {
            moves.remove(task);
        }
    }

    /** Whether time alone has made a decision necessary. */
    public boolean isDue(long nowNanos) {
        return stalled.hasNewlyDue(nowNanos) || offers.hasOldRefusals(nowNanos) || !requests.isEmpty();
    }

    /** Whether a task waits on a worker for a slot. */
    public boolean hasStalledTasks() {
        return stalled.anyNeedsSlot();
    }

    /** Asks for the given tasks and for the stalled ones, so that they wait for their turn at the allocator. */
    public void recall(TasksByWorker tasks, IntPredicate mayBeRecalled, long toleratedNanos, long nowNanos) {
        stalled.advance(nowNanos);
        Map<Integer, Integer> inVain = new HashMap<>();
        stalled.takeDue(stall -> nowNanos - stall.dueNanos() >= toleratedNanos && mayBeRecalled.test(stall.task()))
                .forEach(stall -> {
                    tasks.add(stall.source().worker, stall.task());
                    inVain.put(stall.task(), stall.movesInVain() + 1);
                });
        recalledInVain = inVain.isEmpty() ? recalledInVain : inVain;
        tasks.drain(
                recorder::isAdopted,
                (worker, some) -> recorder.send(worker, new ToWorker.Yield(nextRequest++, some, false)));
    }

    /** Ends a decision by answering the offers and publishing the graph's load. */
    public void advance(long nowNanos, boolean mayMove, boolean recalls) {
        isRecalling = recalls;
        justYielded.clear();

        stalled.advance(nowNanos);
        expire(nowNanos);
        for (Offer offer : offers.take()) {
            if (!mayMove || stalled.due(offer.requirement()).isEmpty()) {
                offers.giveBack(offer);
            } else if (!request(offer, nowNanos)) {
                offers.decline(offer, nowNanos);
            }
        }
        offers.publish(
                neighbours.takeChanges(worker -> graph.get().loadOn(worker)),
                mayMove && neighbours.isActive() ? stalled.dueCounts() : Map.of());
    }

    private void expire(long nowNanos) {
        if (offers.hasOldRefusals(nowNanos)) {
            offers.forgetRefusals();
        }
        overdue.values().removeIf(request -> !isLive(request.source()));
        for (Iterator<Map.Entry<Integer, Request>> open = requests.entrySet().iterator(); open.hasNext(); ) {
            Map.Entry<Integer, Request> next = open.next();
            Request request = next.getValue();
            if (nowNanos - request.sentNanos() < ANSWER_NANOS) {
                return;
            }
            offers.giveBack(request.offer());
            overdue.put(next.getKey(), request);
            open.remove();
        }
    }

    private boolean request(Offer offer, long nowNanos) {
        WorkerSession target = recorder.sessions().find(offer.worker().info().workerId());
        List<Stall> chosen = target == null || !isLive(target) || failing.contains(target.worker, nowNanos)
                ? List.of()
                : choose(stalled.due(offer.requirement()), target);
        if (target == null || chosen.isEmpty()) {
            return false;
        }
        chosen.forEach(stalled::remove);
        int source = chosen.getFirst().source().worker;
        requests.put(
                nextRequest,
                new Request(
                        offer,
                        chosen.getFirst().source(),
                        target.worker,
                        chosen.stream().collect(Collectors.toMap(Stall::task, stall -> stall)),
                        nowNanos));
        recorder.send(
                source,
                new ToWorker.Yield(
                        nextRequest++,
                        chosen.stream().mapToInt(Stall::task).toArray(),
                        neighbours.of(source).isCrowded()));
        return true;
    }

    /** Chooses one task for a slot, or several of one worker if they are known to be short. */
    private List<Stall> choose(Collection<Stall> candidates, WorkerSession target) {
        List<Stall> chosen = new ArrayList<>();
        int most = Math.min(MOST_TASKS, (candidates.size() + 1) / 2);
        long micros = 0;
        for (Stall stall : candidates) {
            if (canMove(stall, target)) {
                long known = graph.get().knownRunMicros(stall.task());
                micros += known < 0 ? settings.horizonMicros() : known;
                if (!chosen.isEmpty()
                        && (chosen.size() == most
                                || micros > settings.horizonMicros()
                                || !stall.source().equals(chosen.getFirst().source()))) {
                    break;
                }
                chosen.add(stall);
            }
        }
        return chosen;
    }

    private boolean canMove(Stall stall, WorkerSession target) {
        return stall.source().worker != target.worker
                && isLive(stall.source())
                && !failing.avoids(stall.task(), target.worker)
                && !target.refusedOperations.get(state.graph().operationRow(stall.task()));
    }

    private boolean isLive(WorkerSession session) {
        return session.adopted
                && session.drain == null
                && session.equals(recorder.sessions().get(session.worker));
    }

    /** Takes a worker's answer, of whose tasks the given ones have just been recorded as retracted. */
    public void yielded(WorkerSession source, int requestNumber, int[] tasks, long nowNanos) {
        Request request = requests.remove(requestNumber);
        if (request != null) {
            offers.giveBack(request.offer());
        } else {
            request = overdue.remove(requestNumber);
        }
        // The retraction of a paused graph's task already counts as a recall.
        if (tasks.length == 0 || state.pause().isPresent()) {
            return;
        }
        int[] effects = Arrays.stream(tasks)
                .filter(task -> state.graph().options(task).effect())
                .toArray();
        if (effects.length > 0) {
            recorder.record(new GraphEvent.EffectsRecalled(effects));
        }
        neighbours.left(source.worker, nowNanos);
        justYielded.set(source.worker);
        yieldedNanos = nowNanos;
        for (int task : tasks) {
            Stall asked = request == null ? null : request.tasks().get(task);
            int target = request != null && asked != null ? request.target() : ANYWHERE;
            if (state.tasks().has(task, TaskTable.QUEUED)) {
                moves.put(
                        task,
                        new Move(
                                state.tasks().attempt(task),
                                target,
                                nowNanos,
                                asked != null ? asked.movesInVain() + 1 : recalledInVain.getOrDefault(task, 0)));
            }
            if (target != ANYWHERE) {
                Affinity.of(state.graph().options(task))
                        .ifPresent(partition -> graph.get().rebind(partition, target));
            }
        }
    }

    /** Whether a worker has given tasks back in this decision, which frees none of its slots. */
    public boolean hasJustYielded(int worker) {
        return justYielded.get(worker);
    }

    public boolean hasYieldedSince(long nanos) {
        return yieldedNanos > nanos;
    }

    /** Returns the worker on which a slot was kept for a task, or {@link #ANYWHERE}. */
    public int destination(int task) {
        Move move = moves.get(task);
        return move == null ? ANYWHERE : move.target();
    }

    /** Whether the next dispatch of a task completes a move. */
    public boolean isMoving(int task) {
        Move move = moves.get(task);
        return move != null
                && move.attempt() == state.tasks().attempt(task)
                && state.tasks().has(task, TaskTable.RETRACTED);
    }
}

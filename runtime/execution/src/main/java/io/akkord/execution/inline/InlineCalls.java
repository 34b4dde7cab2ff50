package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.replay.CallEffects;
import io.akkord.core.replay.CallText;
import io.akkord.execution.call.Call;
import io.akkord.execution.call.CallHistory;
import io.akkord.execution.call.OwnGraph;
import io.akkord.execution.call.Unwinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An inline graph as its bodies have it. What one waits for runs before anything else, on its stack; what it only submits, behind it. If
 * a call has to wait itself, its body is unwound, and begins again with the answer. Used by one thread at a time.
 */
final class InlineCalls implements OwnGraph {

    /** Calls within calls share one stack. */
    private static final int DEEPEST = 100;

    private static final AtomicLong INCARNATIONS = new AtomicLong();

    private final GraphId id;
    private final InlineGraphs world;
    private final InlineTasks tasks;
    private final InlineRunner runner;
    private final CallTable calls;
    private final InlineWaits waits;
    private final CallEffects effects;
    private final ExposedValues exposed = new ExposedValues();

    /** Tells the graph from earlier ones with its id. */
    private final long incarnation = INCARNATIONS.incrementAndGet();

    /** Calls that a replay has gone on without. If a try asks for one of them again, that is a new call. */
    private final BitSet dropped = new BitSet();

    /** Numbers the runs of all bodies. */
    private int runs;
    /** By call. */
    private final IntList firstTasks = new IntList();
    /** Bodies that begin again when a call is answered, with that call. */
    private final Map<Integer, Integer> unwound = new HashMap<>();
    /** What takes back the alarm of a call that waits for a limited time. */
    private final Map<Integer, Runnable> alarms = new HashMap<>();
    /** Of the calls on the stack. */
    private final Deque<TimeLimit> limits = new ArrayDeque<>();

    private int depth;

    /** The callers on the stack that are effects, and so cannot be unwound. */
    private int effectCallers;

    InlineCalls(GraphId id, InlineGraphs world, InlineTasks tasks, InlineWaits waits, InlineRunner runner) {
        this.id = id;
        this.world = world;
        this.tasks = tasks;
        this.runner = runner;
        this.calls = tasks.growth.calls();
        this.waits = waits;
        this.effects = new CallEffects(tasks.graph, calls, waits.table(), tasks);
    }

    @Override
    public Instant now() {
        return world.session.now();
    }

    @Override
    public GraphId id() {
        return id;
    }

    @Override
    public Optional<CallHistory> history(int task) {
        List<EarlierCall> earlier = calls.by(task)
                .filter(call -> !dropped.get(call))
                .mapToObj(call -> new EarlierCall(calls.id(call), calls.segment(call), new long[0]))
                .toList();
        CallHistory history = new CallHistory(task, ++runs, earlier, ReplayCheck.ONCE, world.codec);
        calls.by(task).filter(dropped::get).mapToObj(calls::id).forEach(history::wasMade);
        return Optional.of(history);
    }

    @Override
    public String uniqueName(int task) {
        return incarnation + "-" + task;
    }

    /** There is no operator to wait for, so the task fails. */
    @Override
    public void check(ToSupervisor.Diverged report) {
        if (isUnwound(report.question().task())) {
            throw new Unwinding();
        }
        int[] skipped = report.skipped().stream().mapToInt(calls::find).toArray();
        Arrays.stream(skipped).filter(effects::isBinding).findFirst().ifPresent(binding -> {
            throw new GraphRejectedException(
                    "the replay of task " + tasks.graph.key(report.question().task()) + " has diverged: "
                            + CallText.divergence(calls, report.instead(), skipped[0], binding)
                            + ". Take times and random numbers from Session.current(), and read any other"
                            + " external data in separate tasks");
        });
        Arrays.stream(skipped).filter(call -> !tasks.isAnswered(call)).forEach(call -> {
            dropped.set(call);
            cancel(call);
        });
    }

    @Override
    public void submit(Call asked) {
        enter(asked);
    }

    @Override
    public @Nullable Object answer(Call asked) {
        int call = enter(asked);
        run(call);
        return answerOrUnwind(call);
    }

    @Override
    public @Nullable Object answer(Call asked, Duration limit) {
        int call = enter(asked);
        long dueMillis = world.clock.millis() + TimeUnit.NANOSECONDS.toMillis(TimeUnit.NANOSECONDS.convert(limit));
        if (limit.compareTo(Duration.ZERO) <= 0) {
            withdraw(call);
        } else if (!tasks.isAnswered(call) && !runsWithin(limit, call)) {
            cancel(call);
        }
        cancelAt(dueMillis, call);
        return answerOrUnwind(call);
    }

    private int enter(Call asked) {
        if (isUnwound(asked.id().task())) {
            throw new Unwinding();
        }
        if (calls.find(asked.id()) == CallTable.NONE) {
            int first = tasks.graph.taskCount();
            int before = calls.lastBy(asked.id().task());
            try {
                runner.add(tasks.growth.called(asked.id(), asked.tasks()));
            } catch (IllegalArgumentException unfit) {
                throw new GraphRejectedException(String.valueOf(unfit.getMessage()));
            }
            firstTasks.add(first);
            if (before != CallTable.NONE
                    && tasks.hasFailed(before)
                    && !calls.isSubmission(before)
                    && effects.waitsForSignals(before)) {
                cancelRest(before);
                waits.returnSignals(effects.undelivered(before));
            }
        }
        return calls.find(asked.id());
    }

    private void run(int call) {
        if (depth == DEEPEST) {
            throw new GraphRejectedException("an inline session has one stack, for calls that are " + DEEPEST
                    + " deep at most; return the tasks from flatMap instead of waiting for them, or use"
                    + " Akkord.local()");
        }
        int effect = tasks.graph.options(calls.id(call).task()).effect() ? 1 : 0;
        depth++;
        effectCallers += effect;
        runner.runFrom(
                firstTasks.get(call), task -> calls.of(task) == call, () -> tasks.isAnswered(call) || isOverdue());
        depth--;
        effectCallers -= effect;
    }

    private boolean runsWithin(Duration limit, int call) {
        try (TimeLimit time = new TimeLimit(limit)) {
            limits.push(time);
            run(call);
            return !time.isOver();
        } finally {
            limits.pop();
        }
    }

    private @Nullable Object answerOrUnwind(int call) {
        if (tasks.isAnswered(call)) {
            return tasks.answer(call);
        }
        int caller = calls.id(call).task();
        if (tasks.graph.options(caller).effect()) {
            throw new GraphRejectedException(
                    "an inline session has no thread for a task that waits for a timer, a signal or another graph, and"
                            + " this one cannot be replayed later, as it is an effect; make it impure() and its steps effects, or use Akkord.local()");
        }
        unwound.put(caller, call);
        throw new Unwinding();
    }

    private void cancelAt(long dueMillis, int call) {
        if (tasks.isAnswered(call)) {
            return;
        }
        if (world.clock.millis() >= dueMillis) {
            cancel(call);
        } else {
            Runnable ring = () -> world.find(id).ifPresent(graph -> graph.post(() -> cancelAt(dueMillis, call)));
            alarms.put(call, world.clock.alarm(dueMillis, false, ring));
        }
    }

    /** A call that has failed keeps that answer. */
    private void withdraw(int call) {
        if (!tasks.isAnswered(call)) {
            cancel(call);
        } else if (tasks.hasFailed(call)) {
            cancelRest(call);
        }
    }

    private void cancel(int call) {
        tasks.cancelCall(call);
        cancelRest(call);
        waits.returnSignals(effects.undelivered(call));
        wakeCaller(call);
    }

    private void cancelRest(int call) {
        runner.cancelOpen(calls.tasks(call));
    }

    /** A task has ended: what it has computed is not wanted any more, and the call that has brought it may have its answer. */
    void ended(int task) {
        if (calls.isEmpty()) {
            return;
        }
        unwound.remove(task);
        calls.computedBy(task).forEach(this::withdraw);
        int call = calls.of(task);
        if (call != CallTable.NONE && tasks.isAnswered(call)) {
            wakeCaller(call);
        }
    }

    private void wakeCaller(int call) {
        Optional.ofNullable(alarms.remove(call)).ifPresent(Runnable::run);
        if (unwound.remove(calls.id(call).task(), call)) {
            runner.wake(calls.id(call).task());
        }
    }

    @Override
    public void expose(String name, byte[] value) {
        exposed.refusal(name).ifPresent(why -> {
            throw new GraphRejectedException(why);
        });
        exposed.put(name, value);
    }

    ExposedValues exposed() {
        return exposed;
    }

    CallEffects effects() {
        return effects;
    }

    /** Whether a task waits, and has had effects. */
    boolean mayCleanUp(int task) {
        return isUnwound(task) && calls.by(task).anyMatch(effects::isBinding);
    }

    /** The call that a task waits for will tell it of its cancellation, once the task is woken; gives that call. */
    int interrupt(int task) {
        int call = Objects.requireNonNull(unwound.remove(task));
        Optional.ofNullable(alarms.remove(call)).ifPresent(Runnable::run);
        tasks.interruptCall(call);
        return call;
    }

    /** Whether a retry includes a call. It does not if the body has answered the call's failure with an effect. */
    boolean mayRunAgain(int call) {
        return !tasks.hasFailed(call)
                || calls.by(calls.id(call).task()).noneMatch(later -> later > call && effects.isBinding(later));
    }

    boolean isUnwound(int task) {
        return unwound.containsKey(task);
    }

    /** Whether a task that is laid aside now may be given up by a choice or a time limit. */
    boolean mayGiveUpWaits() {
        return effectCallers == 0 && (tasks.growth.hasChoices() || !limits.isEmpty() || !alarms.isEmpty());
    }

    boolean isInCall() {
        return depth > 0;
    }

    /** Whether the time of a call on the stack is over. */
    boolean isOverdue() {
        return !limits.isEmpty() && limits.stream().anyMatch(TimeLimit::isOver);
    }
}

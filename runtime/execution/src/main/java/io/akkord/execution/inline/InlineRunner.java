package io.akkord.execution.inline;

import io.akkord.api.AkkordException;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.RetryPolicy;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.RescheduleException;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.graph.growth.NextSegment;
import io.akkord.execution.call.BodySession;
import io.akkord.execution.coordination.InlineLimits;
import io.akkord.execution.result.ResultSnapshot;
import io.akkord.execution.task.Failures;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of an inline graph in the order of their numbers; what a body calls for goes first. A task that has to wait is laid
 * aside, and so is what needs it. Used by one thread at a time.
 */
final class InlineRunner {

    private static final int SHOWN_INPUTS = 20;

    private final GraphId id;
    private final InlineGraphs world;
    private final InlineTasks tasks;
    private final CompiledGraph graph;
    private final GrowingGraph growth;
    private final TaskBodies bodies;
    private final InlineWaits waits;
    private final InlineCalls calls;
    private final InlineLimits limits;
    private final InlineChoices choices;

    /** Tasks that run, have ended or are laid aside. */
    private final BitSet begun = new BitSet();

    /** Those that are laid aside, by the input that they miss. */
    private final Map<Integer, List<Integer>> behind = new HashMap<>();

    /** Bodies that end as cancelled when they have cleaned up. */
    private final BitSet cancelledBodies = new BitSet();

    /** Of the effects that are laid aside between two tries. */
    private final Map<Integer, Integer> failedTries = new HashMap<>();

    private BooleanSupplier givenUp = () -> false;
    private boolean failFast;
    private boolean stopped;

    InlineRunner(GraphId id, InlineGraphs world, InlineTasks tasks, InlineWaits waits) {
        this.id = id;
        this.world = world;
        this.tasks = tasks;
        this.graph = tasks.graph;
        this.growth = tasks.growth;
        this.bodies = world.newBodies();
        bodies.useVersion(ClusterVersion.NEWEST);
        this.waits = waits;
        this.calls = new InlineCalls(id, world, tasks, waits, this);
        this.choices = new InlineChoices(tasks, this, calls, waits, world.codec);
        this.limits = new InlineLimits(world.coordination, graph);
    }

    /** Whether it has ended early: what has not run by then never does. */
    boolean isStopped() {
        return stopped;
    }

    void stop() {
        stopped = true;
    }

    /** From when this holds, no task and no try begins. */
    void giveUpWhen(BooleanSupplier condition) {
        givenUp = condition;
    }

    /** Adds what a client sent; gives the number of its first task. */
    int add(GraphSegment segment, boolean failsFast) {
        failFast = failsFast;
        int first = graph.taskCount();
        add(growth.sent(segment));
        choices.settle();
        return first;
    }

    /** Runs all that can. */
    void runRest() {
        while (!stopped && begun.nextClearBit(0) < graph.taskCount()) {
            runFrom(0);
        }
    }

    void runFrom(int first) {
        runFrom(first, task -> true, () -> false);
    }

    void runFrom(int first, IntPredicate wanted, BooleanSupplier enough) {
        for (int task = begun.nextClearBit(first);
                task < graph.taskCount() && !stopped && !enough.getAsBoolean();
                task = begun.nextClearBit(task + 1)) {
            if (wanted.test(task)) {
                begin(task);
                stopped |= !calls.isInCall()
                        && ((failFast && tasks.firstFailure() != null && !choices.isCleaningUp())
                                || givenUp.getAsBoolean());
            }
        }
    }

    /** A task that was laid aside is looked at again. */
    void wake(int task) {
        begun.set(task, tasks.hasEnded(task));
    }

    /** Ends a task that does not run. A body that has had effects cleans up first. */
    void cancel(int task) {
        if (calls.mayCleanUp(task)) {
            cancelledBodies.set(task);
            choices.interrupt(task);
        } else {
            endAsCancelled(task);
        }
    }

    private void endAsCancelled(int task) {
        begun.set(task);
        cancelledBodies.clear(task);
        tasks.fail(
                task,
                new TaskCancelledException("task " + graph.key(task) + " was cancelled; retry the future to run it"),
                true);
        choices.cancelled(task);
        ended(task);
    }

    /** Whether a task was cancelled, and is still cleaning up. */
    boolean isCancelled(int task) {
        return cancelledBodies.get(task);
    }

    /** Whether a task is a body that would clean up if it were cancelled. */
    boolean mayCleanUp(int task) {
        return calls.mayCleanUp(task);
    }

    /** Cancels these tasks, but not those that have ended or are cleaning up. */
    void cancelOpen(IntStream candidates) {
        candidates
                .filter(task -> !tasks.hasEnded(task) && !choices.isTold(task))
                .forEach(this::cancel);
    }

    /** The vertices that are cleaning up. */
    List<Integer> cleaningUp() {
        return choices.cleaningUp();
    }

    /** Ends a task that nothing needs any more. */
    void skip(int task) {
        begun.set(task);
        tasks.contain(task);
        AkkordException why = growth.inputs(task)
                .mapToObj(tasks::failure)
                .filter(TaskFailedException.class::isInstance)
                .findFirst()
                .orElseGet(() -> new TaskCancelledException(
                        "task " + graph.key(task) + " was skipped, as nothing needs it any more"));
        tasks.fail(task, why, false);
        waits.returnSignals(
                IntStream.of(task).filter(waits.table()::holdsSignal).toArray());
        ended(task);
    }

    /** Cancels all tasks; whether some have to clean up. */
    boolean cancelAll() {
        failFast = false;
        return choices.cancelAll();
    }

    /** Runs again what holds up these vertices. */
    void retry(List<Integer> vertices) {
        Set<Integer> obstacles = BlockingTasks.withLate(vertices, growth, tasks::isHalted, calls::mayRunAgain);
        choices.revive(obstacles);
        stopped = false;
        for (int task : tasks.revive(obstacles)) {
            begun.clear(task);
        }
    }

    ExposedValues exposed() {
        return calls.exposed();
    }

    void add(NextSegment added) {
        tasks.add(added);
        bodies.define(added.segment().firstOperation(), added.segment().operationTable());
        Arrays.stream(added.held()).forEach(choices::offer);
    }

    private void begin(int task) {
        begun.set(task);
        int missing = -1;
        for (int place = graph.inputStart(task); place < graph.inputEnd(task); place++) {
            int input = graph.input(place);
            AkkordException inherited = tasks.failure(input);
            if (inherited != null) {
                if (tasks.isContained(input) && !tasks.isRequested(task)) {
                    tasks.contain(task);
                }
                tasks.fail(task, inherited, false);
                ended(task);
                return;
            }
            missing = tasks.hasEnded(input) ? missing : input;
        }
        if (missing >= 0) {
            behind.computeIfAbsent(missing, input -> new ArrayList<>()).add(task);
        } else if (waits.lets(task)) {
            // A wait that is over at once has woken it.
            begun.set(task);
            attempt(task);
        }
    }

    private void attempt(int task) {
        boolean isLaidAside = graph.options(task).effect() && calls.mayGiveUpWaits();
        TaskRunner.Outcome outcome = TaskRunner.run(
                () -> run(task),
                isLaidAside ? RetryPolicy.NONE : graph.options(task).retry(),
                () -> calls.isUnwound(task) || calls.isOverdue() || givenUp.getAsBoolean(),
                world.clock);
        if (outcome.thrown() instanceof RescheduleException later) {
            world.clock.poll(world.clock.millis() + later.pauseMillis(), waker(task));
            return;
        }
        Throwable thrown = outcome.thrown() == null ? null : Failures.asFromWorker(outcome.thrown(), world.codec);
        if (calls.isUnwound(task)) {
            return;
        }
        if (world.faults.losesAttempt(graph, task, tasks.restarts(task))) {
            tasks.loseAttempt(task);
            attempt(task);
            return;
        }
        if (isLaidAside && outcome.thrown() != null && pause(task, outcome.thrown())) {
            return;
        }
        int earlierTries = Objects.requireNonNullElse(failedTries.remove(task), 0);
        if (cancelledBodies.get(task) && (thrown == null || choices.contains(task, thrown))) {
            endAsCancelled(task);
            return;
        }
        cancelledBodies.clear(task);
        if (thrown == null && growth.grows(task) && choices.isTold(task)) {
            skip(task);
            return;
        }
        if (thrown == null) {
            succeed(task, outcome.value());
        } else {
            int tries = tasks.restarts(task) + earlierTries + outcome.tries();
            if (choices.contains(task, thrown)) {
                tasks.contain(task);
            }
            tasks.fail(
                    task,
                    new TaskFailedException(graph.key(task), InlineSession.NODE, tries, inputKeys(task), thrown),
                    true);
        }
        ended(task);
    }

    /** Lays an effect aside until its next try, so that a time limit or a race can end it meanwhile; false if it has no further try. */
    private boolean pause(int task, Throwable thrown) {
        RetryPolicy policy = graph.options(task).retry();
        int tries = failedTries.getOrDefault(task, 0) + 1;
        if (tries >= policy.maxTries() || !policy.covers(thrown.getClass()) || thrown instanceof InterruptedException) {
            return false;
        }
        failedTries.put(task, tries);
        world.clock.alarm(world.clock.millis() + policy.backoffAfter(tries).toMillis(), false, waker(task));
        return true;
    }

    private Runnable waker(int task) {
        // The graph is looked up now, because another one may have its name by then.
        Optional<InlineGraph> found = world.find(id);
        return () -> found.ifPresent(own -> own.post(() -> wake(task)));
    }

    private void succeed(int task, @Nullable ResultSnapshot value) {
        tasks.succeed(task, value);
        if (growth.grows(task)) {
            add(growth.grew(task, world.codec.encode(tasks.value(task))));
        }
        choices.offer(task);
    }

    private void ended(int task) {
        // A task without a result may be retried, and needs its inputs then.
        if (!tasks.isHalted(task) && !graph.exchanges().contains(task)) {
            for (int place = graph.inputStart(task); place < graph.inputEnd(task); place++) {
                tasks.close(graph.input(place));
            }
        }
        if (!behind.isEmpty()) {
            Objects.requireNonNullElse(behind.remove(task), List.<Integer>of()).forEach(this::wake);
        }
        choices.settle();
        calls.ended(task);
    }

    private ResultSnapshot run(int task) throws Throwable {
        TaskBody body = bodies.body(graph.operationRow(task));
        @Nullable Object[] inputs = tasks.inputs(task, body.sharesInputs());
        Object result = new BodySession(task, bodies.code(), calls, () -> world.session)
                .run(() -> limits.run(task, () -> call(task, body, inputs)));
        if (body.grows()) {
            growth.refusal(task, world.codec.encode(result)).ifPresent(refusal -> {
                throw new GraphRejectedException("the returned tasks were rejected: " + refusal);
            });
        }
        ResultSnapshot kept =
                body.sharesResult() ? ResultSnapshot.shared(result) : ResultSnapshot.returned(result, world.codec);
        kept.measure(world.codec); // refuses what could not travel
        return kept;
    }

    private @Nullable Object call(int task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        if (!graph.options(task).effect()) {
            return body.run(waits.literals(task), inputs);
        }
        try (EffectToken.Binding bound = new EffectToken(id.key(), task).bind()) {
            return body.run(waits.literals(task), inputs);
        }
    }

    private List<String> inputKeys(int task) {
        return IntStream.range(0, Math.min(SHOWN_INPUTS, graph.inputCount(task)))
                .mapToObj(i -> graph.key(graph.inputAt(task, i)))
                .toList();
    }
}

package io.akkord.execution.inline;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.TaskFailedException;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.graph.growth.FailureReach;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureTypes;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.replay.LosingWaits;
import io.akkord.execution.task.Failures;
import io.akkord.execution.value.ValueCodec;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the choices of an inline graph, and runs the clean-ups of what is cancelled, one after the other and the inner ones first.
 * Used by one thread at a time.
 */
final class InlineChoices {

    private final InlineTasks tasks;
    private final GrowingGraph growth;
    private final InlineRunner runner;
    private final InlineCalls calls;
    private final InlineWaits waits;
    private final ValueCodec codec;
    private final LosingWaits losers;

    /** Late tasks that are not to run. */
    private final Set<Integer> halted = new HashSet<>();

    /** The vertices that are to clean up, and those that ever were. The first one may have begun. */
    private final Deque<Integer> due = new ArrayDeque<>();

    private final Set<Integer> cleaned = new HashSet<>();
    private final Set<Integer> begun = new HashSet<>();

    /** The call by which each body was told. */
    private final Map<Integer, Integer> interruptedCalls = new HashMap<>();

    /** What is to be decided once the task that led to it has ended. */
    private final Queue<Runnable> steps = new ArrayDeque<>();

    private boolean isSettling;

    InlineChoices(InlineTasks tasks, InlineRunner runner, InlineCalls calls, InlineWaits waits, ValueCodec codec) {
        this.codec = codec.forCluster(ClusterVersion.NEWEST);
        this.tasks = tasks;
        this.growth = tasks.growth;
        this.runner = runner;
        this.calls = calls;
        this.waits = waits;
        this.losers = new LosingWaits(growth, calls.effects(), tasks::isRequested, this::isHalted);
    }

    private boolean isHalted(int vertex) {
        return vertex < 0 ? halted.contains(vertex) : tasks.isHalted(vertex);
    }

    private boolean isOpen(int vertex) {
        return growth.lateTasks().choice(vertex).isPresent() && !halted.contains(vertex);
    }

    /** A task has failed; whether that fails neither its graph nor its call. */
    boolean contains(int task, Throwable thrown) {
        if (!growth.hasChoices() && cleaned.isEmpty()) {
            return false;
        }
        Failure failure = Failures.of(thrown, codec);
        if (cleaned.contains(task)) {
            return FailureTypes.isCancellation(failure);
        }
        FailureReach reach = reach(task, choice -> growth.lateTasks().recovers(choice, failure));
        steps.add(() -> Arrays.stream(reach.failing()).filter(this::isOpen).forEach(this::fail));
        steps.add(() -> Arrays.stream(reach.recovering())
                .filter(this::isOpen)
                .forEach(choice -> decide(Decided.recovering(choice, failure))));
        return !reach.escapes();
    }

    private FailureReach reach(int task, IntPredicate recovers) {
        return FailureReach.of(growth, task, recovers, tasks::isRequested, halted::contains);
    }

    /** A task was cancelled, and with it the choices that need it. */
    void cancelled(int task) {
        if (growth.hasChoices()) {
            Arrays.stream(reach(task, none -> false).failing()).boxed().sorted().forEach(choice -> {
                halted.add(choice);
                if (isGuard(choice) && cleaned.add(choice)) {
                    due.add(choice);
                }
            });
        }
    }

    private boolean isGuard(int vertex) {
        return growth.lateTasks().choice(vertex).equals(Optional.of(OperationSpec.Kind.ON_CANCEL));
    }

    /** A task may have ended that choices read. */
    void offer(int task) {
        if (growth.hasChoices() && tasks.hasEnded(task) && !growth.grows(task)) {
            steps.add(() -> Arrays.stream(growth.lateReaders(task).toArray())
                    .filter(this::isOpen)
                    .forEach(choice -> {
                        if (!tasks.isHalted(task)) {
                            decide(Decided.chosen(
                                    choice,
                                    growth.inputs(choice).boxed().toList().indexOf(task)));
                        } else if (tasks.failure(task) instanceof TaskFailedException failed) {
                            contains(task, Objects.requireNonNull(failed.getCause()));
                        }
                    }));
        }
    }

    /** Decides all that can be decided. */
    void settle() {
        if (isSettling) {
            return;
        }
        isSettling = true;
        do {
            while (!steps.isEmpty()) {
                steps.remove().run();
            }
            cleanUp();
        } while (!steps.isEmpty());
        isSettling = false;
    }

    private void fail(int choice) {
        halted.add(choice);
        if (!growth.lateTasks().choice(choice).orElseThrow().grows()) {
            drop(growth.inputs(choice), false);
        }
    }

    private void decide(Decided decision) {
        int[] inputs = growth.inputs(decision.vertex()).toArray();
        int[] dropped = Arrays.stream(inputs)
                .filter(input -> decision.input() < 0 || input != inputs[decision.input()])
                .toArray();
        runner.add(growth.decided(decision));
        drop(Arrays.stream(dropped), false);
        waits.returnSignals(losers.behind(dropped));
    }

    /** Tells a body that it is cancelled, so that it cleans up. */
    void interrupt(int task) {
        steps.add(() -> drop(IntStream.of(task), true));
        settle();
    }

    /** The bodies and the clean-ups that have yet to end. */
    List<Integer> cleaningUp() {
        return due.stream()
                .map(vertex -> growth.lateTasks().cleanUpOf(vertex).orElse(vertex))
                .toList();
    }

    /** Whether a vertex was told to clean up. */
    boolean isTold(int vertex) {
        return cleaned.contains(vertex);
    }

    /** Cancels the whole graph; whether it has anything to clean up. */
    boolean cancelAll() {
        IntStream late = Arrays.stream(growth.lateTasks().all())
                .filter(vertex -> growth.lateTasks().isOutput(vertex))
                .flatMap(growth::inputs);
        IntStream requested = IntStream.range(0, tasks.graph.taskCount())
                .filter(tasks::isRequested)
                .filter(task -> tasks.isOfClient(task)
                        || growth.calls().isSubmission(growth.calls().of(task)));
        Set<Integer> cleaning = growth.lateTasks().cleanUps().boxed().collect(Collectors.toSet());
        steps.add(() -> drop(IntStream.concat(late, requested).filter(vertex -> !cleaning.contains(vertex)), true));
        settle();
        return !cleaned.isEmpty();
    }

    /** Gives up these vertices, unless something still reads them, and then what only they needed. */
    private void drop(IntStream vertices, boolean regardless) {
        Deque<Integer> cleanUps = new ArrayDeque<>();
        Set<Integer> seen = new HashSet<>();
        Queue<Integer> open = vertices.filter(vertex -> regardless || !isRead(vertex))
                .boxed()
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            int vertex = open.remove();
            boolean hasSucceeded = vertex >= 0 && tasks.hasEnded(vertex) && !tasks.isHalted(vertex);
            if (hasSucceeded || cleaned.contains(vertex) || !seen.add(vertex)) {
                continue;
            }
            boolean isBody = vertex >= 0 && calls.mayCleanUp(vertex);
            if (isBody || (isGuard(vertex) && isOpen(vertex))) {
                cleaned.add(vertex);
                cleanUps.push(vertex);
            }
            if (isBody) {
                int call = calls.interrupt(vertex);
                interruptedCalls.put(vertex, call);
                open.add(growth.answerOf(call));
            } else {
                halt(vertex);
                growth.inputs(vertex).filter(input -> !isRead(input)).forEach(open::add);
            }
        }
        due.addAll(cleanUps);
    }

    private boolean isRead(int vertex) {
        return (vertex >= 0 && tasks.isRequested(vertex))
                || growth.readers(vertex)
                        .anyMatch(reader -> reader < 0 ? !halted.contains(reader) : !tasks.hasEnded(reader));
    }

    private void halt(int vertex) {
        if (vertex < 0) {
            halted.add(vertex);
        } else if (!tasks.hasEnded(vertex)) {
            runner.skip(vertex);
        }
    }

    private void cleanUp() {
        while (!due.isEmpty()) {
            int vertex = due.element();
            if (begun.add(vertex)) {
                if (vertex < 0) {
                    runner.add(growth.decided(Decided.cleaningUp(vertex)));
                } else {
                    runner.wake(vertex);
                }
            }
            int result = growth.lateTasks().cleanUpOf(vertex).orElse(vertex);
            if (result < 0
                    ? BlockingTasks.of(List.of(result), growth, tasks::isHalted).isEmpty()
                    : !tasks.hasEnded(result)) {
                return;
            }
            due.remove();
        }
    }

    boolean isCleaningUp() {
        return !due.isEmpty();
    }

    /** The choices among these vertices are open again. Throws if a clean-up has made that impossible. */
    void revive(Set<Integer> vertices) {
        if (vertices.stream().anyMatch(this::isCleanedUp)) {
            throw new GraphRejectedException(CleanUpTable.CLEANED_UP);
        }
        Stream.of(halted, cleaned, begun, interruptedCalls.keySet()).forEach(set -> set.removeAll(vertices));
    }

    /** A body may be resumed if nothing has come of its cancellation. */
    private boolean isCleanedUp(int vertex) {
        Integer call = interruptedCalls.get(vertex);
        return call == null
                ? cleaned.contains(vertex)
                : !tasks.hasEnded(vertex)
                        || !calls.mayRunAgain(call)
                        || calls.effects().hasReturnedValue(call);
    }
}

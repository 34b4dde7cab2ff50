package io.akkord.execution.inline;

import io.akkord.api.AkkordException;
import io.akkord.api.EntityGraph;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.TaskStatus;
import io.akkord.api.WaitTimeoutException;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentComparison;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.execution.value.type.Supertypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A graph whose tasks run in the thread that submits them; those that have to wait, in the thread that ends the wait. Safe for use by
 * several threads, which take turns.
 */
final class InlineGraph {

    /** Somebody waits for what is not there yet. */
    private record Promise<T>(Supplier<Optional<CompletionStage<T>>> outcome, CompletableFuture<T> future) {

        /** What keeps it, if it can be kept by now. */
        Optional<Runnable> keeping() {
            return outcome.get()
                    .map(done -> () -> done.handle((value, error) ->
                            error == null ? future.complete(value) : future.completeExceptionally(error)));
        }
    }

    private final GraphId id;
    private final InlineGraphs world;
    private final InlineTasks tasks;
    private final InlineWaits waits;
    private final InlineRunner runner;
    private final GraphLock turns = new GraphLock(this::rest);
    private final List<GraphSegment> segments = new ArrayList<>();
    private final List<Promise<?>> promises = new ArrayList<>();
    private final List<Consumer<GraphStatus>> listeners = new ArrayList<>();

    /** The status at the end of the last turn, and how many promises could not be kept then. */
    private @Nullable GraphStatus told;

    private int promisesSeen;
    private boolean hasCancelled;
    private volatile boolean open;
    private volatile Optional<String> cancelled = Optional.empty();
    private volatile Optional<String> waitsFor = Optional.empty();
    private volatile Optional<String> unread = Optional.empty();

    /** @param runMillis when it was due, if it is a run of a schedule */
    InlineGraph(GraphId id, InlineGraphs world, boolean open, long runMillis) {
        this.id = id;
        this.world = world;
        this.open = open;
        this.tasks = new InlineTasks(world.codec, open);
        this.waits = new InlineWaits(this, world, tasks, runMillis);
        this.runner = new InlineRunner(id, world, tasks, waits);
    }

    GraphId id() {
        return id;
    }

    boolean isSubmitted() {
        return !segments.isEmpty();
    }

    boolean hasEnded() {
        return runner.isStopped() || (!open && tasks.allHaveEnded());
    }

    /** From when this holds, no task and no try begins. */
    void giveUpWhen(BooleanSupplier condition) {
        runner.giveUpWhen(condition);
    }

    /** Runs a segment as far as it goes, unless the graph has one in that place; the refusal, if there is one. */
    Optional<String> submit(int place, GraphSegment segment, boolean failFast) {
        return turns.call(() -> {
            if (place < segments.size()) {
                return SegmentComparison.refusal(tasks.growth.asSent(segments), segments.get(place), segment);
            }
            if (runner.isStopped()) {
                return Optional.of("the graph has ended and accepts no further tasks; open a new graph");
            }
            int first = runner.add(segment, failFast);
            segments.add(segment);
            runner.runFrom(first);
            return Optional.empty();
        });
    }

    /** A task does not wait for a graph that is busy, which may be signalling its own: what it sends is kept unchecked. */
    void signal(long signalId, String name, Object value, byte[] encoded) {
        List<String> types = Supertypes.of(value);
        Runnable checked = () -> {
            if (!waits.table().hasReceived(signalId)) {
                waits.check(name, types);
                waits.signal(signalId, name, types, encoded);
            }
        };
        if (!GraphLock.isInAny()) {
            turns.run(checked);
        } else if (!turns.tryRun(checked)) {
            post(() -> waits.signal(signalId, name, types, encoded));
        }
    }

    void schedule(Schedule times, byte[] run) {
        turns.run(() -> waits.schedule(times, run));
    }

    /** Runs again what threw of a task and of all that it needs, and then what could not run without; for an open graph. */
    void retry(String name) {
        if (!open || runner.isStopped()) {
            throw new GraphRejectedException("the graph " + (open ? "has ended" : "is sealed")
                    + " and cannot run tasks again; submit the task to a new graph");
        }
        turns.run(() -> runner.retry(List.of(tasks.vertex(name))));
    }

    /** Resumes a graph that has failed. */
    GraphStatus retry() {
        turns.run(() -> {
            if (status().state() != GraphStatus.State.FAILED) {
                throw new GraphRejectedException("the graph has not failed, so there is nothing to retry");
            }
            runner.retry(tasks.toRetry(outputNames()));
        });
        return status();
    }

    /** The last value that was exposed under a name, once the graph has run as far as it can. */
    <S> Optional<S> exposed(String name, Class<S> type) {
        return turns.call(() -> runner.exposed().get(name))
                .map(value -> ExposedValues.cast(name, world.codec.decode(value), type));
    }

    /** Cancels a task that waits and has its number; whether it is cancelled now. */
    boolean cancelTask(String name) {
        return turns.call(() -> {
            if (state(name) == TaskStatus.State.WAITING && tasks.vertex(name) >= 0) {
                runner.cancelOpen(IntStream.of(tasks.vertex(name)));
                hasCancelled = true;
            }
            return state(name) == TaskStatus.State.CANCELLED;
        });
    }

    /** Ends the graph if it waits or is open; what runs in another thread comes that far first. */
    CompletionStage<GraphStatus> terminate(String reason) {
        return cancel(reason, false);
    }

    /** As {@link #terminate}, but what has to clean up does so first. */
    CompletionStage<GraphStatus> cancel(String reason) {
        return cancel(reason, true);
    }

    private CompletionStage<GraphStatus> cancel(String reason, boolean cleansUp) {
        CompletableFuture<GraphStatus> done = new CompletableFuture<>();
        post(() -> {
            if (!hasEnded() && !(cleansUp && cancelled.isPresent())) {
                cancelled = Optional.of(reason);
                open = false;
                if (!cleansUp || !runner.cancelAll()) {
                    runner.stop();
                }
            }
            promises.add(new Promise<>(() -> Optional.of(CompletableFuture.completedStage(status())), done));
        });
        return done;
    }

    /** Completes when every task has ended. */
    CompletionStage<GraphStatus> seal() {
        open = false;
        return promise(() -> hasEnded() ? Optional.of(CompletableFuture.completedStage(status())) : Optional.empty());
    }

    /** Has work done in a turn, without waiting for one. */
    void post(Runnable work) {
        turns.post(work);
    }

    /** In a turn: the wait of a task is over. */
    void wake(int task) {
        runner.wake(task);
    }

    /** Ends a turn: runs what can run, and gives what is to be told of that. */
    private List<Runnable> rest() {
        runner.runRest();
        if (hasCancelled) {
            BitSet unneeded = waits.needOnly(tasks.neededBy(outputNames(), runner.cleaningUp()));
            runner.cancelOpen(unneeded.stream().filter(task -> !open || runner.mayCleanUp(task)));
            runner.runRest();
        }
        waits.setAlarm();
        waitsFor = waits.status();
        unread = waits.table().unreadSignals();
        world.rests(this, !hasEnded());
        GraphStatus status = status();
        List<Runnable> news = new ArrayList<>();
        int first = status.equals(told) ? promisesSeen : 0;
        if (!status.equals(told)) {
            listeners.forEach(listener -> news.add(() -> listener.accept(status)));
        }
        promises.subList(first, promises.size())
                .removeIf(promise -> promise.keeping().map(news::add).isPresent());
        promisesSeen = promises.size();
        told = status;
        return news;
    }

    private <T> CompletionStage<T> promise(Supplier<Optional<CompletionStage<T>>> outcome) {
        Promise<T> promise = new Promise<>(outcome, new CompletableFuture<>());
        if (!turns.tryRun(() -> promise.keeping().ifPresentOrElse(Runnable::run, () -> promises.add(promise)))) {
            post(() -> promises.add(promise));
        }
        return promise.future();
    }

    /** Tells the status now, and whenever the graph has come further. */
    void onProgress(Consumer<GraphStatus> listener) {
        turns.run(() -> listeners.add(listener));
        listener.accept(status());
    }

    /** Waits by the session's clock. */
    <T> T await(CompletionStage<T> result) {
        if (!await(result, InlineClock.FOR_EVER)) {
            throw new WaitTimeoutException("graph " + id + " would wait forever: " + waitsFor.orElse("it is not sealed")
                    + "; submit it, give it what it waits for, and ask for its result then");
        }
        return Results.await(result);
    }

    boolean await(CompletionStage<?> result, Duration limit) {
        return world.clock.await(result, limit);
    }

    /** What becomes of the task of an output's name, a key or a client's number. */
    CompletionStage<Object> result(String name) {
        return EntityGraph.isAnswer(name) ? share(name) : promise(() -> outcome(name));
    }

    /** As {@link #result}, for another graph: a key that is not there may still come. */
    CompletionStage<Object> share(String name) {
        return promise(() -> hasEnded() || tasks.isKnown(name) ? outcome(name) : Optional.empty());
    }

    private Optional<CompletionStage<Object>> outcome(String name) {
        NamedTask found = tasks.find(name);
        if (found instanceof NamedTask.Known known && tasks.isKept(known.task())) {
            return tasks.hasEnded(known.task()) && !(cancelled.isPresent() && tasks.isContained(known.task()))
                    ? Optional.of(tasks.result(known.task()))
                    : unfinished(tasks.graph.key(known.task()));
        }
        if (found instanceof NamedTask.Late late) {
            return late.failed().isPresent() && cancelled.isEmpty()
                    ? Optional.of(tasks.result(late.failed().getAsInt()))
                    : unfinished(name);
        }
        return failed(new GraphNotFoundException("graph " + id + " has no output and no task with the key \"" + name
                + "\"" + (hasEnded() ? "" : NamedTask.NOT_YET)));
    }

    List<String> outputNames() {
        return List.copyOf(segments).stream()
                .flatMap(sent -> sent.outputNames().stream())
                .toList();
    }

    /** The values of all outputs by name, or the first failure. */
    CompletionStage<Map<String, Object>> outputs() {
        return promise(() -> {
            if (tasks.hasAllOutputs(outputNames().size())) {
                return tasks.outputs(outputNames().size());
            }
            if (cancelled.isPresent()) {
                return unfinished("its result");
            }
            AkkordException failure = runner.isStopped() ? tasks.firstFailure() : tasks.failureOfClient();
            if (failure != null) {
                return failed(failure);
            }
            return tasks.outputs(outputNames().size()).or(() -> unfinished("its result"));
        });
    }

    private <T> Optional<CompletionStage<T>> unfinished(String what) {
        if (cancelled.isPresent() && hasEnded()) {
            return failed(new GraphCancelledException("graph " + id + " was cancelled: " + cancelled.get()));
        }
        return hasEnded()
                ? failed(new GraphNotFoundException("the graph ended before " + what + " was computed"))
                : Optional.empty();
    }

    private static <T> Optional<CompletionStage<T>> failed(AkkordException why) {
        return Optional.of(CompletableFuture.failedStage(why));
    }

    /** Waits for no turn. */
    GraphStatus status() {
        Optional<String> failure = Optional.ofNullable(tasks.firstFailure()).map(Throwable::getMessage);
        if (cancelled.isPresent() && hasEnded()) {
            return tasks.status(
                    id,
                    GraphStatus.State.CANCELLED,
                    withUnread(cancelled.map(
                            reason -> reason + failure.map(text -> "; " + text).orElse(""))));
        }
        if (hasEnded()) {
            return tasks.status(
                    id,
                    failure.isEmpty() ? GraphStatus.State.COMPLETED : GraphStatus.State.FAILED,
                    withUnread(failure));
        }
        return tasks.status(
                id,
                tasks.allHaveEnded() ? GraphStatus.State.IDLE : GraphStatus.State.RUNNING,
                waitsFor.isPresent() ? withUnread(waitsFor) : failure);
    }

    private Optional<String> withUnread(Optional<String> message) {
        return Stream.concat(message.stream(), unread.stream()).reduce((first, second) -> first + "; " + second);
    }

    TaskStatus.State state(String name) {
        return turns.call(() ->
                tasks.find(name) instanceof NamedTask.Late late && late.failed().isPresent()
                        ? TaskStatus.State.SKIPPED
                        : state(tasks.vertex(name)));
    }

    private TaskStatus.State state(int vertex) {
        if (vertex >= 0 && runner.isCancelled(vertex)) {
            return TaskStatus.State.CANCELLED;
        }
        TaskStatus.State state = vertex < 0 ? TaskStatus.State.WAITING : tasks.state(vertex);
        return state == TaskStatus.State.WAITING && hasEnded() ? TaskStatus.State.SKIPPED : state;
    }

    List<TaskStatus> tasks() {
        return turns.call(() -> IntStream.range(0, tasks.graph.taskCount())
                .mapToObj(task -> new TaskStatus(tasks.graph.key(task), state(task), Optional.empty()))
                .toList());
    }
}

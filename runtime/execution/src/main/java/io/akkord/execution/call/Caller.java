package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphId;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.growth.CallHeader.Place;
import io.akkord.core.graph.growth.CallHeader.Role;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.message.DurationText;
import io.akkord.core.replay.Markers;
import io.akkord.execution.code.GraphCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the calls of one run of a body, from its first line to its last; for the thread that made it. */
final class Caller {

    /** A named graph that the body has submitted. */
    private record Child(Runnable cancel, Runnable awaitEnd) {}

    private final Thread owner = Thread.currentThread();
    private final OwnGraph graph;
    private final CallNaming naming;
    private final List<Child> children = new ArrayList<>();
    private @Nullable TaskFailedException lastFailure;
    private int shields;
    private boolean ended;

    Caller(int task, GraphCode code, OwnGraph graph) {
        this.graph = graph;
        this.naming = new CallNaming(task, code, graph);
    }

    CallNaming naming() {
        return naming;
    }

    GraphId graph() {
        return graph.id();
    }

    <T> T compute(Task<T> wanted) {
        return answer(name(wanted, false).call(), null);
    }

    <T> T compute(Task<T> wanted, Duration limit) {
        try {
            return answer(name(wanted, false).call(), limit);
        } catch (TaskCancelledException late) {
            throw new WaitTimeoutException("the tasks had no result within " + DurationText.of(limit)
                    + " and are cancelled, also for later attempts; increase the timeout, or submit them so"
                    + " that they continue without their caller");
        }
    }

    CallNaming.Named submit(Task<?> wanted, Role... roles) {
        CallNaming.Named named = name(wanted, true, roles);
        graph.submit(named.call());
        return named;
    }

    CallNaming.Named name(Task<?> wanted, boolean isSubmission, Role... roles) {
        requireRunning();
        Surroundings.call();
        return naming.name(wanted, isSubmission, withShield(roles));
    }

    /** Names a marker that no earlier try has made. */
    Call addMarker(CallTasks marker, List<Place> subjects, Role... roles) {
        return naming.add(marker, withShield(roles), List.of(), subjects);
    }

    private Set<Role> withShield(Role... roles) {
        if (shields == 0 && roles.length < 2) {
            return Set.of(roles);
        }
        return Stream.concat(Stream.of(roles), Stream.of(Role.SHIELDED).filter(any -> shields > 0))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Records that the body cancels a submission, or begins to wait for it. A wait is left out if an earlier try has gone on from here
     * without it.
     */
    void awaits(Call submission, boolean cancels) {
        requireRunning();
        Replay replay = naming.replay();
        CallId id = submission.id();
        GraphSegment constant = naming.compile(Growth.SUBMITTED, Task.literal(id.attempt() + "-" + id.nth()));
        CallTasks marker =
                CallTasks.of(cancels ? Markers.action(constant, "cancel", "submitted tasks") : Markers.await(constant));
        Role[] roles = cancels ? new Role[] {Role.AWAIT, Role.WITHDRAW} : new Role[] {Role.AWAIT};
        replay.match(marker)
                .or(() -> (cancels ? replay.isBehindFormerRelease() : replay.isBehind())
                        ? Optional.empty()
                        : Optional.of(addMarker(marker, List.of(new Place(id, 0)), roles)))
                .ifPresent(graph::submit);
    }

    <T extends @Nullable Object> T shield(Supplier<T> code) {
        requireRunning();
        shields++;
        try {
            return code.get();
        } finally {
            shields--;
        }
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // the task says what it returns, which may be null
    <T> T answer(Call call, @Nullable Duration limit) {
        try {
            return (T) (limit == null ? graph.answer(call) : graph.answer(call, limit));
        } catch (TaskFailedException failure) {
            lastFailure = failure;
            throw failure;
        } catch (GraphCancelledException interrupted) {
            List<Child> started = List.copyOf(children);
            children.clear();
            started.forEach(child -> child.cancel().run());
            started.forEach(child -> child.awaitEnd().run());
            throw interrupted;
        }
    }

    /** Has a child cancelled, and waits for its clean-up, before the body learns that it was cancelled. */
    void onCancel(Runnable cancelChild, Runnable awaitEnd) {
        children.add(new Child(cancelChild, awaitEnd));
    }

    /** A replay does not expose the values that an earlier try has replaced since. */
    void expose(String name, Object value) {
        requireRunning();

        byte[] encoded = ExposedValues.encode(name, value, naming.encoder());
        if (!naming.replay().isBehind()) {
            graph.expose(name, encoded);
        }
    }

    /** What comes of a wait, as a stage that is done. */
    <T> CompletionStage<T> outcome(Supplier<T> wait) {
        requireRunning();
        try {
            return CompletableFuture.completedStage(wait.get());
        } catch (AkkordException failure) {
            return CompletableFuture.failedStage(failure);
        }
    }

    /** Empty if what this thread does is not recorded. Other threads act as clients do. */
    Optional<Replay> replay() {
        return owner.equals(Thread.currentThread()) && !ended ? Optional.of(naming.replay()) : Optional.empty();
    }

    /** A value that a replay gets again. */
    <T> T draw(String kind, Supplier<T> fresh) {
        return replay().map(recording -> recording.draws().draw(kind, fresh)).orElseGet(fresh);
    }

    void requireRunning() {
        if (!owner.equals(Thread.currentThread()) || ended) {
            throw new IllegalStateException(
                    "Session.current() can be used only on the thread of its task while that task is"
                            + " running; to run several tasks concurrently, pass them to compute as a list");
        }
        if (owner.isInterrupted()) {
            throw new AkkordException("interrupted while waiting for a result", new InterruptedException());
        }
    }

    /** The body has returned or thrown. */
    void end() {
        ended = true;
    }

    /** What the task fails with if its body throws this: a failure that it only lets pass stays as it was, however deep. */
    Throwable failure(Throwable thrown) {
        return thrown.equals(lastFailure) ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
    }
}

package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.await.OutsideValues;
import io.akkord.core.message.Failure;
import io.akkord.core.packed.Sha256;
import io.akkord.core.replay.Markers;
import io.akkord.execution.task.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Carries out, once, what a body does to other graphs. Its {@linkplain Markers marker} is recorded first. A replay leaves the action
 * out if an earlier try got beyond it, and otherwise repeats it, so each action must be idempotent for a short while.
 */
record Actions(Caller caller, OwnGraph graph) {

    /** A larger value is recorded by its hash. */
    private static final int MOST_VALUE_BYTES = 4096;

    private static final long PAUSE_MILLIS = 1_000;

    /** Does something to a graph. */
    void on(GraphId target, String verb, Runnable action) {

        if (!isRecorded(target)) {
            action.run();
        } else {
            once(verb, target.value(), () -> Task.literal(true), key -> action.run());
        }
    }

    /** A transient graph does not survive what causes a replay, and the rounds of a stream have a protocol of their own. */
    private static boolean isRecorded(GraphId target) {
        return !target.isTransient() && StandingGraphs.streamOf(target.value()).isEmpty();
    }

    /** Starts a child graph, which is cancelled if the body is. */
    void submit(GraphId child, List<String> outputs, Runnable submission, Supplier<GraphHandle<?>> handle) {
        on(child, "submit", submission);
        if (isRecorded(child)
                && !StandingGraphs.isEntity(child.value())
                && caller.replay().isPresent()) {
            caller.onCancel(() -> on(child, "cancel", () -> cancelChild(handle.get())), () -> awaitEnd(child, outputs));
        }
    }

    private void cancelChild(GraphHandle<?> child) {
        try {
            Results.await(child.cancel("its parent " + graph.id() + " was cancelled"));
        } catch (GraphNotFoundException deleted) {
            // There is nothing left to cancel.
        }
    }

    /** A graph that is cleaning up gives neither its open outputs nor a failure until it has ended. */
    private void awaitEnd(GraphId child, List<String> outputs) {
        try {
            caller.compute(Task.gather(
                    outputs.stream().map(name -> Task.of(child, name)).toList()));
        } catch (TaskFailedException ended) {
            // That is how a cancelled graph answers.
        }
    }

    /** @param action is given the idempotency key, if the signal is recorded */
    void signal(GraphId target, String name, Object value, Consumer<Optional<String>> action) {
        once(
                "signal",
                "\"" + name + "\" to " + target,
                () -> argument(name, value).effect(),
                action);
    }

    private Task<?> argument(String name, Object value) {
        byte[] encoded = OutsideValues.signal(name, value, caller.naming().encoder());
        return Task.literal(encoded.length <= MOST_VALUE_BYTES ? value : Sha256.of(encoded));
    }

    private void once(String verb, String target, Supplier<Task<?>> argument, Consumer<Optional<String>> action) {
        Replay replay = caller.replay().orElse(null);
        if (replay == null) {
            if (!graph.isEffect()) {
                // Nothing would record it, so a replay would do it again.
                caller.requireRunning();
            }
            action.accept(Optional.empty());
            return;
        }
        caller.requireRunning();
        CallTasks tasks = CallTasks.of(Markers.action(caller.naming().compile("", argument.get()), verb, target));
        Optional<Call> earlier = replay.match(tasks);

        if (earlier.isEmpty() && replay.hasPassedUnrecorded()) {
            return;
        }
        Call marker = earlier.orElseGet(() -> caller.addMarker(tasks, List.of()));
        caller.answer(marker, null);
        String name = marker.id().attempt() + "-" + marker.id().nth();
        replay.draws().<List<String>>recorded("refusal " + name, 0).ifPresent(Actions::refuse);
        if (earlier.isEmpty() || !replay.hasCarriedOut(marker)) {
            carryOut(
                    replay,
                    "refusal " + name,
                    () -> action.accept(
                            Optional.of(graph.token(marker.id().task()).text() + "-" + name)));
            replay.carriedOut(marker);
        }
    }

    /** The body may catch a refusal, so a replay must get it too. */
    private void carryOut(Replay replay, String kind, Runnable action) {
        try {
            repeatUntilAnswered(action);
        } catch (GraphRejectedException | GraphNotFoundException | OperationRefusedException refusal) {
            replay.draws().remember(kind, List.of(refusal.getClass().getName(), String.valueOf(refusal.getMessage())));
            caller.naming().recordValues();
            throw refusal;
        }
    }

    /** An action without an answer may have happened, so the body must not see it fail. */
    private void repeatUntilAnswered(Runnable action) {
        while (true) {
            try {
                action.run();
                return;
            } catch (ClusterUnavailableException unanswered) {
                graph.unwindIfClosed();
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Surroundings.sleep(Duration.ofMillis(PAUSE_MILLIS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for the cluster", e);
        }
    }

    private static void refuse(List<String> typeAndMessage) {
        throw (AkkordException) Failures.toThrowable(Failure.of(typeAndMessage.get(0), typeAndMessage.get(1)));
    }
}

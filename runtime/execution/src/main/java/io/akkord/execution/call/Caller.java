package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.message.DurationText;
import io.akkord.core.packed.Sha256;
import io.akkord.core.replay.Markers;
import io.akkord.execution.code.GraphCode;
import io.akkord.execution.operation.OperationEncoder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes and names the calls of one run of a body, from its first line to its last; for the thread that made it. */
final class Caller {

    /** A named graph that the body has submitted. */
    private record Child(Runnable cancel, Runnable awaitEnd) {}

    private final Thread owner = Thread.currentThread();
    private final int task;
    private final GraphCode code;
    private final OwnGraph graph;

    /** Null where the cluster's version is too old for a checked replay. */
    private final @Nullable CallHistory history;

    private final @Nullable Replay replay;
    private final Map<CallId, Integer> asked = new HashMap<>();
    private final List<Child> children = new ArrayList<>();
    private @Nullable TaskFailedException lastFailure;
    private boolean ended;

    Caller(int task, GraphCode code, OwnGraph graph) {
        this.task = task;
        this.code = code;
        this.graph = graph;
        this.history = graph.history(task).orElse(null);
        this.replay = history == null ? null : new Replay(history, code, graph);
    }

    GraphId graph() {
        return graph.id();
    }

    <T> T compute(Task<T> wanted) {
        return answer(call("", wanted), null);
    }

    <T> T compute(Task<T> wanted, Duration limit) {
        try {
            return answer(call("", wanted), limit);
        } catch (TaskCancelledException late) {
            throw new WaitTimeoutException("the tasks had no result within " + DurationText.of(limit)
                    + " and are cancelled, also for later attempts; increase the timeout, or submit them so"
                    + " that they continue without their caller");
        }
    }

    Call submit(Task<?> wanted) {
        Call call = call(Growth.SUBMITTED, wanted);
        graph.submit(call);
        return call;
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
        if (replay == null) {
            throw new GraphRejectedException(ClusterFeature.EXPOSED_VALUES.refusal());
        }
        byte[] encoded = ExposedValues.encode(name, value, encoder());
        if (!replay.isBehind()) {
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

    /** Empty if what this thread does is not recorded. Other threads and old clusters act as clients do. */
    Optional<Replay> replay() {
        return owner.equals(Thread.currentThread()) && !ended ? Optional.ofNullable(replay) : Optional.empty();
    }

    /** A value that a replay gets again. */
    <T> T draw(String kind, Supplier<T> fresh) {
        return replay().map(recording -> recording.draw(kind, fresh)).orElseGet(fresh);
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

    private Call call(String output, Task<?> wanted) {
        requireRunning();
        Surroundings.call();
        GraphSegment segment = compile(output, wanted);
        byte[] tasks = SegmentCodec.encode(segment);
        if (tasks.length > Growth.MOST_BYTES) {
            throw new GraphRejectedException("the tasks take " + tasks.length
                    + " bytes with their literals, and a task can add at most " + Growth.MOST_BYTES
                    + " at once; compute fewer at a time, or pass large values on by flatMap");
        }
        return replay == null
                ? new Call(idByContent(segment), tasks)
                : replay.match(tasks).orElseGet(() -> newCall(segment, tasks));
    }

    GraphSegment compile(String output, Task<?> wanted) {
        return new GraphCompiler(encoder(), GraphOptions.DEFAULT).extend(Map.of(output, wanted));
    }

    OperationEncoder encoder() {
        int version = replay == null ? ClusterVersion.OLDEST : graph.clusterVersion();
        return new OperationEncoder(code.codec(), ProgramCode.NONE, () -> version);
    }

    /** A call that no earlier try has made. The values that it may depend on are recorded before it. */
    Call newCall(GraphSegment segment, byte[] tasks) {
        Call call = Objects.requireNonNull(replay).add(segment, tasks);
        recordValues();
        return call;
    }

    void recordValues() {
        CallHistory known = Objects.requireNonNull(history);
        for (byte[] block : known.values().drain()) {
            GraphSegment marker = Markers.values(compile(Growth.SUBMITTED, Task.literal(block)));
            graph.submit(new Call(known.nextId(), SegmentCodec.encode(marker)));
        }
    }

    /** A call stays the same when changed code is accepted; but the name of a lambda may then be that of another one. */
    private CallId idByContent(GraphSegment segment) {
        List<OperationSpec> byName = segment.operationTable().stream()
                .map(spec -> spec.lambda() ? spec : spec.withFingerprint(0))
                .toList();
        ByteBuffer hash = ByteBuffer.wrap(Sha256.of(SegmentCodec.encode(segment.withOperationTable(byName))));
        CallId first = new CallId(task, hash.getLong(), hash.getLong(), 0);
        return new CallId(task, first.high(), first.low(), asked.merge(first, 1, Integer::sum) - 1);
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

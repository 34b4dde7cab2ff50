package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.Growth;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes and names the calls of one run of a body, from its first line to its last; for the thread that made it. */
final class Caller {

    private final Thread owner = Thread.currentThread();
    private final int task;
    private final ValueCodec codec;
    private final OwnGraph graph;
    private final Map<CallId, Integer> asked = new HashMap<>();
    private @Nullable TaskFailedException lastFailure;
    private boolean ended;

    Caller(int task, ValueCodec codec, OwnGraph graph) {
        this.task = task;
        this.codec = codec;
        this.graph = graph;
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
            throw new WaitTimeoutException(
                    "the tasks had no result within " + limit
                            + " and are cancelled, for later tries too; give them more time, or submit them, so that they go on without their caller");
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

    private void requireRunning() {
        if (!owner.equals(Thread.currentThread()) || ended) {
            throw new IllegalStateException(
                    "Session.current() is for the thread of its task, while that runs; to have several"
                            + " tasks computed at once, give them to compute as a list");
        }
        if (owner.isInterrupted()) {
            throw new AkkordException("interrupted while waiting for a result", new InterruptedException());
        }
    }

    private Call call(String output, Task<?> wanted) {
        requireRunning();
        GraphSegment segment =
                new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT).extend(Map.of(output, wanted));
        byte[] tasks = SegmentCodec.encode(segment);
        if (tasks.length > Growth.MOST_BYTES) {
            throw new GraphRejectedException("the tasks take " + tasks.length
                    + " bytes with their literals, and a task can add at most " + Growth.MOST_BYTES
                    + " at once; compute fewer at a time, or pass large values on by flatMap");
        }
        return new Call(idOf(segment), tasks);
    }

    /** A call stays the same when changed code is accepted; but the name of a lambda may then be that of another one. */
    private CallId idOf(GraphSegment segment) {
        List<OperationSpec> byName = segment.operationTable().stream()
                .map(spec -> spec.lambda() ? spec : spec.withFingerprint(0))
                .toList();
        ByteBuffer hash = sha256(SegmentCodec.encode(segment.withOperationTable(byName)));
        CallId first = new CallId(task, hash.getLong(), hash.getLong(), 0);
        return new CallId(task, first.high(), first.low(), asked.merge(first, 1, Integer::sum) - 1);
    }

    private static ByteBuffer sha256(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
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

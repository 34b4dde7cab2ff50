package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Results;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.message.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What callers of a session wait for, or take for done, and what an orderly end of the session owes them: the graphs of
 * calls end with their callers, as nobody else can ask for their results; what was submitted to open graphs arrives. Safe
 * for use by several threads.
 */
final class PendingCalls {

    /** For the journal to hold it. */
    private static final int END_SECONDS = 2;

    private static final String CLOSED = "the session of its caller was closed";

    private final Set<GraphHandle<?>> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Long, CompletableFuture<?>> sending = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final ClientRuntime runtime;
    private volatile boolean ended;

    PendingCalls(ClientRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Waits for the result of a graph.
     *
     * @param accepted completes when its supervisor has it
     */
    <T> T result(GraphHandle<T> graph, CompletionStage<?> accepted) {
        return waitingFor(graph, () -> {
            runtime.await(accepted);
            try {
                return graph.await();
            } catch (WaitTimeoutException never) {
                // A session in virtual time has found that nothing could complete the graph.
                graph.cancel("its caller does not wait any more");
                throw never;
            }
        });
    }

    /** The same for a limited time, which began at that monotonic time. */
    <T> T result(GraphHandle<T> graph, CompletionStage<?> accepted, Duration limit, long beganNanos) {
        return waitingFor(graph, () -> {
            CompletionStage<T> result = accepted.thenCompose(done -> graph.result());
            // A cancellation that overtakes the submission would find nothing to end.
            Runnable cancel = () -> sending(
                    accepted.thenCompose(done -> graph.cancel("its caller timed out after " + DurationText.of(limit))));
            boolean isInTime = runtime.await(result, limit.minusNanos(runtime.nanos() - beganNanos), cancel);
            runtime.settle();
            if (isInTime) {
                return Results.await(result);
            }
            throw ApiAccess.INSTANCE.callTimeout(graph.id(), limit);
        });
    }

    private <T> T waitingFor(GraphHandle<T> graph, Supplier<T> wait) {
        waiting.add(graph);
        if (ended) {
            graph.cancel(CLOSED);
        }
        try {
            return wait.get();
        } catch (AkkordException e) {
            if (Thread.currentThread().isInterrupted()) {
                graph.cancel("its caller was interrupted");
            }
            throw e;
        } finally {
            waiting.remove(graph);
        }
    }

    /** Something is on its way, and its sender goes on. */
    void sending(CompletionStage<?> accepted) {
        long number = sent.incrementAndGet();
        sending.put(number, accepted.toCompletableFuture());
        accepted.whenComplete((done, error) -> sending.remove(number));
    }

    /** Cancels what is waited for, and waits for what is on its way; completes when that is recorded, or after a while. */
    CompletionStage<Void> end() {
        if (ended) {
            return CompletableFuture.completedFuture(null);
        }
        ended = true;
        Stream<CompletableFuture<?>> cancelled =
                waiting.stream().map(graph -> graph.cancel(CLOSED).toCompletableFuture());
        return Delays.completeOnTimeout(
                        CompletableFuture.allOf(Stream.concat(cancelled, sending.values().stream())
                                .toArray(CompletableFuture[]::new)),
                        null,
                        END_SECONDS,
                        TimeUnit.SECONDS)
                .exceptionally(gone -> null);
    }
}

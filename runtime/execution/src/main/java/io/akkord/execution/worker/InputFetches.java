package io.akkord.execution.worker;

import io.akkord.core.message.WorkerAddress;
import io.akkord.execution.fetch.FetchTarget;
import io.akkord.execution.fetch.PartsArrival;
import io.akkord.execution.fetch.ResultArrival;
import io.akkord.execution.fetch.TransferListener.Way;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.transfer.PartsRequest;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.TransferException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings large inputs, or parts of them, from other workers and the checkpoint store into the result store. Each fetch
 * ends with an action that tells the worker core, and that must run under the worker's lock.
 */
final class InputFetches {

    /** So long nothing is fetched again from a worker that could not be reached. */
    private static final long AVOIDED_NANOS = 30_000_000_000L;

    private static final long BETWEEN_WARNINGS_NANOS = 10_000_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(InputFetches.class);

    private final Worker worker;
    private long warnedNanos;

    /** Workers from which a fetch has failed, as they could not be reached, with the time. */
    private final Map<String, Long> notReached = new ConcurrentHashMap<>();

    /** Each graph that has fetched something has a flag, which is set when the worker drops the graph. */
    private final Map<String, AtomicBoolean> dropFlags = new HashMap<>();

    InputFetches(Worker worker) {
        this.worker = worker;
        this.warnedNanos = worker.awakeNanos() - BETWEEN_WARNINGS_NANOS;
    }

    /** Their ids, as a set of the caller's. */
    Set<String> notReached() {
        long now = worker.awakeNanos();
        notReached.values().removeIf(at -> now - at > AVOIDED_NANOS);
        return new HashSet<>(notReached.keySet());
    }

    CompletionStage<Runnable> fetch(WorkerAddress from, String graph, int task, int[] parts) {
        if (parts.length > 0) {
            return fetchParts(from, graph, new int[] {task}, new int[][] {parts});
        }
        Relay self = worker.relay();
        return answer(
                graph,
                task,
                Way.FETCH,
                arrival -> arrival.fetch(worker.transferClient(), from, self)
                        .whenComplete((size, error) -> note(from.workerId(), error)));
    }

    CompletionStage<Runnable> readCheckpoint(String graph, int task, int[] parts) {
        if (parts.length > 0) {
            return readStoredParts(graph, new int[] {task}, new int[][] {parts});
        }
        return answer(
                graph,
                task,
                Way.LOAD,
                arrival ->
                        CompletableFuture.supplyAsync(() -> worker.readStored(graph, arrival::load), worker.reader()));
    }

    /** Whatever goes wrong, the core gets its answer, and no file stays but those that the store holds. */
    private CompletionStage<Runnable> answer(
            String graph, int task, Way way, Function<ResultArrival, CompletionStage<Long>> getting) {
        long began = System.nanoTime();
        ResultArrival arrival = new ResultArrival(target(graph), task);
        return CompletableFuture.completedFuture(arrival)
                .thenCompose(getting)
                .whenComplete((size, error) -> arrival.close())
                .<Runnable>thenApply(size -> {
                    worker.transfers().add(way, graph, task, began, size);
                    return () -> worker.core().arrived(graph, task, size);
                })
                .exceptionally(error -> unavailable(graph, task, String.valueOf(cause(error))));
    }

    /** Fetches parts of several results in one request. */
    CompletionStage<Runnable> fetchParts(WorkerAddress from, String graph, int[] tasks, int[][] parts) {
        PartsArrival arrival = new PartsArrival(target(graph), tasks, parts);

        return arrival.answer(
                        Way.FETCH,
                        () -> worker.transferClient()
                                .fetchParts(
                                        from.transferHost(),
                                        from.transferPort(),
                                        new PartsRequest(graph, tasks, parts),
                                        arrival.intake(),
                                        arrival::keep)
                                .thenApply(failures -> {
                                    // The last result shows whether the worker could be reached in the end.
                                    note(from.workerId(), failures.get(tasks.length - 1));
                                    if (arrival.bytes() > 0) {
                                        worker.transfers().received(from.workerId(), arrival.bytes());
                                    }
                                    return failures;
                                }))
                .thenApply(reasons -> () -> partsFetched(graph, tasks, parts, reasons.keySet()));
    }

    /** As {@link #fetchParts}, from the checkpoint store. */
    CompletionStage<Runnable> readStoredParts(String graph, int[] tasks, int[][] parts) {
        PartsArrival arrival = new PartsArrival(target(graph), tasks, parts);
        return arrival.answer(Way.LOAD, () -> {
                    Map<Integer, Throwable> failures = new ConcurrentHashMap<>();
                    CompletableFuture<?>[] reads = new CompletableFuture<?>[tasks.length];
                    Arrays.setAll(
                            reads,
                            i -> CompletableFuture.supplyAsync(
                                            () -> worker.readStored(graph, () -> arrival.readStored(i)),
                                            worker.reader())
                                    .thenAccept(values -> arrival.keep(values, i))
                                    .exceptionally(error -> {
                                        failures.put(i, error);
                                        return null;
                                    }));
                    return CompletableFuture.allOf(reads).thenApply(done -> failures);
                })
                .thenApply(reasons -> () -> partsFetched(graph, tasks, parts, reasons.keySet()));
    }

    private void partsFetched(String graph, int[] tasks, int[][] parts, Set<Integer> failed) {
        for (int i = 0; i < tasks.length; i++) {
            if (failed.contains(i)) {
                worker.core().unavailable(graph, tasks[i]);
            } else {
                worker.core().partsArrived(graph, tasks[i], parts[i]);
            }
        }
    }

    Runnable unavailable(String graph, int task, String reason) {
        return () -> {
            // An unreadable result is asked for every second, possibly by thousands of graphs.
            if (worker.awakeNanos() - warnedNanos >= BETWEEN_WARNINGS_NANOS) {
                warnedNanos = worker.awakeNanos();
                try (LogFields fields = LogFields.of(graph, task)) {
                    LOG.warn("the result of task {} could not be fetched: {}", task, reason);
                }
            }
            worker.core().unavailable(graph, task);
        };
    }

    private FetchTarget target(String graph) {
        return new FetchTarget(
                graph,
                worker.codec(graph),
                worker.results().discardingIf(dropFlag(graph)::get),
                worker.storedInputs(),
                worker.environment(),
                worker.transfers());
    }

    private AtomicBoolean dropFlag(String graph) {
        return dropFlags.computeIfAbsent(graph, any -> new AtomicBoolean());
    }

    /** Discards what the graph's fetches still bring, because it may begin anew with other code. */
    void drop(String graph) {
        Optional.ofNullable(dropFlags.remove(graph)).ifPresent(flag -> flag.set(true));
    }

    /** Hands the action that ends a fetch to the mailbox. A graph that has begun anew meanwhile does not hear of it. */
    void report(String graph, CompletionStage<Runnable> fetch, Executor mailbox) {
        AtomicBoolean isDropped = dropFlag(graph);
        fetch.thenAccept(action -> mailbox.execute(() -> {
            if (!isDropped.get() || !worker.epochs().containsKey(graph)) {
                action.run();
            }
        }));
    }

    private void note(String workerId, @Nullable Throwable error) {
        if (error == null) {
            notReached.remove(workerId);
        } else if (cause(error) instanceof TransferException failure
                && failure.reason() == TransferException.Reason.UNREACHABLE) {
            notReached.put(workerId, worker.awakeNanos());
            worker.transfers().notReached(workerId);
        }
    }

    private static @Nullable Throwable cause(Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }
}

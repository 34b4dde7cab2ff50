package io.akkord.actors.worker;

import io.akkord.actors.fetch.FetchTarget;
import io.akkord.actors.fetch.PartsArrival;
import io.akkord.actors.fetch.ResultArrival;
import io.akkord.actors.measure.Measurement.Way;
import io.akkord.core.message.WorkerAddress;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.transfer.PartsRequest;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.ValueCodec;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Brings large inputs, or parts of them, into the result store: from other workers and from the checkpoint store. */
final class InputFetches {

    /** So long nothing is fetched again from a worker that could not be reached. */
    private static final long AVOIDED_NANOS = 30_000_000_000L;

    private final WorkerHost host;

    /** Workers from which a fetch has failed, as they could not be reached, with the time. */
    private final Map<String, Long> notReached = new ConcurrentHashMap<>();

    InputFetches(WorkerHost host) {
        this.host = host;
    }

    /** Their ids, as a set of the caller's. */
    Set<String> notReached() {
        long now = AwakeClock.nanoTime();
        notReached.values().removeIf(at -> now - at > AVOIDED_NANOS);
        return new HashSet<>(notReached.keySet());
    }

    CompletionStage<WorkerMessage> fetch(WorkerAddress from, String graph, int task, int[] parts) {
        if (parts.length > 0) {
            return fetchParts(from, graph, new int[] {task}, new int[][] {parts});
        }
        Relay self = new Relay(
                host.workerId(),
                host.settings().transfer().host(),
                host.transferServer().port());
        return answer(graph, task, Way.FETCH, arrival -> arrival.fetch(host.transferClient(), from, self)
                .whenComplete((size, error) -> note(from.workerId(), error)));
    }

    CompletionStage<WorkerMessage> readCheckpoint(String graph, int task, int[] parts) {
        if (parts.length > 0) {
            return readStoredParts(graph, new int[] {task}, new int[][] {parts});
        }
        return answer(
                graph,
                task,
                Way.LOAD,
                arrival -> CompletableFuture.supplyAsync(() -> host.readStored(graph, arrival::load), host.reader()));
    }

    /** Whatever goes wrong, the dataflow gets its answer, and no file stays but those that the store holds. */
    private CompletionStage<WorkerMessage> answer(
            String graph, int task, Way way, Function<ResultArrival, CompletionStage<Long>> getting) {
        long began = System.nanoTime();
        ResultArrival arrival = new ResultArrival(target(graph), task);
        return CompletableFuture.completedFuture(arrival)
                .thenCompose(getting)
                .whenComplete((size, error) -> arrival.close())
                .<WorkerMessage>thenApply(size -> {
                    host.transfers().add(way, graph, task, began, size);
                    return new WorkerMessage.InputArrived(graph, task, size);
                })
                .exceptionally(error -> new WorkerMessage.InputUnavailable(graph, task, String.valueOf(cause(error))));
    }

    /** Fetches parts of several results in one request; the answer is one {@link WorkerMessage.PartsFetched}. */
    CompletionStage<WorkerMessage> fetchParts(WorkerAddress from, String graph, int[] tasks, int[][] parts) {
        PartsArrival arrival = new PartsArrival(target(graph), tasks, parts);
        ValueCodec codec = host.codec(graph);
        return arrival.answer(Way.FETCH, () -> host.transferClient()
                        .fetchParts(
                                from.transferHost(),
                                from.transferPort(),
                                new PartsRequest(graph, tasks, parts, codec.writesLayouts()),
                                arrival.intake(),
                                arrival::keep)
                        .thenApply(failures -> {
                            // The last result shows whether the worker could be reached in the end.
                            note(from.workerId(), failures.get(tasks.length - 1));
                            if (arrival.bytes() > 0) {
                                host.transfers().received(from.workerId(), arrival.bytes());
                            }
                            return failures;
                        }))
                .thenApply(reasons -> new WorkerMessage.PartsFetched(graph, tasks, parts, reasons));
    }

    /** As {@link #fetchParts}, from the checkpoint store. */
    CompletionStage<WorkerMessage> readStoredParts(String graph, int[] tasks, int[][] parts) {
        PartsArrival arrival = new PartsArrival(target(graph), tasks, parts);
        return arrival.answer(Way.LOAD, () -> {
                    Map<Integer, Throwable> failures = new ConcurrentHashMap<>();
                    CompletableFuture<?>[] reads = new CompletableFuture<?>[tasks.length];
                    Arrays.setAll(reads, i -> CompletableFuture.supplyAsync(
                                    () -> host.readStored(graph, () -> arrival.readStored(i)), host.reader())
                            .thenAccept(values -> arrival.keep(values, i))
                            .exceptionally(error -> {
                                failures.put(i, error);
                                return null;
                            }));
                    return CompletableFuture.allOf(reads).thenApply(done -> failures);
                })
                .thenApply(reasons -> new WorkerMessage.PartsFetched(graph, tasks, parts, reasons));
    }

    private FetchTarget target(String graph) {
        return new FetchTarget(
                graph, host.codec(graph), host.results(), host.checkpoints(), host.environment(), host.transfers());
    }

    private void note(String workerId, @Nullable Throwable error) {
        if (error == null) {
            notReached.remove(workerId);
        } else if (cause(error) instanceof TransferException failure
                && failure.reason() == TransferException.Reason.UNREACHABLE) {
            notReached.put(workerId, AwakeClock.nanoTime());
            host.transfers().notReached(workerId);
        }
    }

    private static @Nullable Throwable cause(Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }
}

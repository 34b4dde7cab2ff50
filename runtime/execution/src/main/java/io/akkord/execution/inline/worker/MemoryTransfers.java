package io.akkord.execution.inline.worker;

import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.PartsRequest;
import io.akkord.execution.transfer.RelayRequest;
import io.akkord.execution.transfer.ResultClient;
import io.akkord.execution.transfer.ResultSource;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.encoded.ChunkedBytes;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** Passes encoded results between the workers of one JVM, in the calling thread. */
record MemoryTransfers(Function<String, Optional<ResultSource>> hosts) implements ResultClient {
    static <T> T pass(EncodedValue value, Intake<T> intake) {
        try {
            ChunkedBytes bytes = new ChunkedBytes(value.size());
            value.content().writeTo(bytes);
            return intake.take(bytes.open(0, bytes.size()), value.size());
        } catch (IOException e) {
            throw new TransferException(TransferException.Reason.FAILED, "a result could not be transferred: " + e, e);
        }
    }

    private <T> T ask(String host, Function<ResultSource, Optional<T>> request) {
        ResultSource source = hosts.apply(host)
                .orElseThrow(
                        () -> new TransferException(TransferException.Reason.UNREACHABLE, host + " has stopped", null));
        return request.apply(source)
                .orElseThrow(() -> new TransferException(
                        TransferException.Reason.MISSING, host + " does not have the result", null));
    }

    @Override
    public <T> CompletableFuture<T> fetch(String host, int port, String graph, int task, Intake<T> intake) {
        return CompletableFuture.supplyAsync(
                () -> pass(ask(host, source -> source.find(graph, task)), intake), Runnable::run);
    }

    @Override
    public <T> CompletableFuture<RelayRequest.Delivery> fetchRelayed(
            String host, int port, RelayRequest request, Intake<T> intake, Consumer<T> keep) {
        return fetch(host, port, request.graph(), request.task(), (body, size) -> {
            keep.accept(intake.take(body, size));
            return new RelayRequest.Delivery(null, size, false);
        });
    }

    @Override
    public <T> CompletableFuture<Map<Integer, Throwable>> fetchParts(
            String host, int port, PartsRequest request, Intake<T> each, ObjIntConsumer<List<T>> arrived) {
        Map<Integer, Throwable> failures = new TreeMap<>();
        IntStream.range(0, request.tasks().length).forEach(i -> {
            try {
                List<EncodedValue> parts =
                        ask(host, source -> source.findParts(request.graph(), request.tasks()[i], request.parts()[i]));
                arrived.accept(parts.stream().map(part -> pass(part, each)).toList(), i);
            } catch (RuntimeException e) {
                failures.put(i, e);
            }
        });
        return CompletableFuture.completedFuture(failures);
    }
}

package io.akkord.execution.transfer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Fetches results from other workers. {@link TransferClient} does so over TCP, and describes the methods. */
public interface ResultClient {
    <T> CompletableFuture<T> fetch(String host, int port, String graph, int task, Intake<T> intake);

    <T> CompletableFuture<RelayRequest.Delivery> fetchRelayed(
            String host, int port, RelayRequest request, Intake<T> intake, Consumer<T> keep);

    <T> CompletableFuture<Map<Integer, Throwable>> fetchParts(
            String host, int port, PartsRequest request, Intake<T> each, ObjIntConsumer<List<T>> arrived);
}

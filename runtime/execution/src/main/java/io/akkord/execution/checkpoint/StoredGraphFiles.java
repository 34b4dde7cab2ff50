package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.await.Given;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.core.supervisor.host.StoreAnswer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives a supervisor access to its graph's files without blocking it.
 *
 * @param blocking runs the operations that write whole values
 * @param ordered runs an operation after all earlier ones for the same graph id
 * @param hasLease whether this coordinator cannot have been replaced yet
 */
public record StoredGraphFiles(
        GivenValues values,
        Executor blocking,
        Function<Runnable, CompletionStage<Void>> ordered,
        BooleanSupplier hasLease)
        implements GraphFiles {
    @Override
    public void put(int number, Supplier<byte[]> value, Consumer<StoreAnswer<Given>> answer) {
        answerOf(CompletableFuture.supplyAsync(() -> values.put(number, value.get()), blocking))
                .thenAccept(answer);
    }

    @Override
    public void hold(
            int number, GraphId owner, ClientReply.ResultStored result, Consumer<StoreAnswer<Optional<Given>>> answer) {
        answerOf(CompletableFuture.supplyAsync(
                        () -> values.hold(number, owner, result.task(), result.digest()), blocking))
                .thenAccept(answer);
    }

    @Override
    public boolean isReplaced(int number, int digest) {
        return values.store().digest(values.graph(), number).orElse(digest) != digest;
    }

    @Override
    public void isLostWork(int number, int digest, long branch, Consumer<StoreAnswer<Boolean>> answer) {
        Supplier<Boolean> check = () -> values.store()
                .folderOf(values.graph())
                .header(number)
                .filter(header -> header.digest() != digest)
                .filter(header -> branch == 0 || !header.isOfBranch(branch))
                .isPresent();
        answerOf(CompletableFuture.supplyAsync(check, blocking)).thenAccept(answer);
    }

    @Override
    public void release(int number) {
        CompletionStage<Void> _ = ordered.apply(() -> values.release(number));
    }

    @Override
    public void clear(Clearing clearing, Consumer<StoreAnswer<Long>> answer) {
        Clearing fenced = new Clearing(
                clearing.retiredLife(),
                number -> clearing.numbers().test(number) && requireLease(),
                clearing.token(),
                clearing.isTakenOver());
        answerOf(ordered.apply(() -> values.store().clear(values.graph(), fenced))
                        .thenApply(done -> clearing.token()))
                .thenAccept(answer);
    }

    /** A successor in another branch of the graph uses another token, so it cannot stop this deletion. */
    private boolean requireLease() {
        if (!hasLease.getAsBoolean()) {
            throw new StoreAwayException("this coordinator has no valid lease, so it deletes no results", null);
        }
        return true;
    }

    @Override
    public Optional<StoreAnswer<GraphId>> setAside(Consumer<StoreAnswer<GraphId>> later) {
        GraphId graph = values.graph();
        CompletionStage<StoreAnswer<GraphId>> answer =
                answerOf(ordered.apply(() -> values.store().setAside(graph)).thenApply(done -> graph));
        if (answer.toCompletableFuture().isDone()) {
            return Optional.of(answer.toCompletableFuture().join());
        }
        answer.thenAccept(later);
        return Optional.empty();
    }

    /** An error such as a lack of memory says nothing about the store. */
    private static <T> CompletionStage<StoreAnswer<T>> answerOf(CompletionStage<T> operation) {
        return operation.<StoreAnswer<T>>thenApply(StoreAnswer.Done::new).exceptionally(error -> {
            Throwable cause = Results.causeOf(error);
            String reason = String.valueOf(cause.getMessage());
            return cause instanceof StoreAwayException || cause instanceof Error
                    ? new StoreAnswer.Unknown<>(reason)
                    : new StoreAnswer.Failed<>(reason);
        });
    }
}

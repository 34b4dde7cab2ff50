package io.akkord.api.internal.concurrent;

import io.akkord.api.internal.memory.HeapReserve;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Takes over the completion stages of Akka, which run even their synchronous callbacks on the common pool. */
public final class Stages {

    private Stages() {}

    /** Runs an action on a thread of {@link Delays} once the stage has succeeded or failed. */
    public static void whenDone(CompletionStage<?> stage, Runnable action) {
        CompletableFuture<?> _ = detach(stage).whenComplete((_, _) -> action.run());
    }

    /** Returns a future with the same outcome, whose callbacks run on a thread of {@link Delays}. */
    public static <T extends @Nullable Object> CompletableFuture<T> detach(CompletionStage<T> stage) {
        CompletableFuture<T> copy = stage.toCompletableFuture().copy();
        CompletableFuture<T> detached = new CompletableFuture<>();
        CompletableFuture<T> _ = copy.whenCompleteAsync(
                (value, error) -> {
                    if (error == null) {
                        detached.complete(value);
                    } else {
                        boolean isWrapped = error instanceof CompletionException && error.getCause() != null;
                        detached.completeExceptionally(isWrapped ? error.getCause() : error);
                    }
                },
                copy.isDone() ? Runnable::run : work -> HeapReserve.retry(() -> Delays.WORK.execute(work)));
        return detached;
    }
}

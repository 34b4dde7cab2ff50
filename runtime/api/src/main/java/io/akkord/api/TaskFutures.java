package io.akkord.api;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Waits for several futures, which may have different types and belong to different graphs. A failed future counts as
 * done and throws only when you request its result. A timeout does not cancel any task. An interrupt ends the wait with
 * an {@link AkkordException}.
 */
public final class TaskFutures {
    private static final Duration FOR_EVER = ChronoUnit.FOREVER.getDuration();

    /**
     * Groups futures by their state at the end of a wait, preserving their original order.
     *
     * @param done the futures that had succeeded, failed or been cancelled
     * @param notDone the futures that had not finished
     */
    public record Waited<F>(List<F> done, List<F> notDone) {
        /** Creates the groups from copies of the lists. */
        public Waited {
            done = List.copyOf(done);
            notDone = List.copyOf(notDone);
        }
    }

    private TaskFutures() {}

    /**
     * Blocks until at least one future is done, or returns immediately if the collection is empty. Use
     * {@link AsCompleted} to process many futures in completion order.
     */
    public static <F extends TaskFuture<?>> Waited<F> awaitAny(Collection<F> futures) {
        return awaitAny(futures, FOR_EVER);
    }

    /** Blocks until at least one future is done or the timeout expires. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAny(Collection<F> futures, Duration limit) {
        List<F> all = List.copyOf(futures);
        List<CompletableFuture<?>> ends = ends(all);
        if (!ends.isEmpty()) {
            Results.awaitAny(ends, limit);
        }
        return split(all, ends);
    }

    /** Blocks until all futures are done. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAll(Collection<F> futures) {
        return awaitAll(futures, FOR_EVER);
    }

    /** Blocks until all futures are done or the timeout expires. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAll(Collection<F> futures, Duration limit) {
        List<F> all = List.copyOf(futures);
        List<CompletableFuture<?>> ends = ends(all);
        Results.awaitAny(List.of(CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))), limit);
        return split(all, ends);
    }

    private static List<CompletableFuture<?>> ends(List<? extends TaskFuture<?>> futures) {
        return futures.stream()
                .<CompletableFuture<?>>map(future -> future.whenDone().toCompletableFuture())
                .toList();
    }

    private static <F> Waited<F> split(List<F> futures, List<CompletableFuture<?>> ends) {
        List<F> done = new ArrayList<>();
        List<F> notDone = new ArrayList<>();
        for (int i = 0; i < futures.size(); i++) {
            (ends.get(i).isDone() ? done : notDone).add(futures.get(i));
        }
        // Cancelling would make a stack trace for each.
        CompletionException givenUp = new CompletionException("nobody waits any more", null);
        ends.forEach(end -> end.completeExceptionally(givenUp));
        return new Waited<>(done, notDone);
    }
}

package io.akkord.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Waits for several futures, of any types and graphs. One that has failed is done too, and throws only when it is asked for its
 * value. Nothing is cancelled when the time is over. An interrupt ends the waiting with an {@link AkkordException}.
 */
public final class TaskFutures {
    private static final Duration FOR_EVER = Duration.ofNanos(Long.MAX_VALUE);

    /** The futures in the order in which they were given, by what was known of them when the waiting ended. */
    public record Waited<F>(List<F> done, List<F> notDone) {
        public Waited {
            done = List.copyOf(done);
            notDone = List.copyOf(notDone);
        }
    }

    private TaskFutures() {}

    /** Until at least one is done; at once if there is none. To go through many, take {@link AsCompleted}. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAny(Collection<F> futures) {
        return awaitAny(futures, FOR_EVER);
    }

    /** Until at least one is done, or the time is over. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAny(Collection<F> futures, Duration limit) {
        List<F> all = List.copyOf(futures);
        List<CompletableFuture<?>> ends = ends(all);
        if (!ends.isEmpty()) {
            Results.awaitAny(ends, limit);
        }
        return split(all, ends);
    }

    /** Until all are done. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAll(Collection<F> futures) {
        return awaitAll(futures, FOR_EVER);
    }

    /** Until all are done, or the time is over. */
    public static <F extends TaskFuture<?>> Waited<F> awaitAll(Collection<F> futures, Duration limit) {
        long began = System.nanoTime();
        List<F> all = List.copyOf(futures);
        List<CompletableFuture<?>> ends = ends(all);
        for (CompletableFuture<?> end : ends) {
            if (!Results.awaitAny(List.of(end), limit.minusNanos(System.nanoTime() - began))) {
                break;
            }
        }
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

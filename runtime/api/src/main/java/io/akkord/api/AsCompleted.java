package io.akkord.api;

import io.akkord.api.internal.Surroundings;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Iterates over futures in the order in which they finish, whether they succeed, fail or are cancelled.
 *
 * <pre>{@code
 * try (OpenGraph graph = akkord.open()) {
 *   List<TaskFuture<Integer>> lengths = graph.map(String::length, List.of("tea", "cake"));
 *   for (TaskFuture<Integer> done : AsCompleted.of(lengths)) {
 *     System.out.println(done.await());
 *   }
 * }
 * }</pre>
 *
 * <p>You can add futures during the iteration, which ends when every added future has been returned. Several threads
 * may iterate concurrently, and each future goes to only one thread. An iteration does not wait for futures that
 * another thread has not added yet.
 *
 * @param <T> the result type of the futures
 */
public final class AsCompleted<T> implements Iterable<TaskFuture<T>> {

    private final BlockingQueue<TaskFuture<T>> done = new LinkedBlockingQueue<>();
    private final AtomicInteger left = new AtomicInteger();

    /** Completes when the next future is done. An inline session can wait for this, but not for the queue. */
    private final AtomicReference<CompletableFuture<Boolean>> arrival =
            new AtomicReference<>(new CompletableFuture<>());

    private AsCompleted() {}

    /** Creates an iteration over the given futures. More futures can be added later. */
    public static <T> AsCompleted<T> of(Collection<TaskFuture<T>> futures) {
        AsCompleted<T> all = new AsCompleted<>();
        futures.forEach(all::add);
        return all;
    }

    /** Adds a future to the iteration, which may already be in progress. */
    public void add(TaskFuture<T> future) {
        left.incrementAndGet();
        future.whenDone().whenComplete((same, error) -> {
            done.add(future);
            arrival.getAndSet(new CompletableFuture<>()).complete(true);
        });
    }

    /**
     * Returns an iterator over the futures that no iterator has returned yet. Its {@code next} method blocks until a
     * future finishes, and throws {@link AkkordException} if the thread is interrupted.
     */
    @Override
    public Iterator<TaskFuture<T>> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return left.get() > 0;
            }

            @Override
            public TaskFuture<T> next() {
                return take();
            }
        };
    }

    private TaskFuture<T> take() {
        if (left.getAndUpdate(n -> Math.max(0, n - 1)) == 0) {
            throw new NoSuchElementException("all futures have already been returned");
        }
        try {
            Surroundings inline = Surroundings.ofThisThread();
            if (inline != null) {
                for (var next = arrival.get(); done.isEmpty(); next = arrival.get()) {
                    inline.await(Objects.requireNonNull(next), ChronoUnit.FOREVER.getDuration());
                }
            }
            return done.take();
        } catch (InterruptedException e) {
            left.incrementAndGet();
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for a future", e);
        }
    }
}

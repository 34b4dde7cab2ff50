package io.akkord.api;

import java.util.Collection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Futures in the order in which they are done, well or not:
 *
 * <pre>{@code
 * AsCompleted<Page> pages = AsCompleted.of(graph.map(Crawler::read, addresses));
 * for (TaskFuture<Page> page : pages) {
 *   page.await().links().forEach(link -> pages.add(graph.submit(Task.call(Crawler::read, link))));
 * }
 * }</pre>
 *
 * <p>It ends when all that were added have been given. Safe for use by several threads, each of which gets others; only who adds
 * must not let it end before.
 *
 * @param <T> type of the values
 */
public final class AsCompleted<T> implements Iterable<TaskFuture<T>> {

    private final BlockingQueue<TaskFuture<T>> done = new LinkedBlockingQueue<>();
    private final AtomicInteger left = new AtomicInteger();

    private AsCompleted() {}

    /** Some futures, to which others may be added. */
    public static <T> AsCompleted<T> of(Collection<TaskFuture<T>> futures) {
        AsCompleted<T> all = new AsCompleted<>();
        futures.forEach(all::add);
        return all;
    }

    /** One more, also while the others are gone through. */
    public void add(TaskFuture<T> future) {
        left.incrementAndGet();
        future.whenDone().whenComplete((same, error) -> done.add(future));
    }

    /**
     * Goes on where others have come to: each future is given once. {@code next} waits until one is done, and throws an {@link
     * AkkordException} if its thread is interrupted.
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
            throw new NoSuchElementException("all futures have been given");
        }
        try {
            return done.take();
        } catch (InterruptedException e) {
            left.incrementAndGet();
            Thread.currentThread().interrupt();
            throw new AkkordException("interrupted while waiting for a future", e);
        }
    }
}

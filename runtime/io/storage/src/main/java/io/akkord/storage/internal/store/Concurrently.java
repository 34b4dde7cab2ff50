package io.akkord.storage.internal.store;

import io.akkord.api.internal.Surroundings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Overlaps requests to a store. The threads have no task environment, so the caller passes them its {@code Storage}. */
public final class Concurrently {
    public static final int REQUESTS = 16;

    public interface Request<T, R> {
        R apply(T item) throws IOException;
    }

    private Concurrently() {}

    /** Returns the results in the order of the items, or throws what the first item that failed has thrown. */
    public static <T, R> List<R> map(List<T> items, Request<T, R> request) throws IOException {
        List<R> results = new ArrayList<>();
        if (items.size() < 2 || Surroundings.ofThisThread() != null) {
            for (T item : items) {
                results.add(request.apply(item));
            }
            return results;
        }
        ExecutorService threads = newThreads();
        try {
            for (Future<R> answer : items.stream()
                    .map(item -> threads.submit(() -> request.apply(item)))
                    .toList()) {
                results.add(answer.get());
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The task was interrupted while it waited for a store");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** The caller shuts them down. In an inline session, which must see each access, the calling thread does the work. */
    public static ExecutorService newThreads() {
        if (Surroundings.ofThisThread() != null) {
            return new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable work) {
                    work.run();
                }
            };
        }
        return Executors.newFixedThreadPool(REQUESTS, work -> {
            Thread thread = new Thread(work, "akkord-storage-request");
            thread.setDaemon(true);
            return thread;
        });
    }
}

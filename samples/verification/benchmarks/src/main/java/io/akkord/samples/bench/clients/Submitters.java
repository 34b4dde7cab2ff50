package io.akkord.samples.bench.clients;

import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Threads that share a numbered series of submissions. */
public final class Submitters {

    private Submitters() {}

    /** Runs the submissions 0 to {@code count - 1}, each once. No further one begins after one has failed. */
    public static void run(int threads, int count, IntConsumer submission)
            throws InterruptedException, ExecutionException {
        AtomicInteger next = new AtomicInteger();
        Callable<Integer> submitter = () -> {
            try {
                for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                    submission.accept(number);
                }
                return count;
            } finally {
                next.set(count);
            }
        };
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (Future<Integer> ended : pool.invokeAll(Collections.nCopies(threads, submitter))) {
                ended.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }
}

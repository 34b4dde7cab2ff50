package io.akkord.learn.internal.fitting;

import io.akkord.api.internal.WorkerEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs independent items of work in the calling thread and in a further thread for each idle slot of its worker. */
public final class IdleSlots {

    private final int count;
    private final Supplier<IntConsumer> workers;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<Thread> helpers = new ArrayList<>();

    private IdleSlots(int count, Supplier<IntConsumer> workers) {
        this.count = count;
        this.workers = workers;
    }

    /**
     * Returns when all items are done.
     *
     * @param threads is asked before each item of the calling thread, so that slots which become idle are used
     * @param workers makes one worker for each thread
     */
    public static void forEach(int count, IntSupplier threads, Supplier<IntConsumer> workers) {
        IdleSlots all = new IdleSlots(count, workers);
        try {
            all.work(() -> all.start(threads.getAsInt()));
            for (Thread helper : all.helpers) {
                helper.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            Interrupts.check();
        } finally {
            all.next.set(count);
            all.helpers.forEach(Thread::interrupt);
        }
        Throwable thrown = all.failure.get();
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /** Returns the results of the items in their order. */
    public static <T> List<T> map(int count, IntFunction<T> item) {
        AtomicReferenceArray<T> results = new AtomicReferenceArray<>(count);
        WorkerEnvironment worker = WorkerEnvironment.current();
        forEach(count, () -> 1 + worker.idleSlots(), () -> index -> results.set(index, item.apply(index)));
        return IntStream.range(0, count).mapToObj(results::get).toList();
    }

    private void start(int threads) {
        while (helpers.size() + 1 < threads && next.get() < count) {
            Thread helper = new Thread(() -> work(() -> {}), "akkord-training");
            helper.setDaemon(true);
            helper.setUncaughtExceptionHandler((thread, thrown) -> {
                failure.compareAndSet(null, thrown);
                next.set(count);
            });
            helpers.add(helper);
            helper.start();
        }
    }

    private void work(Runnable beforeEach) {
        IntConsumer worker = workers.get();
        for (int item = next.getAndIncrement(); item < count; item = next.getAndIncrement()) {
            Interrupts.check();
            beforeEach.run();
            worker.accept(item);
        }
    }
}

package io.akkord;

import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Operations that a test holds up, lets fail and counts; for workers in the test's own process. */
public final class Gates {
    static final class Gate {
        final String name = UUID.randomUUID().toString();
        final AtomicInteger runs = new AtomicInteger();
        final CompletableFuture<Void> entered = new CompletableFuture<>();
        final CompletableFuture<Void> interrupted = new CompletableFuture<>();
        private final CountDownLatch opened = new CountDownLatch(1);

        Gate() {
            ALL.put(name, this);
        }

        void open() {
            opened.countDown();
        }

        /** Gives 1 once the gate is open. */
        Task<Integer> waiting() {
            return Task.call(Gates::waitFor, name);
        }

        /** Throws so many times, and gives 1 from then on. */
        Task<Integer> failing(int times) {
            return Task.call(Gates::fail, name, times);
        }
    }

    private static final Map<String, Gate> ALL = new ConcurrentHashMap<>();

    private Gates() {}

    public static int waitFor(String name) throws InterruptedException {
        Gate gate = ALL.get(name);
        gate.runs.incrementAndGet();
        gate.entered.complete(null);
        try {
            gate.opened.await();
        } catch (InterruptedException e) {
            gate.interrupted.complete(null);
            throw e;
        }
        return 1;
    }

    public static int fail(String name, int times) throws IOException {
        int run = ALL.get(name).runs.incrementAndGet();
        if (run <= times) {
            throw new FileNotFoundException("run " + run);
        }
        return 1;
    }

    public static int add(int a, int b) {
        return a + b;
    }

    public static String text(int n) {
        return "#" + n;
    }

    /** Twice the number, by a task that is returned. */
    public static Task<Integer> doubled(int n) {
        return Task.call(Gates::add, n, n);
    }

    /** Waits for a task that waits for the gate. */
    public static int callWaiting(String name) {
        return Session.current().compute(ALL.get(name).waiting().flatMap(Gates::doubled));
    }

    /** Waits, so many calls deep, for a task that throws once. */
    public static int callFailing(String name, int depth) {
        return Session.current()
                .compute(
                        depth == 0
                                ? ALL.get(name).failing(1).flatMap(Gates::doubled)
                                : Task.call(Gates::callFailing, name, depth - 1));
    }
}

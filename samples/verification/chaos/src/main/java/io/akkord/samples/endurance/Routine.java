package io.akkord.samples.endurance;

import io.akkord.samples.chaos.FaultLog;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Repeats an action in a thread of its own. An action that fails, as a client's may during an outage, is tried again. */
final class Routine implements AutoCloseable {

    interface Action {
        void run() throws Exception;
    }

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
    private static final Duration LAST_ACTION = Duration.ofMinutes(3);

    private final String name;
    private final FaultLog log;
    private final AtomicLong successes = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private Routine(String name, Duration pause, Action action, FaultLog log) {
        this.name = name;
        this.log = log;
        this.thread = new Thread(() -> repeat(pause, action), "akkord-endurance-" + name);
    }

    /** The first action follows the first pause. */
    static Routine start(String name, Duration pause, Action action, FaultLog log) {
        Routine routine = new Routine(name, pause, action, log);
        routine.thread.setDaemon(true);
        routine.thread.start();
        return routine;
    }

    private void repeat(Duration pause, Action action) {
        try {
            Duration next = pause;
            while (!closed.await(next.toMillis(), TimeUnit.MILLISECONDS)) {
                next = succeeds(action) ? pause : AFTER_FAILURE;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean succeeds(Action action) throws InterruptedException {
        try {
            action.run();
            successes.incrementAndGet();
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            log.say("retrying " + name + " after " + e);
            return false;
        }
    }

    long successes() {
        return successes.get();
    }

    /** Lets the present action finish, unless it takes minutes. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(LAST_ACTION.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
    }
}

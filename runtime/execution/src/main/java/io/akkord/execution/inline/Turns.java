package io.akkord.execution.inline;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets one thread at a time work on a graph. Timers and other graphs never wait for their turn, so that two graphs cannot hold each
 * other up: they leave their work to whoever has it.
 */
final class Turns {

    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
    private final Supplier<List<Runnable>> last;

    /** @param last ends each turn; what it gives is run behind the turn */
    Turns(Supplier<List<Runnable>> last) {
        this.last = last;
    }

    /** Waits for its turn, unless this thread has it. */
    <T> T call(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            leave();
            serve();
        }
    }

    void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /** Has the work done now, or at the end of the present turn. */
    void post(Runnable work) {
        posted.add(work);
        serve();
    }

    private void serve() {
        while (!posted.isEmpty() && !lock.isHeldByCurrentThread() && lock.tryLock()) {
            try {
                for (Runnable next = posted.poll(); next != null; next = posted.poll()) {
                    next.run();
                }
            } finally {
                leave();
            }
        }
    }

    private void leave() {
        List<Runnable> behind;
        try {
            behind = lock.getHoldCount() == 1 ? last.get() : List.of();
        } finally {
            lock.unlock();
        }
        behind.forEach(Runnable::run);
    }
}

package io.akkord.actors.node;

import io.akkord.api.internal.memory.HeapReserve;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs what a running task submits in the same thread after it, so that a chain of messages between actors wakes no other thread. The
 * schedulers of Go and Tokio do the same. If the running task blocks or takes long, a monitor thread passes its followers to the pool.
 */
public final class SameThreadExecutor extends PoolExecutor {

    /** More followers than this are worth another thread. */
    private static final int MOST_FOLLOWERS = 4;

    /** After so many tasks, those that wait in the pool get the thread. */
    private static final int MOST_IN_A_ROW = 64;

    /** A follower waits for at most twice this time. */
    private static final long CHECK_NANOS = 1_000_000;

    private static final ThreadLocal<@Nullable Chain> PRESENT = new ThreadLocal<>();

    private final Set<Chain> chains = ConcurrentHashMap.newKeySet();

    private final Thread monitor = new Thread(() -> HeapReserve.retry(this::watch), "akkord-actor-monitor");
    private volatile boolean isWatching;
    private volatile boolean wasUsed;

    SameThreadExecutor(ExecutorService pool) {
        super(pool);
        monitor.setDaemon(true);
        monitor.start();
    }

    /** One task and all that follow it in its thread. */
    private final class Chain implements Runnable {
        final Queue<Runnable> followers = new ConcurrentLinkedQueue<>();
        final Runnable first;
        volatile int begun;

        /** How many tasks had begun at the monitor's last check. */
        int seen = -1;

        Chain(Runnable first) {
            this.first = first;
        }

        @Override
        public void run() {
            Chain outer = enter();
            try {
                Runnable next = first;
                for (int count = 1; next != null; count++) {
                    begun = count;
                    next.run();
                    next = count < MOST_IN_A_ROW ? followers.poll() : null;
                }
            } finally {
                PRESENT.set(outer);
                chains.remove(this);
                release();
            }
        }

        /** Returns the chain that this thread was running. A failure here would lose the first task. */
        private @Nullable Chain enter() {
            while (true) {
                try {
                    HeapReserve.awaitRoom();
                    Chain outer = PRESENT.get();
                    chains.add(this);
                    PRESENT.set(this);
                    return outer;
                } catch (OutOfMemoryError _) {
                    HeapReserve.backOff();
                }
            }
        }

        boolean belongsTo(SameThreadExecutor executor) {
            return SameThreadExecutor.this.equals(executor);
        }

        void release() {
            for (Runnable task = followers.poll(); task != null && !pool.isShutdown(); task = followers.poll()) {
                pass(task);
            }
        }

        /** Nobody else knows the task any more. */
        private void pass(Runnable task) {
            while (true) {
                try {
                    pool.execute(new Chain(task));
                    return;
                } catch (OutOfMemoryError _) {
                    HeapReserve.backOff();
                }
            }
        }
    }

    /** For a task that is about to block: passes its followers to the pool at once. In any other thread it does nothing. */
    public static void releaseFollowers() {
        Chain chain = PRESENT.get();
        if (chain != null) {
            chain.release();
        }
    }

    @Override
    public void execute(Runnable task) {
        Chain chain = PRESENT.get();
        if (chain == null || !chain.belongsTo(this) || chain.followers.size() >= MOST_FOLLOWERS) {

            pool.execute(new Chain(task));
            return;
        }
        chain.followers.add(task);
        wasUsed = true;
        if (!isWatching) {
            isWatching = true;
            LockSupport.unpark(monitor);
        }
    }

    private void watch() {
        while (!pool.isShutdown()) {
            // In this order, because execute does it the other way round.
            isWatching = false;
            if (wasUsed || chains.stream().anyMatch(chain -> !chain.followers.isEmpty())) {
                isWatching = true;
                wasUsed = false;
                releaseStalled();
                LockSupport.parkNanos(this, CHECK_NANOS);
            } else {
                LockSupport.park(this);
            }
        }
    }

    private void releaseStalled() {
        for (Chain chain : chains) {
            int begun = chain.begun;
            if (chain.seen == begun) {
                chain.release();
            }
            chain.seen = begun;
        }
    }

    @Override
    public void shutdown() {
        pool.shutdown();
        LockSupport.unpark(monitor);
    }
}

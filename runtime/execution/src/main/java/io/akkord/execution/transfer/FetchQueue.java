package io.akkord.execution.transfer;

import io.akkord.api.internal.concurrent.Delays;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs the fetches of one client on a bounded number of threads, which end when they are idle. A thread that turns to a peer runs
 * all fetches that wait for that peer, so that they share a connection. When a peer is busy, its fetches pause without a thread.
 */
final class FetchQueue implements AutoCloseable {

    private static final long SHORTEST_PAUSE_NANOS = 20_000_000L;
    private static final long LONGEST_PAUSE_NANOS = 1_000_000_000L;

    private record Fetch<T>(LongFunction<T> body, long askedNanos, CompletableFuture<T> result) {

        /** Returns false if the peer is busy. */
        boolean run() {
            try {
                if (!result.isDone()) {
                    result.complete(body.apply(askedNanos));
                }
            } catch (Wire.Busy e) {
                return false;
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
            return true;
        }
    }

    private final ThreadPoolExecutor threads;
    private final Map<InetSocketAddress, Deque<Fetch<?>>> waiting = new HashMap<>();
    private final Set<InetSocketAddress> paused = new HashSet<>();

    FetchQueue(int size) {
        AtomicInteger number = new AtomicInteger();
        threads = new ThreadPoolExecutor(
                size,
                size,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                body -> TransferServer.daemon(body, "akkord-fetch-" + number.getAndIncrement()),
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    Executor threads() {
        return threads;
    }

    /** @param body is given the time of this call, and runs again later if it throws {@link Wire.Busy} */
    <T> CompletableFuture<T> add(InetSocketAddress peer, LongFunction<T> body) {
        Fetch<T> fetch = new Fetch<>(body, System.nanoTime(), new CompletableFuture<>());
        enqueue(peer, fetch);
        threads.execute(() -> turnTo(peer));
        return fetch.result();
    }

    private void enqueue(InetSocketAddress peer, Fetch<?> fetch) {
        synchronized (this) {
            if (!threads.isShutdown()) {
                waiting.computeIfAbsent(peer, any -> new ArrayDeque<>()).add(fetch);
                return;
            }
        }
        fetch.result().completeExceptionally(TransferException.closed());
    }

    private void turnTo(InetSocketAddress peer) {
        for (int left = countWaiting(peer); left > 0; left--) {
            Fetch<?> fetch = next(peer);
            if (fetch == null) {
                return;
            }
            if (!fetch.run()) {
                enqueue(peer, fetch);
                pause(peer, System.nanoTime() - fetch.askedNanos());
            }
        }
    }

    private synchronized int countWaiting(InetSocketAddress peer) {
        Deque<Fetch<?>> fetches = waiting.get(peer);
        return fetches == null ? 0 : fetches.size();
    }

    private synchronized @Nullable Fetch<?> next(InetSocketAddress peer) {
        Deque<Fetch<?>> fetches = waiting.get(peer);
        if (fetches == null || paused.contains(peer)) {
            return null;
        }
        if (fetches.size() == 1) {
            waiting.remove(peer);
        }
        return fetches.remove();
    }

    /** The pause grows with the time waited, and is random so that clients do not return together. */
    private synchronized void pause(InetSocketAddress peer, long waitedNanos) {
        if (paused.add(peer)) {
            long most = Math.min(SHORTEST_PAUSE_NANOS + waitedNanos / 2, LONGEST_PAUSE_NANOS);
            long nanos = ThreadLocalRandom.current().nextLong(most / 2, most);
            Delays.executor(nanos, TimeUnit.NANOSECONDS, threads).execute(() -> resume(peer));
        }
    }

    private void resume(InetSocketAddress peer) {
        synchronized (this) {
            paused.remove(peer);
        }
        int turns = Math.min(countWaiting(peer), threads.getMaximumPoolSize());
        for (int i = 1; i < turns; i++) {
            threads.execute(() -> turnTo(peer));
        }
        turnTo(peer);
    }

    /** Fails the fetches that wait. */
    @Override
    public void close() {
        List<Fetch<?>> left = new ArrayList<>();
        synchronized (this) {
            threads.shutdownNow();
            waiting.values().forEach(left::addAll);
            waiting.clear();
        }
        left.forEach(fetch -> fetch.result().completeExceptionally(TransferException.closed()));
    }
}

package io.akkord.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SameThreadExecutorTest {

    private final ForkJoinPool pool =
            new ForkJoinPool(2, ForkJoinPool.defaultForkJoinWorkerThreadFactory, (thread, error) -> {}, true);
    private final SameThreadExecutor executor = new SameThreadExecutor(pool);

    @AfterEach
    void stop() {
        executor.shutdown();
    }

    @Test
    void aTaskThatBlocksDoesNotHoldUpWhatItHasSubmitted() {
        CompletionStage<String> outer = CompletableFuture.supplyAsync(
                () -> Patience.get(CompletableFuture.supplyAsync(() -> "inner", executor)), executor);

        assertThat(Patience.get(outer)).isEqualTo("inner");
    }

    @Test
    void aTaskThatThrowsLosesNoneOfItsFollowers() {
        CompletableFuture<Boolean> followed = new CompletableFuture<>();

        executor.execute(() -> {
            executor.execute(() -> followed.complete(true));
            throw new IllegalStateException("injected");
        });

        assertThat(Patience.get(followed)).isTrue();
    }

    @Test
    void aFollowerIsNotLostIfThePoolRunsOutOfMemory() {
        AtomicInteger submissions = new AtomicInteger();
        SameThreadExecutor failing = new SameThreadExecutor(new PoolExecutor(pool) {
            @Override
            public void execute(Runnable task) {
                if (submissions.incrementAndGet() == 2) {
                    throw new OutOfMemoryError("injected");
                }
                pool.execute(task);
            }
        });
        CompletableFuture<Boolean> followed = new CompletableFuture<>();
        try {
            failing.execute(() -> {
                failing.execute(() -> followed.complete(true));
                SameThreadExecutor.releaseFollowers();
            });

            assertThat(Patience.get(followed)).isTrue();
            assertThat(submissions).hasValue(3);
        } finally {
            failing.shutdown();
        }
    }

    @Test
    void everyTaskOfALargeTreeRunsExactlyOnce() throws InterruptedException {
        int depth = 16;
        CountDownLatch left = new CountDownLatch(1 << depth);
        AtomicInteger leaves = new AtomicInteger();

        branch(depth, () -> {
            leaves.incrementAndGet();
            left.countDown();
        });
        Patience.await(left);
        executor.shutdown();

        assertThat(executor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(leaves).hasValue(1 << depth);
    }

    private void branch(int depth, Runnable leaf) {
        executor.execute(
                depth == 0
                        ? leaf
                        : () -> {
                            branch(depth - 1, leaf);
                            branch(depth - 1, leaf);
                        });
    }
}

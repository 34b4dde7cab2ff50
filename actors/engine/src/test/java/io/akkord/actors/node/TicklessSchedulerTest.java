package io.akkord.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.dispatch.ExecutionContexts;
import akka.event.NoLogging;
import com.typesafe.config.ConfigFactory;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

class TicklessSchedulerTest {

    private static final ExecutionContext SAME_THREAD = ExecutionContexts.fromExecutor(Runnable::run);

    private final TicklessScheduler scheduler = new TicklessScheduler(
            ConfigFactory.parseString("akka.scheduler.tick-duration = 1 ms"), NoLogging.getInstance(), Thread::new);

    @AfterEach
    void close() {
        scheduler.close();
    }

    private <T> CompletableFuture<T> after(long millis, Supplier<T> value) {
        CompletableFuture<T> result = new CompletableFuture<>();
        scheduler.scheduleOnce(Duration.ofMillis(millis), () -> result.complete(value.get()), SAME_THREAD);
        return result;
    }

    @Test
    void everyTimerFiresAndNoneEarlyWhileAFarOneIsPending() {
        scheduler.scheduleOnce(Duration.ofNanos(Long.MAX_VALUE), () -> {}, SAME_THREAD);

        List<CompletableFuture<Long>> lateness = new Random(1)
                .longs(2_000, 0, 100)
                .parallel()
                .mapToObj(millis -> {
                    long due = System.nanoTime() + millis * 1_000_000;
                    return after(millis, () -> System.nanoTime() - due);
                })
                .toList();

        assertThat(lateness).allMatch(nanos -> Patience.get(nanos) >= 0);
    }

    @Test
    void theThreadSleepsThroughTheTicksInWhichNothingIsDue() {
        long sleeps = Patience.get(after(
                300,
                () -> ManagementFactory.getThreadMXBean()
                        .getThreadInfo(Thread.currentThread().getId())
                        .getWaitedCount()));

        assertThat(sleeps).isLessThan(10);
    }

    @Test
    void timersWithTheSameDelayComeToShareTheirWakeUpsAndAreNeverLateByMoreThanATenth() {
        long delay = 500_000_000;
        long runTime = 1_000_000;
        for (long phase : new Random(2).longs(100, 0, delay).toArray()) {
            long at = phase;
            for (int run = 0; run < 11; run++) {
                long next = TicklessScheduler.coalesced(at + runTime, delay);
                assertThat(next - at - runTime).isBetween(delay - delay / 25, delay + delay / 10);
                at = next;
            }
            assertThat(at % delay).isZero();
        }
    }

    @Test
    void aPeriodicTimerRepeatsUntilItIsCancelled() {
        CompletableFuture<Cancellable> timer = new CompletableFuture<>();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        AtomicInteger runs = new AtomicInteger();

        timer.complete(scheduler.scheduleAtFixedRate(
                Duration.ofMillis(1),
                Duration.ofMillis(2),
                () -> {
                    if (runs.incrementAndGet() == 5) {
                        cancelled.complete(timer.join().cancel());
                    }
                },
                SAME_THREAD));

        assertThat(Patience.get(cancelled)).isTrue();
        assertThat(Patience.get(after(20, runs::get))).isEqualTo(5);
        assertThat(timer.join().cancel()).isFalse();
    }

    @Test
    void closingRunsOnlyTheMarkedTimersThatWereNotCancelledAndRefusesNewOnes() {
        List<String> ran = new ArrayList<>();
        Duration never = Duration.ofDays(1);
        scheduler.scheduleOnce(never, () -> ran.add("plain"), SAME_THREAD);
        scheduler.scheduleOnce(never, (Scheduler.TaskRunOnClose) () -> ran.add("marked"), SAME_THREAD);
        scheduler
                .scheduleOnce(never, (Scheduler.TaskRunOnClose) () -> ran.add("cancelled"), SAME_THREAD)
                .cancel();

        scheduler.close();

        assertThat(ran).containsExactly("marked");
        assertThatThrownBy(() -> scheduler.scheduleOnce(never, () -> {}, SAME_THREAD))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(SchedulerException.class);
    }
}

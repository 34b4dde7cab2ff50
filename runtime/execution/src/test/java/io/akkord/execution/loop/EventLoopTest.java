package io.akkord.execution.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.akkord.api.EffectToken;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Timeout(60)
class EventLoopTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private EventLoop loop = EventLoop.inVirtualTime(Instant.EPOCH);
    private LoopProcess process = loop.process("one");
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> go = new CompletableFuture<>();

    @AfterEach
    void close() {
        loop.close();
    }

    private void useRealTime() {
        loop = EventLoop.inRealTime();
        process = loop.process("one");
    }

    private Fiber start(boolean onThread, Runnable body) {
        return onThread ? process.startOnThread(body) : process.startOnCaller(null, body);
    }

    private boolean suspend(CompletableFuture<?> until) {
        return loop.currentFiber().orElseThrow().suspendUntil(until);
    }

    private void pass(Duration time) {
        await(new CompletableFuture<>(), time);
    }

    private boolean await(CompletableFuture<?> stage, Duration limit) {
        try {
            return loop.await(stage, limit);
        } catch (InterruptedException e) {
            seen.add("interrupted at " + loop.wallMillis());
            return false;
        }
    }

    private List<String> trace(long seed) {
        loop = EventLoop.inVirtualTime(Instant.EPOCH);
        loop.shuffle(seed);
        seen.clear();
        for (String name : List.of("a", "b", "c")) {
            LoopProcess each = loop.process(name);
            each.execute(() -> seen.add(name + 1));
            each.execute(() -> seen.add(name + 2));
            each.startOnThread(() -> {
                seen.add(name + 3);
                pass(HOUR);
                seen.add(name + 4);
            });
        }
        pass(HOUR.multipliedBy(2));
        return List.copyOf(seen);
    }

    @Test
    void theSeedDecidesTheOrderButOneProcessKeepsThatOfItsEvents() {
        Set<List<String>> traces = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            List<String> trace = trace(seed);
            traces.add(trace);
            assertThat(trace)
                    .as("seed " + seed)
                    .hasSize(12)
                    .containsSubsequence("a1", "a2")
                    .isEqualTo(trace(seed));
        }
        assertThat(traces).hasSizeGreaterThan(10);
    }

    @Test
    void idleWorkComesAfterEventsAndFibers() {
        process.whenIdle(() -> seen.add("idle"));
        start(false, () -> seen.add("fiber"));
        process.execute(() -> seen.add("event"));
        loop.settle();
        assertThat(seen).containsExactly("event", "fiber", "idle");
    }

    private void tickForEver() {
        process.after(Duration.ofSeconds(1), this::tickForEver);
    }

    @Test
    void periodicTimersNeitherMoveTheWallClockNorProlongAHopelessWait() {
        tickForEver();
        assertThat(await(go, EventLoop.FOREVER)).isFalse();
        assertThat(loop.wallMillis()).isZero();
        long year = Duration.ofDays(365).toMillis();
        process.at(year, () -> go.complete(null));
        assertThat(await(go, EventLoop.FOREVER)).isTrue();
        assertThat(loop.wallMillis()).isEqualTo(year);
        assertThat(process.nanos()).isLessThan(HOUR.toNanos());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKilledProcessDoesNothingMore(boolean onThread) {
        start(onThread, () -> {
            seen.add("began");
            pass(HOUR);
            seen.add("continued");
        });
        process.component().at(20, () -> seen.add("alarm"));
        process.at(10, () -> {
            process.execute(() -> seen.add("event"));
            process.kill();
        });
        pass(HOUR.multipliedBy(2));
        assertThat(seen).containsExactly("began");
    }

    @Test
    void aSuspendedFiberOfADeadProcessUnwindsWhenEvenAnInterruptedThreadClosesTheLoop() {
        start(true, () -> {
            try {
                suspend(go);
            } finally {
                seen.add("finally");
            }
        });
        loop.settle();
        process.kill();
        pass(HOUR);
        assertThat(seen).isEmpty();
        Thread.currentThread().interrupt();
        loop.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(seen).containsExactly("finally");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptReachesOnlyItsFiber(boolean onThread) {
        Fiber sleeper = start(onThread, () -> pass(HOUR));
        process.at(
                5,
                () -> start(false, () -> {
                    sleeper.interrupt();
                    seen.add("other " + Thread.currentThread().isInterrupted());
                }));
        pass(HOUR);
        assertThat(seen).containsExactly("other false", "interrupted at 5");
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void aNestedFiberGivesUpWhenTheOneBelowCanContinue() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        start(false, () -> {
            seen.add("outer " + suspend(go));
            done.complete(null);
        });
        start(false, () -> seen.add("inner " + suspend(done)));
        process.at(5, () -> go.complete(null));
        await(done, HOUR);
        assertThat(seen).containsExactly("inner false", "outer true");
        assertThat(loop.wallMillis()).isEqualTo(5);
    }

    @Test
    void aFiberDoesNotSeeTheTokenOfTheThreadThatItBorrows() {
        EffectToken token = new EffectToken("g", 1);
        start(false, () -> {
            assertThatThrownBy(EffectToken::current).isInstanceOf(IllegalStateException.class);
            seen.add("ran");
        });
        token.bind().run(() -> {
            loop.settle();
            assertThat(EffectToken.current()).isEqualTo(token);
        });
        assertThat(seen).containsExactly("ran");
    }

    private static Runnable holding(Object monitor, Runnable body) {
        return () -> {
            synchronized (monitor) {
                body.run();
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fibersThatAreBlockedBehindAWaitingFiberDoNotStopTheLoop(boolean onThread) {
        Object first = new Object();
        Object second = new Object();
        start(onThread, holding(first, () -> pass(HOUR)));
        start(true, holding(second, holding(first, () -> seen.add("second"))));
        start(true, holding(second, () -> go.complete(null)));
        assertThat(await(go, HOUR.multipliedBy(2))).isTrue();
        assertThat(seen).containsExactly("second");
        assertThat(loop.wallMillis()).isEqualTo(HOUR.toMillis());
    }

    @Test
    void aCrashReleasesTheMonitorsOfItsFibers() {
        start(true, holding(this, () -> suspend(go)));
        loop.settle();
        process.kill();
        loop.process("two").startOnThread(holding(this, () -> go.complete(null)));
        assertThat(await(go, HOUR)).isTrue();
    }

    @Test
    void theFailureOfAFiberReachesTheDrivingThread() {
        start(true, () -> {
            throw new ArithmeticException();
        });
        assertThatThrownBy(loop::settle).hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void inRealTimeAlarmsAndAwaitedTimersRunWithoutADriver() {
        useRealTime();
        loop.keepRunningUntil(go);
        process.at(loop.wallMillis() + 5, () -> process.after(Duration.ofMillis(5), () -> go.complete(null)));
        assertThat(go).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void inRealTimeAnAlarmInterruptsAFiberThatOccupiesTheOnlyDriver() {
        useRealTime();
        process.startOnCaller(Thread.currentThread(), () -> {
            process.at(loop.wallMillis() + 5, loop.currentFiber().orElseThrow()::interrupt);
            assertThatThrownBy(go::get).isInstanceOf(InterruptedException.class);
            go.complete(null);
        });
        assertThat(await(go, HOUR)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void severalThreadsDriveTogetherAndRunTheirOwnFibers(boolean isRealTime) {
        if (isRealTime) {
            useRealTime();
        }
        Runnable caller = () -> {
            Thread own = Thread.currentThread();
            for (int i = 0; i < 200; i++) {
                CompletableFuture<Thread> ranOn = new CompletableFuture<>();
                process.whenIdle(() -> {
                    boolean isDriving = loop.drivers.containsKey(own);
                    process.startOnCaller(own, () -> ranOn.complete(isDriving ? Thread.currentThread() : own));
                });
                await(ranOn, EventLoop.FOREVER);
                assertThat(ranOn).isCompletedWithValue(own);
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(caller, EventLoop.THREADS))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    @Tag("release")
    void aFiberThatWaitsOutsideTheLoopForTenSecondsIsLoggedWithItsStack() {
        CompletableFuture<ILoggingEvent> warning = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                warning.complete(event);
            }
        };
        appender.start();
        Logger logger = (Logger) LoggerFactory.getLogger(ThreadFiber.class);
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        try {
            start(true, warning::join);
            loop.settle();
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }

        assertThat(warning.join().getFormattedMessage()).startsWith("code on one has waited outside Akkord");
        assertThat(ThrowableProxyUtil.asString(warning.join().getThrowableProxy()))
                .contains("CompletableFuture.join");
    }
}

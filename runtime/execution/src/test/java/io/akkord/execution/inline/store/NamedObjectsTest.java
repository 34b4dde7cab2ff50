package io.akkord.execution.inline.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Coordination;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Limit;
import io.akkord.api.LockLostException;
import io.akkord.api.SharedQueue;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NamedObjectsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final EventLoop loop = EventLoop.inVirtualTime(START);
    private MemoryJournal journal;
    private LoopProcess coordinator = loop.process("coordinator");
    private Recipient<GatewayCommand> gateway;
    private final CoordinationClient client = clientOf(loop.process("client"));
    private final Coordination shared = client.coordination(
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()));

    private CoordinationClient clientOf(LoopProcess process) {
        return InlineCoordination.client(process, command -> gateway.tell(command));
    }

    @BeforeEach
    void startWithEmptyJournal() {
        journal = new MemoryJournal(EventCodec.NONE, MemoryJournal.DEFAULT_RETENTION);
        restart();
    }

    private void restart() {
        coordinator.kill();
        coordinator = loop.process("coordinator");
        gateway = coordinator.recipient(new InlineCatalogue(coordinator, journal, (graph, command) -> {})::handle);
    }

    @AfterEach
    void close() {
        client.close("the test has ended");
        loop.close();
    }

    @Test
    void aHolderIsToldThatTheArbiterHasLostItsGrant() {
        assertThatThrownBy(() -> shared.lock("l").run(Duration.ZERO, fence -> startWithEmptyJournal()))
                .isInstanceOf(LockLostException.class);
    }

    @Test
    void anActionThatEndsInterruptedHasHeldItsLock() {
        shared.lock("l").run(Duration.ZERO, fence -> Thread.currentThread().interrupt());

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anItemThatItsTakerCannotReadGoesToTheEndOfTheQueue() {
        shared.queue("q", String.class).put("text");
        SharedQueue<Long> numbers = shared.queue("q", Long.class);
        numbers.put(1L);

        assertThatThrownBy(() -> numbers.poll(Duration.ZERO)).hasMessageContaining("not a java.lang.Long");
        assertThat(numbers.poll(Duration.ZERO)).contains(1L);
        assertThat(shared.queue("q", String.class).poll(Duration.ZERO)).contains("text");
    }

    @Test
    void aClientWithoutTheRightStopsAskingUntilItsNextCall() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        gateway = command -> {
            requests.incrementAndGet();
            client.rejected("no right");
        };

        assertThatThrownBy(() -> shared.variable("v", String.class).set("x"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessage("no right");
        loop.settle();
        requests.set(0);
        loop.await(new CompletableFuture<>(), HOUR);
        assertThat(requests).hasValue(0);

        restart();
        shared.variable("v", String.class).set("y");
        assertThat(shared.variable("v", String.class).get()).contains("y");
    }

    @Test
    void valuesAndHeldLocksSurviveACrashOfTheCoordinator() {
        shared.queue("q", String.class).put("kept");
        shared.lock("l").run(HOUR, fence -> restart());
        assertThat(shared.queue("q", String.class).poll(Duration.ZERO)).contains("kept");
    }

    @Test
    void plainThreadsWaitForEachOtherWithoutMovingTheClock() throws Exception {
        AtomicInteger count = new AtomicInteger();
        Runnable work = () -> {
            assertThat(shared.event("go").await(HOUR)).isTrue();
            for (int i = 0; i < 50; i++) {
                shared.lock("l").run(HOUR, fence -> {
                    int before = count.get();
                    shared.queue("q", Integer.class).put(before);
                    count.set(before + 1);
                });
            }
        };
        CompletableFuture<?> all = CompletableFuture.allOf(IntStream.range(0, 4)
                .mapToObj(i -> CompletableFuture.runAsync(work, body -> new Thread(body).start()))
                .toArray(CompletableFuture<?>[]::new));
        shared.event("go").set();
        for (int i = 0; i < 200; i++) {
            assertThat(shared.queue("q", Integer.class).poll(Duration.ofSeconds(30)))
                    .contains(i);
        }
        all.get(30, TimeUnit.SECONDS);
        assertThat(shared.queue("q", Integer.class).poll(Duration.ofMillis(1))).isEmpty();
        assertThat(loop.wallMillis()).isEqualTo(START.toEpochMilli());
    }

    @Test
    void aTaskTimesOutByTheVirtualClock() throws Exception {
        CompletableFuture<Boolean> isSet = new CompletableFuture<>();
        loop.process("worker")
                .startOnThread(() -> isSet.complete(shared.event("never").await(HOUR)));
        loop.await(isSet, EventLoop.FOREVER);
        assertThat(isSet).isCompletedWithValue(false);
        assertThat(loop.wallMillis()).isEqualTo(START.plus(HOUR).toEpochMilli());
    }

    @Test
    void aRateLimitFollowsTheVirtualClock() throws Exception {
        coordinator.awaitAlarmsOnlyIf(() -> false);
        for (int i = 0; i < 3; i++) {
            acquire(client, new Limit("r", 1, HOUR), EventLoop.FOREVER)
                    .orElseThrow()
                    .end();
        }
        assertThat(Duration.ofMillis(loop.wallMillis() - START.toEpochMilli()).toMinutes())
                .isEqualTo(120);
    }

    @Test
    void aLeaseOutlastsAJumpOfTheClockButNotItsProcess() throws Exception {
        Limit one = new Limit("one", 1, Duration.ZERO);
        LoopProcess worker = loop.process("worker");
        assertThat(acquire(clientOf(worker), one, HOUR)).isPresent();
        assertThat(acquire(client, one, Duration.ofDays(365))).isEmpty();
        worker.kill();
        assertThat(acquire(clientOf(loop.process("worker")), one, EventLoop.FOREVER))
                .isPresent();
    }

    private Optional<Permit> acquire(CoordinationClient by, Limit limit, Duration wait) throws InterruptedException {
        CompletableFuture<Permit> granted = new CompletableFuture<>();
        AtomicReference<Permit> permit = new AtomicReference<>();
        permit.set(by.permit(List.of(limit), new Precedence(0, 0), () -> {
            if (!granted.isDone() && permit.get().isHeld() && permit.get().begin()) {
                granted.complete(permit.get());
            }
        }));
        if (!loop.await(granted, wait)) {
            permit.get().leave();
        }
        return Optional.ofNullable(granted.getNow(null));
    }
}

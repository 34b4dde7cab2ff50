package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Coordination;
import io.akkord.api.Fence;
import io.akkord.api.FencedLock;
import io.akkord.api.LockLostException;
import io.akkord.api.Session;
import io.akkord.api.SharedEvent;
import io.akkord.api.SharedQueue;
import io.akkord.api.SharedVariable;
import io.akkord.api.Task;
import io.akkord.api.WaitTimeoutException;
import io.akkord.core.coordination.CoordinationEvent;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.verify.JournalCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Locks, variables, queues and events as users see them. */
class CoordinationTest extends InEverySession {

    private static final AtomicInteger NAMES = new AtomicInteger();

    private final String name = "shared-" + NAMES.incrementAndGet();

    public static long addUnderLock(String name) {
        Coordination shared = Session.current().coordination();
        shared.variable(name + "-updates", int.class).update(0, count -> count + 1);
        return shared.lock(name).call(LONG, fence -> {
            SharedVariable<Integer> sum = shared.variable(name, Integer.class).under(fence);
            sum.set(sum.get().orElse(0) + 1);
            shared.queue(name, Long.class).put(fence.token());
            return fence.token();
        });
    }

    private static <T> CompletableFuture<T> beside(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, body -> new Thread(body).start());
    }

    @ParameterizedTest
    @MethodSource("all")
    void tasksLoseNoUpdateAndEachHolderHasALargerToken(Session session) {
        List<Long> tokens = session.compute(Stream.generate(
                        () -> Task.call(CoordinationTest::addUnderLock, name).impure())
                .limit(12)
                .toList());

        Coordination shared = session.coordination();
        SharedQueue<Long> queue = shared.queue(name, Long.class);
        assertThat(shared.variable(name, Integer.class).get()).contains(12);
        assertThat(shared.variable(name + "-updates", Integer.class).get()).contains(12);
        assertThat(queue.size()).isEqualTo(12);
        assertThat(tokens.stream().map(any -> queue.poll(Duration.ZERO).orElseThrow()))
                .doesNotHaveDuplicates()
                .isSorted()
                .containsAll(tokens);
        assertThat(queue.poll(SHORT)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("all")
    void aLockKeepsOthersOutAndItsFenceWritesNoMoreAfterIt(Session session) {
        FencedLock lock = session.coordination().lock(name);
        SharedVariable<String> variable = session.coordination().variable(name, String.class);

        Fence old = lock.call(Duration.ZERO, fence -> {
            assertThatThrownBy(beside(() -> lock.call(SHORT, Fence::token))::join)
                    .hasCauseInstanceOf(WaitTimeoutException.class);
            assertThatThrownBy(() -> lock.call(LONG, Fence::token)).hasMessageContaining("would wait for itself");
            return fence;
        });

        assertThatThrownBy(() -> lock.run(LONG, fence -> variable.under(old).set("late")))
                .isInstanceOf(LockLostException.class);
        assertThat(lock.<Optional<String>>call(Duration.ZERO, fence -> variable.get()))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("all")
    void aVariableIsComparedByEqualsAndKnowsWhatDoesNotFit(Session session) {
        SharedVariable<Object> variable = session.coordination().variable(name, Object.class);

        assertThat(variable.compareAndSet(null, new LinkedHashSet<>(List.of(2, 1))))
                .isTrue();
        assertThat(variable.compareAndSet(null, "other")).isFalse();
        assertThat(variable.compareAndSet(Set.of(1, 2), "text")).isTrue();
        assertThatThrownBy(session.coordination().variable(name, Long.class)::get)
                .hasMessageContaining("java.lang.String, not a java.lang.Long");
        assertThatThrownBy(() -> variable.set(new byte[20_000])).hasMessageContaining("the limit is 16384");
        variable.clear();
        assertThatThrownBy(() -> variable.await(SHORT)).isInstanceOf(WaitTimeoutException.class);
    }

    @ParameterizedTest
    @MethodSource("all")
    void manyWaitForOneEventAndThenPassMoreThanOneMessageHolds(Session session) {
        SharedEvent go = session.coordination().event(name);
        SharedQueue<byte[]> queue = session.coordination().queue(name, byte[].class);
        List<CompletableFuture<Integer>> all = IntStream.range(0, 30)
                .mapToObj(i -> beside(() -> {
                    assertThat(go.await(LONG)).isTrue();
                    queue.put(new byte[16_000 + i]);
                    return queue.poll(LONG).orElseThrow().length;
                }))
                .toList();

        assertThat(go.isSet()).isFalse();
        go.set();
        assertThat(all.stream().map(CompletableFuture::join)).doesNotHaveDuplicates();
        go.clear();
        assertThat(go.isSet()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("all")
    void aTakerThatWasInterruptedTakesNothingLater(Session session) {
        SharedQueue<String> queue = session.coordination().queue(name, String.class);

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> queue.poll(LONG)).hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
        queue.put("kept");
        assertThat(queue.size()).isOne();
    }

    @ParameterizedTest
    @MethodSource("all")
    void anItemStaysInItsQueueUntilAHandlerHasReturned(Session session) {
        SharedQueue<String> queue = session.coordination().queue(name, String.class);
        queue.put("first");
        queue.put("second");
        List<String> handled = new ArrayList<>();

        assertThatThrownBy(() -> queue.consume(LONG, item -> {
                    throw new IllegalStateException(item);
                }))
                .hasMessage("first");
        assertThat(queue.consume(LONG, handled::add)).isTrue();
        assertThat(queue.consume(LONG, handled::add)).isTrue();

        assertThat(handled).containsExactly("second", "first");
        assertThat(queue.consume(SHORT, handled::add)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("all")
    void handlersOfLargeItemsCanUseTheCoordinationAllAtOnce(Session session) {
        SharedQueue<byte[]> queue = session.coordination().queue(name, byte[].class);
        SharedVariable<Integer> arrived = session.coordination().variable(name, Integer.class);
        SharedEvent all = session.coordination().event(name);
        IntStream.range(0, 12).forEach(_ -> queue.put(new byte[16_000]));

        List<CompletableFuture<Boolean>> consumers = Stream.generate(() -> beside(() -> queue.consume(LONG, _ -> {
                    if (arrived.update(0, count -> count + 1) == 12) {
                        all.set();
                    }
                    assertThat(all.await(LONG)).isTrue();
                })))
                .limit(12)
                .toList();

        assertThat(consumers.stream().map(CompletableFuture::join)).containsOnly(true);
        assertThat(queue.size()).isZero();
    }

    @Test
    void theNextProgramFindsTheValuesAndNoLockOfTheLastInAJournalThatWasSaidAgain(@TempDir Path directory) {
        Session first = Akkord.local(directory);
        SharedVariable<Integer> busy = first.coordination().variable(name, Integer.class);
        first.coordination().queue(name, String.class).put("early");
        Stream.generate(() -> beside(() -> {
                    IntStream.rangeClosed(1, 20).forEach(busy::set);
                    return true;
                }))
                .limit(40)
                .toList()
                .forEach(CompletableFuture::join);
        AtomicLong token = new AtomicLong();
        assertThatThrownBy(() -> first.coordination().lock(name).run(LONG, fence -> {
                    token.set(fence.token());
                    first.close();
                }))
                .isInstanceOf(ClusterUnavailableException.class);
        assertThatThrownBy(busy::get).isInstanceOf(ClusterUnavailableException.class);

        try (Session next = Akkord.local(directory)) {
            assertThat(next.coordination().lock(name).call(Duration.ZERO, Fence::token))
                    .isGreaterThan(token.get());
            assertThat(next.coordination().queue(name, String.class).poll(Duration.ZERO))
                    .contains("early");
            assertThat(next.coordination().variable(name, Integer.class).get()).contains(20);
        }
        List<Object> events = new ArrayList<>();
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            assertThat(journal.forEach(
                            "coordination",
                            JournalCheck.schemaOf("coordination"),
                            stored -> events.add(stored.event())))
                    .isEmpty();
        }
        assertThat(events).hasAtLeastOneElementOfType(CoordinationEvent.CoordinationRestated.class);
    }
}

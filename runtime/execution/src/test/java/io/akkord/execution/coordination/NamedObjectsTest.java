package io.akkord.execution.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Coordination;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.LockLostException;
import io.akkord.api.SharedQueue;
import io.akkord.core.coordination.ArbiterClient;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamedObjectsTest {
    private final AtomicReference<ArbiterChannel> arbiter = new AtomicReference<>(new MemoryChannel());
    private final CoordinationClient client =
            new CoordinationClient("one", (request, from) -> arbiter.get().send(request, from));
    private final Coordination shared = client.coordination(
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()));

    @AfterEach
    void close() {
        client.close("the test has ended");
    }

    @Test
    void aHolderIsToldThatTheArbiterHasLostItsGrant() {
        assertThatThrownBy(() -> shared.lock("l").run(Duration.ZERO, fence -> arbiter.set(new MemoryChannel())))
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
        arbiter.set((request, from) -> {
            requests.incrementAndGet();
            from.rejected("no right");
            from.refused("no right");
        });

        assertThatThrownBy(() -> shared.variable("v", String.class).set("x"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessage("no right");
        client.after(Duration.ZERO, () -> requests.set(0)).get();
        // The client's only thread runs this after the next beat.
        client.after(Duration.ofMillis(ArbiterClient.BEAT_MILLIS), () -> {}).get();
        assertThat(requests).hasValue(0);

        arbiter.set(new MemoryChannel());
        shared.variable("v", String.class).set("y");
        assertThat(shared.variable("v", String.class).get()).contains("y");
    }
}

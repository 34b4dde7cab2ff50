package io.akkord.execution.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Coordination;
import io.akkord.api.LockLostException;
import io.akkord.api.SharedQueue;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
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

        assertThatThrownBy(() -> numbers.poll(Duration.ZERO)).hasMessageContaining("no java.lang.Long");
        assertThat(numbers.poll(Duration.ZERO)).contains(1L);
        assertThat(shared.queue("q", String.class).poll(Duration.ZERO)).contains("text");
    }
}

package io.akkord.execution.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.execution.checkpoint.StoreAwayException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StoreWaitsTest {
    @Test
    void anAccessIsRepeatedUntilTheWorkerHasClosed() {
        AtomicInteger tries = new AtomicInteger();
        StoreWaits waits = new StoreWaits(() -> tries.get() == 2);

        assertThatThrownBy(() -> waits.repeat("graph", () -> {
                    throw new StoreAwayException("no answer to try " + tries.incrementAndGet(), null);
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(tries).hasValue(2);
    }
}

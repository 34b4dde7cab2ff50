package io.akkord.execution.coordination;

import io.akkord.core.coordination.Arbiter;
import io.akkord.core.coordination.CoordinationState;
import io.akkord.core.coordination.Request;
import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** An arbiter in memory, for one client. Its lease never ends, however long a debugger holds it. */
public final class MemoryChannel implements ArbiterChannel {

    private final Arbiter arbiter = new Arbiter(new CoordinationState(), Duration.ofDays(365), System::nanoTime);
    private @Nullable Future<?> next;

    public MemoryChannel() {
        arbiter.start("", System.currentTimeMillis(), nanoTime());
    }

    @Override
    public void send(Request request, CoordinationClient from) {
        arbiter.received(request, nanoTime());
        decide(from);
    }

    private void decide(CoordinationClient client) {
        arbiter.decide(nanoTime()).replies().values().forEach(client::received);
        if (next != null) {
            next.cancel(false);
        }
        next = arbiter.nextDecision()
                .map(pause -> client.after(pause, () -> decide(client)))
                .orElse(null);
    }
}

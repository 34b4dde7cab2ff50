package io.akkord.execution.coordination;

import io.akkord.core.coordination.Arbiter;
import io.akkord.core.coordination.CoordinationState;
import io.akkord.core.coordination.Request;
import io.akkord.core.time.Timers;
import java.time.Duration;

/** An arbiter in memory, for one client. Its lease never ends, however long a debugger holds it. */
public final class MemoryChannel implements ArbiterChannel {

    private final Arbiter arbiter = new Arbiter(new CoordinationState(), Duration.ofDays(365), System::nanoTime);
    private Timers.Timer next = Timers.Timer.NONE;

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
        next.cancel();
        next = arbiter.nextDecision()
                .map(pause -> client.after(pause, () -> decide(client)))
                .orElse(Timers.Timer.NONE);
    }
}

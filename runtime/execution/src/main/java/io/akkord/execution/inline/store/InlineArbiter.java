package io.akkord.execution.inline.store;

import io.akkord.core.coordination.Arbiter;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import io.akkord.execution.loop.LoopProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Hosts the {@link Arbiter} of an inline coordinator. Rates follow the wall clock, and leases follow the monotonic clock. */
final class InlineArbiter {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration TICK = Duration.ofSeconds(1);

    private final LoopProcess process;
    private final MemoryJournal journal;
    private final Arbiter arbiter;
    private final Map<String, Recipient<ClientReply>> addresses = new HashMap<>();
    private Timers.Timer alarm = Timers.Timer.NONE;

    InlineArbiter(LoopProcess process, MemoryJournal journal) {
        this.process = process;
        this.journal = journal;
        long startMillis = process.wallMillis();
        this.arbiter = new Arbiter(
                journal.replayCoordination(),
                LEASE,
                () -> TimeUnit.MILLISECONDS.toNanos(process.wallMillis() - startMillis));
        arbiter.start(process.name(), startMillis, process.nanos());
        process.after(TICK, this::tick);
    }

    void receive(GatewayCommand.Coordinate command) {
        addresses.put(command.request().owner(), command.replyTo());
        arbiter.received(command.request(), process.nanos());
        decide();
    }

    private void tick() {
        process.after(TICK, this::tick);
        arbiter.expire(owner -> false, process.nanos());
        addresses.keySet().retainAll(arbiter.owners());
        decide();
    }

    private void decide() {
        Arbiter.Ruling ruling = arbiter.decide(process.nanos());
        journal.appendCoordination(ruling);
        ruling.replies()
                .forEach((owner, reply) ->
                        Objects.requireNonNull(addresses.get(owner)).tell(new ClientReply.Coordinated(reply)));
        alarm.cancel();
        alarm = arbiter.nextDecision()
                .map(pause -> process.at(process.wallMillis() + pause.toMillis(), this::decide))
                .orElse(Timers.Timer.NONE);
    }
}

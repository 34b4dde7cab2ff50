package io.akkord.execution.inline.store;

import io.akkord.core.coordination.Request;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import io.akkord.execution.coordination.ArbiterChannel;
import io.akkord.execution.coordination.ClientScheduler;
import io.akkord.execution.coordination.CoordinationClient;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a {@link CoordinationClient} on a process of an inline cluster. Any thread may use that client. */
public final class InlineCoordination implements ArbiterChannel, ClientScheduler {
    /** How often a thread that waits in real time lets a virtual loop repeat requests and expire leases. */
    private static final long SETTLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LoopProcess process;
    private final EventLoop loop;
    private final Recipient<GatewayCommand> gateway;
    private CompletableFuture<Boolean> idle = CompletableFuture.completedFuture(true);

    private InlineCoordination(LoopProcess process, Recipient<GatewayCommand> gateway) {
        this.process = process;
        this.loop = process.loop();
        this.gateway = gateway;
    }

    /** Creates a client with a lease of its own, which expires after the process has died. */
    public static CoordinationClient client(LoopProcess process, Recipient<GatewayCommand> gateway) {
        InlineCoordination host = new InlineCoordination(process, gateway);
        return new CoordinationClient(process.name() + "-" + process.loop().uniqueNumber(), host, host);
    }

    @Override
    public void send(Request request, CoordinationClient from) {
        gateway.tell(new GatewayCommand.Coordinate(
                request, process.recipient(reply -> from.received(((ClientReply.Coordinated) reply).reply()))));
    }

    @Override
    public long nanoTime() {
        return process.nanos();
    }

    @Override
    public void locked(Runnable action) {
        loop.locked(action);
    }

    @Override
    public void execute(Runnable action) {
        process.execute(action);
    }

    @Override
    public Timers.Timer after(Duration delay, Runnable action) {
        return process.after(delay, action);
    }

    @Override
    public void awaitArbiter(CompletableFuture<?> done) throws InterruptedException {
        loop.await(done, EventLoop.FOREVER);
    }

    /** The loop cannot know what the other threads of a test will do, so a thread that is not a fiber waits for them in real time. */
    @Override
    public void awaitOthers(CompletableFuture<?> done, long nanos) throws InterruptedException {
        if (!loop.isVirtual() || loop.currentFiber().isPresent()) {
            loop.await(done, Duration.ofNanos(nanos));
            return;
        }
        long since = System.nanoTime();
        loop.await(CompletableFuture.anyOf(done, get(this::whenIdle)), EventLoop.FOREVER);
        for (long left = nanos;
                left > 0 && !done.isDone() && process.isAlive();
                left = nanos - (System.nanoTime() - since)) {
            loop.settle();
            ClientScheduler.super.awaitOthers(done, Math.min(left, SETTLE_NANOS));
        }
    }

    private CompletableFuture<Boolean> whenIdle() {
        if (idle.isDone()) {
            idle = new CompletableFuture<>();
            process.whenIdle(() -> idle.complete(true));
        }
        return idle;
    }
}

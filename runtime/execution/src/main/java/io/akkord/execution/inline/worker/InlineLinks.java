package io.akkord.execution.inline.worker;

import io.akkord.core.lease.LeaseClient;
import io.akkord.core.lease.LeaseHolder;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.worker.link.WorkerNetwork;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.worker.Links;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Drives the links and the lease of an inline worker with the events and timers of its process. */
final class InlineLinks implements WorkerNetwork, LeaseHolder {
    private static final Duration HEARTBEAT = Duration.ofMillis(500);
    private static final Duration ORPHAN_AFTER = Duration.ofSeconds(6);

    final Links links;
    private final InlineWorker worker;
    private final LoopProcess process;
    private final InlineNetwork network;
    private final Recipient<WorkerCommand> self;
    private final LeaseClient lease;
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(ORPHAN_AFTER.toNanos());
    private final AtomicBoolean isFlushDue = new AtomicBoolean();

    InlineLinks(InlineWorker worker, InlineNetwork network, WorkerInfo info) {
        this.worker = worker;
        this.process = worker.process;
        this.network = network;
        this.self = process.recipient(this::receive);
        this.links = new Links(worker, info.incarnation(), this, Links.ABANDONED);
        this.lease = new LeaseClient(
                new LeaseClient.Settings(info, HEARTBEAT, ORPHAN_AFTER), this, process, new LeasePort());
        worker.leases().askBy(registration -> process.execute(() -> lease.confirm(registration)));
    }

    private final class LeasePort implements LeaseClient.Port {
        @Override
        public Recipient<LeaseReply> self() {
            return process.recipient(lease::receive);
        }

        @Override
        public long leaseNanos() {
            return process.nanos();
        }
    }

    void join(InlineDirectory directory) {
        process.execute(() -> {
            lease.addCoordinator(InlineDirectory.ADDRESS, directory.uid, directory.address);
            lease.beat();
        });
    }

    private void receive(WorkerCommand frame) {
        links.take(frame);
        if (links.wakes()) {
            scheduleTick();
        }
        flushSoon();
    }

    void scheduleTick() {
        process.after(Links.TICK, () -> {
            if (links.tick(worker.core().running() == 0)) {
                scheduleTick();
            }
            flush();
        });
    }

    void flushSoon() {
        if (isFlushDue.compareAndSet(false, true)) {
            process.execute(this::flush);
        }
    }

    private void flush() {
        isFlushDue.set(false);
        links.flush(true);
        worker.slots.startSoon();
    }

    @Override
    public void registrationEnded(long registration) {
        worker.leases().ended(registration);
        links.registrationEnded(registration);
        flushSoon();
    }

    @Override
    public void leaseConfirmed(long registration, long sentNanos, long leaseNanos) {
        if (worker.leases().confirmed(registration, sentNanos, leaseNanos)) {
            flushSoon();
        }
    }

    @Override
    public AdaptiveTimeout coordinatorTimeout() {
        return timeout;
    }

    @Override
    public Recipient<WorkerCommand> self() {
        return self;
    }

    @Override
    public LinkCodecs codecs() {
        return network.codecs();
    }

    @Override
    public boolean isLocal(Recipient<?> recipient) {
        return !network.encodes();
    }

    @Override
    public Recipient<WorkerCommand> resolve(WorkerAddress peer) {
        return network.addressOf(peer.workerId());
    }

    @Override
    public boolean isMember(Recipient<WorkerCommand> peer) {
        return network.isMember(peer);
    }
}

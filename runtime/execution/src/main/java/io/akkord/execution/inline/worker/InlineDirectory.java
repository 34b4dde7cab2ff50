package io.akkord.execution.inline.worker;

import io.akkord.core.lease.WorkerRegistry;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.loop.LoopProcess;
import java.time.Duration;

/** The worker directory of an inline coordinator. It replaces the network's earlier one, and the workers register with it at once. */
public final class InlineDirectory {
    static final String ADDRESS = "coordinator";

    private static final Duration LEASE = Duration.ofSeconds(3);

    final long uid;
    final Recipient<DirectoryCommand> address;
    private final ClusterLoad loads = new ClusterLoad();
    private volatile Roster roster = Roster.EMPTY;

    /** {@code onChange} runs in an event of the coordinator whenever the roster has changed. */
    public InlineDirectory(LoopProcess coordinator, InlineNetwork network, Runnable onChange) {
        this.uid = network.nextNumber();
        WorkerRegistry.Settings settings = new WorkerRegistry.Settings(ADDRESS, uid, LEASE, uid << Integer.SIZE);
        WorkerRegistry registry = new WorkerRegistry(settings, coordinator, loads, new WorkerRegistry.Port() {
            @Override
            public void publish(Roster changed) {
                roster = changed;
                onChange.run();
            }

            // A worker is lost only when a test has crashed it, which deserves no warning.
            @Override
            public void warn(String message) {}

            // The process of a live worker is never frozen, so only a dead one is silent.
            @Override
            public boolean isRefusedBy(WorkerInfo worker) {
                return !network.isAlive(worker.workerId());
            }
        });
        this.address = coordinator.recipient(registry::receive);
        coordinator.loop().locked(() -> network.replaceDirectory(this));
    }

    public Roster roster() {
        return roster;
    }

    public ClusterLoad loads() {
        return loads;
    }
}

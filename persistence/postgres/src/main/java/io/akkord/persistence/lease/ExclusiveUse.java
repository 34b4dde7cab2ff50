package io.akkord.persistence.lease;

import io.akkord.core.membership.GossipView;
import io.akkord.core.membership.LeaseRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The absent peers of a local session without a cluster, or of a tool. */
public final class ExclusiveUse implements Peers {

    private final CompletableFuture<Void> granted;
    private final String advice;

    /** @param advice what to do if others use the journal */
    public ExclusiveUse(CompletableFuture<Void> granted, String advice) {
        this.granted = granted;
        this.advice = advice;
    }

    /** The random part tells apart processes with the same id, as in containers. */
    public static LeaseRow.Holder holder(String name, Duration lease) {
        String id = name + " in process " + ProcessHandle.current().pid() + " ("
                + UUID.randomUUID().toString().substring(0, 8) + ")";
        return new LeaseRow.Holder(id, "", ProcessIdentity.OWN, lease);
    }

    @Override
    public GossipView gossip() {
        return GossipView.alone(granted.isDone());
    }

    @Override
    public void join(List<LeaseRow> seeds) {
        granted.complete(null);
    }

    @Override
    public Optional<String> obstacle(List<LeaseRow> holders) {
        return Optional.of(advice);
    }
}

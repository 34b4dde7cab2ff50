package io.akkord.persistence.lease;

import io.akkord.core.membership.GossipView;
import io.akkord.core.membership.LeaseRow;
import java.util.List;
import java.util.Optional;

/** The other coordinators, as the thread of a lease sees them. The defaults suit a holder that uses the journal exclusively. */
public interface Peers {

    GossipView gossip();

    /** Starts gossip through these members, or alone if there are none. */
    void join(List<LeaseRow> seeds);

    /** Whether the application joins the cluster itself, so that the lease is taken only afterwards. */
    default boolean isJoinedByApplication() {
        return false;
    }

    /** Whether all of them answer. It may block for a quarter of a lease. */
    default boolean reaches(List<LeaseRow> holders) {
        return holders.isEmpty();
    }

    /** Explains why waiting for these live holders cannot help, if it cannot. */
    Optional<String> obstacle(List<LeaseRow> holders);

    default void afterRenewal() {}

    default void down(String member) {}

    /** Tells a coordinator that its row was deleted, because it may have no other way to find out. */
    default void dismiss(LeaseRow expired) {}

    /** Whether the journal has failed to connect since the last call. An old connection must not keep the lease then. */
    default boolean hasConnectFailed() {
        return false;
    }
}

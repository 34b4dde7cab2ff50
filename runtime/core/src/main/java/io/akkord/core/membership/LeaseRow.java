package io.akkord.core.membership;

import java.time.Duration;
import java.util.List;

/**
 * The row that one coordinator renews in the database.
 *
 * @param renewal increases with each renewal
 * @param cluster the id of the cluster's founder, or empty while the coordinator waits to be admitted
 * @param isMember whether it has completed its join by gossip
 * @param unreachable the ids of the other members whose heartbeats it misses
 */
public record LeaseRow(Holder holder, long renewal, String cluster, boolean isMember, List<String> unreachable) {

    /**
     * One incarnation of a coordinator, or a tool that changes the journal.
     *
     * @param address where others join it, or empty if it uses the journal exclusively
     * @param process lets a successor on the same machine see that it has ended
     */
    public record Holder(String id, String address, String process, Duration lease) {}

    public String id() {
        return holder.id();
    }

    public boolean isAdmitted() {
        return !cluster.isEmpty();
    }

    /** Whether it belongs to an admitted coordinator that has an address, and not to a tool. */
    public boolean isAdmittedCoordinator() {
        return isAdmitted() && !holder.address().isEmpty();
    }

    /** Whether other nodes can join through this coordinator. */
    public boolean isSeed() {
        return isAdmittedCoordinator() && isMember;
    }
}

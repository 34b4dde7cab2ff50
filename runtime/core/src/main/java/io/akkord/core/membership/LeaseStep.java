package io.akkord.core.membership;

import java.util.List;

/** What a coordinator does after a renewal. Each write is conditional, and the next renewal shows its outcome. */
public sealed interface LeaseStep {

    /** Deletes another's row, unless it has been renewed since or is still valid by the database's clock. */
    record Expire(LeaseRow row) implements LeaseStep {}

    /** Admits this coordinator to a new cluster, unless any row is admitted. */
    record Found() implements LeaseStep {}

    /** Admits this coordinator to a cluster, if that is still the current one and all these coordinators answer. */
    record Enter(String cluster, List<LeaseRow> mustReach) implements LeaseStep {}

    /** Starts gossip through these members, or alone if there are none. */
    record Join(List<LeaseRow> seeds) implements LeaseStep {}

    /**
     * Reports who keeps this coordinator waiting.
     *
     * @param areAlive whether one of them has just renewed its row
     */
    record Wait(List<LeaseRow> holders, boolean areAlive) implements LeaseStep {}

    /** Removes a coordinator that has no lease from the gossip. */
    record Down(String member) implements LeaseStep {}

    /** Deletes the own row and ends this incarnation, which has already stopped answering. */
    record Resign(String reason) implements LeaseStep {}
}

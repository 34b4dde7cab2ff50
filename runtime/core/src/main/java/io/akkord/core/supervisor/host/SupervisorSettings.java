package io.akkord.core.supervisor.host;

import io.akkord.core.access.Users;
import io.akkord.core.allocation.Pools;
import io.akkord.core.space.CompactionRule;
import io.akkord.core.supervisor.SchedulerSettings;
import java.time.Duration;

/**
 * What the supervisors of one node have in common.
 *
 * @param node the name under which the node appears in events
 * @param transferHost with the port, where clients fetch stored results
 * @param clientLease how long an open graph outlives its client
 */
public record SupervisorSettings(
        String node,
        String transferHost,
        int transferPort,
        SchedulerSettings scheduling,
        CompactionRule compaction,
        Duration clientLease,
        IdleSupervisorRetention retention,
        Users users,
        Pools pools) {
    /** Returns the defaults of a node that has no transfer server. */
    public static SupervisorSettings usual(String node, SchedulerSettings scheduling) {
        return new SupervisorSettings(
                node,
                node,
                0,
                scheduling,
                new CompactionRule(100_000),
                Duration.ofMinutes(5),
                new IdleSupervisorRetention(Duration.ofMinutes(1)),
                Users.NOBODY,
                Pools.NONE);
    }
}

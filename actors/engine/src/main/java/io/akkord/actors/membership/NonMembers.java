package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds workers that ask for a lease although they are not members of this coordinator's cluster.
 *
 * <p>If the coordinator that admitted a worker is lost before it has told the others, they ignore the worker's gossip for ever. The
 * worker still considers itself a member and can run tasks, but Cluster Sharding does not serve it, so its tasks cannot reach other
 * graphs. When its heartbeats are no longer answered, it starts a new actor system and joins again.
 *
 * <p>Not safe for use by several threads.
 */
final class NonMembers {
    /** The time that gossip is given to bring the news of a new member. */
    static final Duration GRACE = Duration.ofSeconds(10);

    /** Longer than any interval between two heartbeats. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(NonMembers.class);

    private record Heard(long firstNanos, long lastNanos) {
        boolean isOverdue() {
            return lastNanos - firstNanos > GRACE.toNanos();
        }
    }

    private final Predicate<Address> isMember;

    /** The keys are lease keepers, because the next actor system of a worker may have the same address. */
    private final Map<ActorRef<?>, Heard> heard = new HashMap<>();

    NonMembers(Predicate<Address> isMember) {
        this.isMember = isMember;
    }

    /** Notes a message from a lease keeper, and returns whether it must stay unanswered. */
    boolean ignores(ActorRef<?> keeper, long nowNanos) {
        Address node = keeper.path().address();
        if (isMember.test(node)) {
            heard.remove(keeper);
            return false;
        }
        heard.values().removeIf(each -> nowNanos - each.lastNanos() > FORGET_AFTER.toNanos());
        Heard before = heard.getOrDefault(keeper, new Heard(nowNanos, nowNanos));
        Heard now = new Heard(before.firstNanos(), nowNanos);
        heard.put(keeper, now);
        if (now.isOverdue() && !before.isOverdue()) {
            LOG.warn(
                    "worker {} is not a member of this cluster; it gets no lease until it joins again",
                    Addresses.of(node));
        }
        return now.isOverdue();
    }
}

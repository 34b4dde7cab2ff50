package io.akkord.cluster.node;

import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import io.akkord.cluster.settings.Role;
import io.akkord.core.liveness.CoordinatorVote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import scala.Option;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The {@link CoordinatorVote} in the terms of Akka's split brain resolver, which looks after the views of its node and asks for
 * the members to put out. Akka's own strategies put out both ends of a broken link. For the resolver's thread.
 */
final class CoordinatorStrategy extends DowningStrategy {

    private static final Decision BY_VOTE = DowningStrategy.DownUnreachable$.MODULE$;
    private static final Decision QUARANTINED = DowningStrategy.DownSelfQuarantinedByRemote$.MODULE$;

    private final UniqueAddress self;
    private final int configured;
    private final BooleanSupplier leasesDecide;

    /**
     * @param configured coordinators that there should be; 0 if nobody said
     * @param leasesDecide whether coordinators are removed by their leases instead of the vote
     */
    CoordinatorStrategy(String dataCentre, UniqueAddress self, int configured, BooleanSupplier leasesDecide) {
        super(dataCentre, self);
        this.self = self;
        this.configured = configured;
        this.leasesDecide = leasesDecide;
    }

    @Override
    public Option<String> role() {
        return Option.apply(Role.COORDINATOR.word());
    }

    @Override
    public Decision decide() {
        return BY_VOTE;
    }

    /**
     * A word that this node is cut off puts nobody out: a worker can say it too, and {@link MembershipWatch} hears it of a
     * coordinator.
     */
    @Override
    public Set<UniqueAddress> nodesToDown(Decision decision) {
        if (decision.equals(QUARANTINED)) {
            return scala(List.of());
        }
        return decision.equals(BY_VOTE) ? scala(out()) : super.nodesToDown(decision);
    }

    private Collection<UniqueAddress> out() {
        List<UniqueAddress> voters = addresses(membersWithRole());
        List<UniqueAddress> staying =
                leasesDecide.getAsBoolean() ? voters : CoordinatorVote.staying(voters, this::misses, configured);
        Collection<UniqueAddress> out = new HashSet<>(voters);
        out.removeAll(staying);
        List<UniqueAddress> others = new ArrayList<>(addresses(members()));
        others.addAll(addresses(joining()));
        others.removeAll(voters);
        if (staying.isEmpty()) {
            out.addAll(others);
        } else if (staying.contains(self)) {
            others.stream().filter(other -> unreachable().contains(other)).forEach(out::add);
        }
        return out;
    }

    private boolean misses(UniqueAddress one, UniqueAddress other) {
        return !reachability().isReachable(one, other);
    }

    private static List<UniqueAddress> addresses(Set<Member> members) {
        return CollectionConverters.asJava(members).stream()
                .map(Member::uniqueAddress)
                .toList();
    }

    private static Set<UniqueAddress> scala(Collection<UniqueAddress> addresses) {
        return CollectionConverters.asScala(addresses).toSet();
    }
}

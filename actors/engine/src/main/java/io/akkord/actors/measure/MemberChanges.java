package io.akkord.actors.measure;

import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import io.akkord.actors.measure.Measurement.Change;
import io.akkord.actors.membership.Addresses;
import io.akkord.core.liveness.WorkerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts into words what a coordinator learns of members and leases. One thread at a time. */
final class MemberChanges {

    private static final Map<Class<?>, String> WORDS = Map.of(
            ClusterEvent.MemberUp.class, "is a member",
            ClusterEvent.MemberLeft.class, "leaves",
            ClusterEvent.MemberDowned.class, "was marked as down",
            ClusterEvent.MemberRemoved.class, "is no longer a member",
            ClusterEvent.UnreachableMember.class, "is unreachable",
            ClusterEvent.ReachableMember.class, "is reachable again");

    private final String node;
    private final List<Change> changes = new ArrayList<>();
    private Set<String> leased = Set.of();

    MemberChanges(String node) {
        this.node = node;
    }

    void see(ClusterEvent.ClusterDomainEvent event) {
        if (event instanceof ClusterEvent.MemberEvent change) {
            see(change.member(), event);
        } else if (event instanceof ClusterEvent.ReachabilityEvent change) {
            see(change.member(), event);
        }
    }

    private void see(Member member, ClusterEvent.ClusterDomainEvent event) {
        String words = WORDS.get(event.getClass());
        if (words != null) {
            add(Addresses.of(member.address()), words);
        }
    }

    /** All since the last call. */
    List<Change> take(List<WorkerInfo> registered) {
        Set<String> now = registered.stream().map(WorkerInfo::node).collect(Collectors.toSet());
        now.stream().filter(each -> !leased.contains(each)).forEach(each -> add(each, "has a lease"));
        leased.stream().filter(each -> !now.contains(each)).forEach(each -> add(each, "no longer has a lease"));
        leased = now;
        List<Change> taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    private void add(String member, String what) {
        changes.add(new Change(node, System.currentTimeMillis(), member, what));
    }
}

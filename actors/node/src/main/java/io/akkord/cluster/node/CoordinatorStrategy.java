package io.akkord.cluster.node;

import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import io.akkord.cluster.settings.Role;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import scala.Option;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The strategy of Akka's split brain resolver among coordinators. It removes only unreachable members that are no coordinators,
 * because leases decide about those. Akka's own strategies remove both ends of a broken link. For the resolver's thread.
 */
final class CoordinatorStrategy extends DowningStrategy {

    private static final Decision UNREACHABLE = DowningStrategy.DownUnreachable$.MODULE$;
    private static final Decision QUARANTINED = DowningStrategy.DownSelfQuarantinedByRemote$.MODULE$;

    private final UniqueAddress self;

    CoordinatorStrategy(String dataCentre, UniqueAddress self) {
        super(dataCentre, self);
        this.self = self;
    }

    @Override
    public Option<String> role() {
        return Option.apply(Role.COORDINATOR.word());
    }

    @Override
    public Decision decide() {
        return UNREACHABLE;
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
        return decision.equals(UNREACHABLE) ? scala(out()) : super.nodesToDown(decision);
    }

    private Collection<UniqueAddress> out() {
        List<UniqueAddress> coordinators = addresses(membersWithRole());
        return Stream.concat(addresses(members()).stream(), addresses(joining()).stream())
                .filter(member -> !coordinators.contains(member))
                .filter(other -> coordinators.isEmpty()
                        || (coordinators.contains(self) && unreachable().contains(other)))
                .toList();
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

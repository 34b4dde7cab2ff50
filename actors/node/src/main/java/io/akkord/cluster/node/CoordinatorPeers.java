package io.akkord.cluster.node;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import io.akkord.actors.membership.Members;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.discovery.DatabaseDiscovery;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.core.membership.CoordinatorLease;
import io.akkord.core.membership.GossipView;
import io.akkord.core.membership.LeaseRow;
import io.akkord.execution.handshake.NodeAddresses;
import io.akkord.persistence.lease.ExclusiveUse;
import io.akkord.persistence.lease.JournalLease;
import io.akkord.persistence.lease.Peers;
import io.akkord.persistence.lease.ProcessIdentity;
import io.akkord.persistence.postgres.PostgresDatabase;
import io.akkord.persistence.store.LeaseFence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the lease of a coordinator with a shared journal to Akka's gossip. It is used by the thread of the lease. */
final class CoordinatorPeers implements Peers {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorPeers.class);
    private static final Duration PREDECESSOR_STOPS = Duration.ofSeconds(5);
    private static final int RENEWALS_BETWEEN_DISMISSALS = 10;
    private static final String NOT_SHARED =
            "To share it, set akkord.discovery.method = database on all nodes, or list the"
                    + " coordinators in akkord.join. For a separate cluster, use another akkord.journal.postgresql.schema";

    private final ActorSystem<?> system;
    private final NodePlan plan;
    private final Cluster cluster;
    private final CompletableFuture<Void> up;
    private final @Nullable Joining joining;
    private final List<LeaseRow> predecessors = new ArrayList<>();
    private long renewals;
    private long connectFailures;

    private CoordinatorPeers(
            ActorSystem<?> system, NodePlan plan, CompletableFuture<Void> up, @Nullable Joining joining) {
        this.system = system;
        this.plan = plan;
        this.cluster = ActorSystems.cluster(system);
        this.up = up;
        this.joining = joining;
    }

    /**
     * Starts the lease of a node, which founds or joins the cluster and fences the node's actors.
     *
     * @param joining null if the application joins the cluster itself
     */
    static JournalLease startLease(
            ActorSystem<?> system, NodePlan plan, CompletableFuture<Void> up, @Nullable Joining joining) {
        LeaseRow.Holder self = plan.isAlone()
                ? ExclusiveUse.holder("local session", leaseTime(plan))
                : new LeaseRow.Holder(
                        id(ActorSystems.cluster(system).selfUniqueAddress()),
                        ActorSystems.address(system).toString(),
                        ProcessIdentity.OWN,
                        leaseTime(plan));
        JournalLease lease = JournalLease.start(
                plan.database().orElseThrow(),
                new JournalLease.Settings(self, stableAfter(plan), PREDECESSOR_STOPS),
                plan.isAlone() ? new ExclusiveUse(up, NOT_SHARED) : new CoordinatorPeers(system, plan, up, joining));
        LeaseFence.of(system).openWhile(lease::isValid);
        if (!plan.isAlone()) {
            system.systemActorOf(
                    Behaviors.receive(String.class)
                            .onMessageEquals(self.id(), () -> {
                                // The sender may use a copy of the database.
                                if (!lease.isValid()) {
                                    lease.resign(CoordinatorLease.EXPIRED);
                                }
                                return Behaviors.same();
                            })
                            .build(),
                    actorName(self.id()),
                    Props.empty());
            // The actor system may take long to end, and meanwhile the others must not yield to it in a vote.
            ActorSystems.cluster(system)
                    .registerOnMemberRemoved((Runnable) () -> lease.resign("it has been removed from the cluster"));
        }
        return lease;
    }

    /** A coordinator may pause for as long as gossip would tolerate it. */
    private static Duration leaseTime(NodePlan plan) {
        return plan.config()
                .getDuration("akka.cluster.failure-detector.acceptable-heartbeat-pause")
                .plus(stableAfter(plan));
    }

    private static Duration stableAfter(NodePlan plan) {
        return plan.config().getDuration("akka.cluster.split-brain-resolver.stable-after");
    }

    private static String id(UniqueAddress member) {
        return ActorSystems.address(member.address()) + "#"
                + Long.toUnsignedString(member.longUid(), Character.MAX_RADIX);
    }

    private static String actorName(String id) {
        return "akkord-coordinator-" + id.substring(id.indexOf('#') + 1);
    }

    private ActorSelection actorOf(LeaseRow row) {
        return system.classicSystem()
                .actorSelection(ActorSystems.address(system, address(row)) + "/system/" + actorName(row.id()));
    }

    private static HostPort address(LeaseRow row) {
        return HostPort.parse(row.holder().address());
    }

    @Override
    public GossipView gossip() {
        List<UniqueAddress> others = others();
        return new GossipView(
                up.isDone(),
                others.stream().map(CoordinatorPeers::id).toList(),
                others.stream()
                        .filter(other -> !cluster.failureDetector().isAvailable(other.address()))
                        .map(CoordinatorPeers::id)
                        .toList());
    }

    private List<UniqueAddress> others() {
        return Members.all(system).stream()
                .filter(member -> member.hasRole(Role.COORDINATOR.word())
                        && !member.status().equals(MemberStatus.down()))
                .map(Member::uniqueAddress)
                .filter(member -> !member.equals(cluster.selfUniqueAddress()))
                .toList();
    }

    @Override
    public void join(List<LeaseRow> seeds) {
        if (seeds.isEmpty()) {
            LOG.info("no other coordinator is running, so this coordinator starts the cluster");
            cluster.join(cluster.selfAddress());
        } else {
            ActorSystems.join(
                    system, seeds.stream().map(CoordinatorPeers::address).toList());
        }
    }

    @Override
    public boolean isJoinedByApplication() {
        return joining == null;
    }

    @Override
    public boolean reaches(List<LeaseRow> holders) {
        if (!plan.joinsOthers() && (joining == null || !joining.wasMember())) {
            return holders.isEmpty();
        }
        return Delays.completeOnTimeout(
                        CompletableFuture.allOf(holders.stream()
                                        .map(row -> Stages.detach(actorOf(row)
                                                .resolveOne(leaseTime(plan).dividedBy(8))))
                                        .toArray(CompletableFuture<?>[]::new))
                                .handle((answers, silence) -> silence == null),
                        false,
                        leaseTime(plan).toMillis() / 4,
                        TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public Optional<String> obstacle(List<LeaseRow> holders) {
        if (!plan.discoversInDatabase() || isJoinedByApplication()) {
            return plan.joinsOthers() || isJoinedByApplication() ? Optional.empty() : Optional.of(NOT_SHARED);
        }
        if (holders.stream().allMatch(row -> row.holder().address().isEmpty())) {
            return Optional.of("That program uses the journal exclusively, so stop it before you start replicas");
        }
        return holders.stream().allMatch(this::isBehindLoopback)
                ? Optional.of(
                        "Replicas in different containers or on different machines cannot reach each other on loopback. Run"
                                + " \"akkord certs --out certs --host '*." + NodeAddresses.DOMAIN
                                + "'\", and give every replica"
                                + " akkord.tls.enabled = on and akkord.tls.directory = certs")
                : Optional.empty();
    }

    private boolean isBehindLoopback(LeaseRow row) {
        return row.isSeed()
                && ProcessIdentity.isForeign(row.holder().process())
                && List.of(plan.host(), address(row).host()).contains(DatabaseDiscovery.LOOPBACK)
                && !reaches(List.of(row));
    }

    @Override
    public void down(String member) {
        Members.all(system).stream()
                .filter(other -> id(other.uniqueAddress()).equals(member)
                        && !other.status().equals(MemberStatus.exiting()))
                .forEach(other -> {
                    LOG.info("the coordinator {} has no lease, so it is removed from the cluster", member);
                    cluster.down(other.address());
                });
    }

    @Override
    public void dismiss(LeaseRow expired) {
        if (!expired.holder().address().isEmpty()) {
            actorOf(expired).tell(expired.id(), ActorRef.noSender());
            if (!up.isDone()) {
                predecessors.add(expired);
            }
        }
    }

    /** A former cluster that has missed its dismissal keeps its workers for as long as it cannot reach the database. */
    @Override
    public void afterRenewal() {
        if (Members.all(system).stream().anyMatch(member -> member.hasRole(Role.WORKER.word()))) {
            predecessors.clear();
        } else if (++renewals % RENEWALS_BETWEEN_DISMISSALS == 0 && up.isDone()) {
            predecessors.forEach(this::dismiss);
        }
    }

    @Override
    public boolean hasConnectFailed() {
        long before = connectFailures;
        connectFailures = up.isDone() ? PostgresDatabase.of(system).pool().connectFailures() : 0;
        return connectFailures != before;
    }
}

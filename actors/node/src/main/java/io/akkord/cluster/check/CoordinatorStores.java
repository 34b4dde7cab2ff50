package io.akkord.cluster.check;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import io.akkord.actors.membership.Members;
import io.akkord.actors.node.NodeSettings;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.tls.UserCertificates;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.execution.transfer.RowClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the other coordinators of one actor system say about their checkpoint stores. Their answers hold until the coordinators
 * change. Safe for use by several threads, which may wait for the network.
 */
final class CoordinatorStores implements RowClient.Servers, StoreDatabase.Peers {

    /** A coordinator that has not answered is asked again after this time. */
    private static final long INCOMPLETE_NANOS = 10_000_000_000L;

    private final NodePlan plan;
    private final Map<HostPort, InetSocketAddress> transferPorts = new ConcurrentHashMap<>();
    private volatile ActorSystem<?> system;
    private List<Member> asked = List.of();
    private List<ProbeResult> answers = List.of();
    private long askedNanos;

    CoordinatorStores(NodePlan plan, ActorSystem<?> system) {
        this.plan = plan;
        this.system = system;
    }

    void follow(ActorSystem<?> next) {
        system = next;
    }

    private List<Member> others() {
        ActorSystem<?> present = system;
        return Members.all(present).stream()
                .filter(member -> member.hasRole(NodeSettings.COORDINATOR)
                        && !member.address().equals(present.address()))
                .toList();
    }

    /** Returns whether the answers are those of the present coordinators. */
    private boolean refresh() {
        List<Member> others = others();
        if (!others.equals(asked)
                || (answers.size() < asked.size() && System.nanoTime() - askedNanos > INCOMPLETE_NANOS)) {
            List<ProbeResult> fresh = CoordinatorProbe.ofNode(plan, CoordinatorProbe.PATIENCE)
                    .all(others.stream().map(CoordinatorStores::addressOf).toList())
                    .stream()
                    .filter(CoordinatorStores::hasAnswered)
                    .toList();
            if (fresh.isEmpty()) {
                return false;
            }
            answers = fresh;
            asked = others;
            askedNanos = System.nanoTime();
        }
        return !others.isEmpty();
    }

    /** A coordinator names its transfer port once its actors run. */
    private static boolean hasAnswered(ProbeResult visit) {
        return visit.greeting()
                .map(its -> its.transfer().isPresent()
                        || (its.node().isPresent() && !its.servesRows().orElse(false)))
                .orElse(visit.outcome() == ProbeResult.Outcome.ADMITTED);
    }

    private static HostPort addressOf(Member member) {
        return HostPort.parse(member.address().getHost().orElseThrow() + ":"
                + member.address().getPort().orElseThrow());
    }

    /** A cluster that has said that it has no rows is believed while it is away, so that its workers go on. */
    @Override
    public synchronized List<InetSocketAddress> find() throws IOException {
        boolean isCurrent = refresh();
        List<Greeting> greetings =
                answers.stream().flatMap(visit -> visit.greeting().stream()).toList();
        if (!isCurrent && greetings.stream().allMatch(its -> its.servesRows().isEmpty())) {
            throw new IOException("no coordinator answers");
        }
        if (greetings.size() < answers.size()) {
            // An early release does not greet, but neither does a coordinator that is just ending.
            doubt();
        }
        List<InetSocketAddress> servers = new ArrayList<>();
        for (ProbeResult visit : answers) {
            visit.greeting()
                    .filter(its -> its.servesRows().orElse(false))
                    .flatMap(Greeting::transfer)
                    .map(at -> InetSocketAddress.createUnresolved(at.host(), at.port()))
                    .ifPresent(server -> {
                        servers.add(server);
                        transferPorts.put(visit.coordinator(), server);
                    });
        }
        Collections.shuffle(servers);
        return servers;
    }

    /** Returns the transfer port of a coordinator that has left, if it was ever found. It does not wait. */
    Optional<InetSocketAddress> forget(Member coordinator) {
        return Optional.ofNullable(transferPorts.remove(addressOf(coordinator)));
    }

    @Override
    public synchronized void doubt() {
        asked = List.of();
    }

    @Override
    public synchronized Optional<String> mismatch() throws IOException {
        if (plan.is(Role.COORDINATOR)
                && others().isEmpty()
                && !Members.all(system).isEmpty()) {
            return Optional.empty();
        }
        if (!refresh()) {
            throw new IOException("no coordinator says whether it shares "
                    + plan.settings().storage().checkpoints());
        }
        Optional<String> mismatch = Finding.firstFailure(answers.stream()
                        .map(visit -> SharedStore.compare(plan, visit))
                        .toList())
                .map(Finding::text);
        // A coordinator that is asked again puts back a marker that was deleted.
        mismatch.ifPresent(any -> doubt());
        return mismatch;
    }

    @Override
    public boolean isNode(X509Certificate certificate) {
        return UserCertificates.userOf(certificate).isEmpty();
    }
}

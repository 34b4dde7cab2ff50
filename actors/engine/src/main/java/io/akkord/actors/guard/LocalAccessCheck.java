package io.akkord.actors.guard;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.access.AccessPolicy;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.core.access.Action;
import io.akkord.core.access.Caller;
import io.akkord.core.access.Pass;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks those parts of a request that a node knows by itself: who has sent it, and whether their role allows it. Safe
 * for use by several threads.
 */
public final class LocalAccessCheck {

    private final AccessPolicy access;
    private final boolean isCoordinator;
    private final Predicate<Address> members;
    private final AuditTrail trail;
    private final ExpiringSet<Shown> proved = new ExpiringSet<>(Duration.ofSeconds(10));

    private record Shown(Pass pass, String address) {}

    public LocalAccessCheck(ActorSystem<?> system, AccessPolicy access) {
        this.access = access;
        this.isCoordinator =
                system.settings().config().getStringList("akka.cluster.roles").contains(NodeSettings.COORDINATOR);
        this.members = Addresses.members(system);
        this.trail =
                new AuditTrail(system, isCoordinator && !Addresses.isAlone(system) ? access.audit() : Optional.empty());
    }

    /** Why an operator's question is not answered. */
    public Optional<String> refusal(AdminCommand command, Optional<Pass> pass) {
        Request request = Request.of(command);
        if (pass.isEmpty() && isOfNode(request)) {
            return Optional.empty();
        }
        if (!isCoordinator) {
            return Optional.of("this node is not a coordinator; specify one with --cluster");
        }
        Optional<String> refusal = refusal(request, pass);
        record(request, pass, refusal);
        return refusal;
    }

    /** Answers for a pass that was not refused. While no user is listed, any pass gets that far, and so proves nothing. */
    public AdminReply identify(Optional<Pass> pass) {
        return pass.flatMap(shown -> access.users().named(shown.name()))
                .<AdminReply>map(user -> new AdminReply.Identified(user.right()))
                .orElseGet(
                        () -> new AdminReply.Refused(
                                "the cluster lists no users, so it cannot check a token; an operator adds one with: akkord token NAME"));
    }

    /** Only coordinators know the users. */
    boolean isCoordinator() {
        return isCoordinator;
    }

    /** Nodes may do everything. An asker without an address is this node, or nobody: so much is enough to look. */
    boolean isOfNode(Request request) {
        return request.asker()
                .map(asker -> asker.path().address())
                .filter(address -> address.hasLocalScope()
                        ? request.action() == Action.VIEW || request.action() == Action.READ_JOURNAL
                        : members.test(address))
                .isPresent();
    }

    /** Why the pass does not count, or its owner may not do this to anything. */
    Optional<String> refusal(Request request, Optional<Pass> pass) {
        return pass.flatMap(shown -> flaw(new Shown(shown, address(request))))
                .or(() -> caller(pass).refusal(request.action(), request.target()));
    }

    /** A signature takes a millisecond to check. */
    private synchronized Optional<String> flaw(Shown shown) {
        if (proved.has(shown)) {
            return Optional.empty();
        }
        Optional<String> flaw = access.verifier().flaw(shown.pass(), shown.address());
        if (flaw.isEmpty()) {
            proved.add(shown);
        }
        return flaw;
    }

    /** @param pass has no flaw */
    Caller caller(Optional<Pass> pass) {
        return new Caller(pass.map(Pass::name).orElse(""), access.users());
    }

    void record(Request request, Optional<Pass> pass, Optional<String> refusal) {
        if (refusal.isPresent() || request.isAudited()) {
            trail.add(new AuditTrail.Entry(
                    pass.map(Pass::name), address(request), request.action(), request.target(), refusal));
        }
    }

    private static String address(Request request) {
        return request.asker()
                .map(asker -> Addresses.of(asker.path().address()))
                .orElse("");
    }
}

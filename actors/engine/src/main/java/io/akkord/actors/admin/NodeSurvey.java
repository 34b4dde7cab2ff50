package io.akkord.actors.admin;

import akka.actor.ActorPaths;
import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.AdminLookup;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.membership.WorkerDirectory;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.DirectoryCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks all nodes of a coordinator's cluster at once. One that does not answer costs a few seconds, and is told as such. */
record NodeSurvey(ActorSystem<?> system) {

    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** What a node has answered. */
    private record Answer(String version, Optional<NodeReport.Load> load) {}

    /** What is known of a node without asking it. */
    private record Known(Address address, Set<String> roles, MemberStatus status, Optional<NodeReport.Lease> lease) {

        NodeReport with(Optional<Answer> answer) {
            Set<String> all = new TreeSet<>(roles);
            lease.ifPresent(held -> all.addAll(held.worker().roles()));
            all.removeIf(role -> role.startsWith("dc-"));
            boolean leaves = !Members.isStaying(status)
                    || lease.filter(NodeReport.Lease::leaving).isPresent();
            boolean hasJoined =
                    roles.contains(NodeSettings.WORKER) ? lease.isPresent() : !status.equals(MemberStatus.joining());
            return new NodeReport(
                    Addresses.of(address),
                    List.copyOf(all),
                    NodeReport.State.of(answer.isPresent(), leaves, hasJoined),
                    answer.map(Answer::version).orElse(""),
                    lease,
                    answer.flatMap(Answer::load));
        }
    }

    CompletionStage<AdminReply> nodes(ActorRef<DirectoryCommand> directory) {
        return leases(directory)
                .thenCompose(leases -> all(
                        known(leases).stream().map(node -> ask(node.address()).thenApply(node::with))))
                .thenApply(AdminReply.Nodes::new);
    }

    private CompletionStage<List<NodeReport.Lease>> leases(ActorRef<DirectoryCommand> directory) {
        return Stages.detach(AskPattern.ask(directory, WorkerDirectory.GetLeases::new, PATIENCE, system.scheduler()));
    }

    /** Members, and workers that are registered although this node does not know them as members. */
    private Collection<Known> known(List<NodeReport.Lease> leases) {
        Map<String, NodeReport.Lease> byNode = new HashMap<>();
        Map<String, Known> known = new TreeMap<>();
        for (NodeReport.Lease lease : leases) {
            WorkerInfo worker = lease.worker();
            Address address = address(worker);
            byNode.put(worker.node(), lease);
            known.put(worker.node(), new Known(address, worker.roles(), MemberStatus.up(), Optional.of(lease)));
        }
        for (Member member : Members.all(system)) {
            String node = Addresses.of(member.address());
            known.put(
                    node,
                    new Known(
                            member.address(),
                            member.getRoles(),
                            member.status(),
                            Optional.ofNullable(byNode.get(node))));
        }
        return known.values();
    }

    private CompletionStage<Optional<Answer>> ask(Address node) {
        return VersionAnnouncement.of(system, node)
                .thenCompose(build -> load(node).thenApply(load -> Optional.of(new Answer(build.release(), load))))
                .exceptionally(silent -> Optional.empty());
    }

    /** The addresses of the registered workers. */
    CompletionStage<List<Address>> workers(ActorRef<DirectoryCommand> directory) {
        return leases(directory)
                .thenApply(leases -> leases.stream()
                        .map(lease -> address(lease.worker()))
                        .distinct()
                        .toList());
    }

    private static Address address(WorkerInfo worker) {
        return ActorPaths.fromString(worker.path().replaceFirst("#.*", "")).address();
    }

    /** Fails if the node does not answer. */
    CompletionStage<AdminReply> ask(Address node, Function<ActorRef<AdminReply>, AdminCommand> question) {
        return AdminLookup.of(system, node)
                .thenCompose(endpoint -> Stages.detach(AskPattern.<AdminCommand, AdminReply>ask(
                        endpoint, question::apply, PATIENCE, system.scheduler())));
    }

    private CompletionStage<Optional<NodeReport.Load>> load(Address node) {
        return ask(node, AdminCommand.GetLoad::new)
                .handle((reply, _) ->
                        reply instanceof AdminReply.Load told ? Optional.of(told.load()) : Optional.empty());
    }

    static <T> CompletionStage<List<T>> all(Stream<CompletionStage<T>> stages) {
        List<CompletableFuture<T>> all =
                stages.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }
}

package io.akkord.actors.catalogue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Before a coordinator ends in good order the catalogue records what it was told. A supervisor tells it the end of its
 * graph before it tells clients, and it answers in the order in which it is asked: once it answers, every end that a
 * client knows is recorded. A coordinator that dies leaves graphs open whose own journals have their ends; the next life
 * of the catalogue wakes them, and they leave.
 */
public final class CatalogueSettling {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private CatalogueSettling() {}

    /**
     * Completes when it has, and in any case after a few seconds; at once if this node cannot reach all others.
     *
     * @param isOnlyCoordinator whether nobody prunes after this node. It then prunes first, for at most two seconds, because
     * a program that is its own cluster may never live long enough to come to that.
     */
    public static CompletionStage<Void> settled(
            ActorSystem<?> system, ActorRef<CatalogueCommand> catalogue, boolean isOnlyCoordinator) {
        if (!isWhole(system)) {
            return CompletableFuture.completedFuture(null);
        }
        if (!isOnlyCoordinator) {
            return ask(system, catalogue);
        }
        // The time for pruning begins when the catalogue is there.
        return ask(system, catalogue)
                .thenCompose(there -> prune(catalogue))
                .thenCompose(done -> ask(system, catalogue));
    }

    private static CompletionStage<Boolean> prune(ActorRef<CatalogueCommand> catalogue) {
        CompletableFuture<Boolean> pruned = new CompletableFuture<>();
        catalogue.tell(new GraphCatalogue.PruneNow(pruned));
        return Delays.completeOnTimeout(pruned, false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static boolean isWhole(ActorSystem<?> system) {
        if (Addresses.isAlone(system)) {
            return true;
        }
        Cluster cluster = Cluster.get(system);
        CurrentClusterState state = cluster.state();
        return cluster.selfMember().status().equals(MemberStatus.up())
                && state.getUnreachable().isEmpty();
    }

    private static CompletionStage<Void> ask(ActorSystem<?> system, ActorRef<CatalogueCommand> catalogue) {
        return Stages.detach(AskPattern.<CatalogueCommand, CatalogueReply>ask(
                        catalogue,
                        asker -> new CatalogueCommand.ListGraphs(ActorRecipient.of(asker)),
                        PATIENCE,
                        system.scheduler()))
                .handle((reply, late) -> null);
    }
}

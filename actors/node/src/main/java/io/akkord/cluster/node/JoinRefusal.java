package io.akkord.cluster.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.akkord.api.ClusterVersionException;
import io.akkord.cluster.settings.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Finds out why a cluster did not take a node in. Akka tells only the log of the coordinators, and ends the node's actor system
 * in good order: as long as that lasts, they can be asked.
 */
final class JoinRefusal {

    private JoinRefusal() {}

    /** Fails with {@link ClusterVersionException} if the cluster refuses the node; never completes otherwise. */
    static CompletableFuture<Void> watch(
            ActorSystem<?> system, Supplier<List<HostPort>> coordinators, NodeActors actors) {
        CompletableFuture<Void> refused = new CompletableFuture<>();
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(Adapter.toClassic(system));
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "akkord-join-refusal", () -> {
            boolean misfit = shutdown.getShutdownReason()
                    .filter(CoordinatedShutdown.incompatibleConfigurationDetectedReason()::equals)
                    .isPresent();
            return misfit
                    ? why(system, coordinators.get(), actors)
                            .thenAccept(why -> refused.completeExceptionally(new ClusterVersionException(why)))
                            .thenApply(told -> Done.getInstance())
                    : CompletableFuture.completedFuture(Done.getInstance());
        });
        return refused;
    }

    private static CompletionStage<String> why(ActorSystem<?> system, List<HostPort> coordinators, NodeActors actors) {
        CompletionStage<Optional<String>> found = CompletableFuture.completedStage(Optional.empty());
        for (HostPort coordinator : coordinators) {
            found = found.thenCombine(actors.misfit(system, coordinator), (one, other) -> one.or(() -> other));
        }
        return found.thenApply(why -> why.orElse("the cluster at " + coordinators
                + " rejects this node because their configurations are incompatible; the log shows the difference"));
    }
}

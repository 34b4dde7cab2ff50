package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out which {@link ClusterVersion} other nodes support and have in force. A node announces each version up to its own
 * in the name of an actor that does nothing else, so any release can ask for the versions that it knows.
 */
public final class VersionDiscovery {

    private static final String SUPPORTS = "akkord-supports-";
    private static final String IN_FORCE = "akkord-version-";

    private VersionDiscovery() {}

    /** Returns the names that announce the versions of this build. Workers also register with them as roles. */
    public static Stream<String> supported() {
        return IntStream.rangeClosed(ClusterVersion.OLDEST + 1, ClusterVersion.NEWEST)
                .mapToObj(version -> SUPPORTS + version);
    }

    static boolean isAnnouncement(String role) {
        return role.startsWith(SUPPORTS);
    }

    static boolean supports(WorkerInfo worker, int version) {
        return version == ClusterVersion.OLDEST || worker.roles().contains(SUPPORTS + version);
    }

    static String inForce(int version) {
        return IN_FORCE + version;
    }

    /** Whether a node understands the newest version of this build. It fails if the node does not answer. */
    public static CompletionStage<Boolean> supportsNewest(ActorSystem<?> system, Address node) {
        return has(system, node, SUPPORTS + ClusterVersion.NEWEST);
    }

    /**
     * Completes as soon as a coordinator reports at least the wanted version, and otherwise with the highest one that was
     * reported. It fails with a {@link TimeoutException} if no coordinator answers.
     */
    public static CompletionStage<Integer> ofCluster(ActorSystem<?> system, List<Address> coordinators, int wanted) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        AtomicInteger highest = new AtomicInteger();
        CompletionStage<Void> all = CompletableFuture.allOf(coordinators.stream()
                .map(coordinator -> of(system, coordinator)
                        .thenAccept(version -> {
                            if (highest.accumulateAndGet(version, Math::max) >= wanted) {
                                result.complete(highest.get());
                            }
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
        all.whenComplete((done, silence) -> {
            if (highest.get() == 0) {
                result.completeExceptionally(new TimeoutException("no coordinator has reported its version"));
            } else {
                result.complete(highest.get());
            }
        });
        return result;
    }

    /**
     * Returns the highest version of this build that a coordinator has in force. It fails if the node does not answer, or is
     * starting or stopping. Such a node lacks announcements too, so their absence counts only while the gateway is there. They
     * are made before the gateway starts, so a node that starts meanwhile gives the right answer the second time.
     */
    static CompletionStage<Integer> of(ActorSystem<?> system, Address coordinator) {
        return whileServing(system, coordinator)
                .thenCompose(first -> first == ClusterVersion.NEWEST
                        ? CompletableFuture.completedStage(first)
                        : whileServing(system, coordinator).thenApply(second -> Math.max(first, second)));
    }

    private static CompletionStage<Integer> whileServing(ActorSystem<?> system, Address coordinator) {
        return announced(system, coordinator, ClusterVersion.NEWEST)
                .thenCompose(version -> version == ClusterVersion.NEWEST
                        ? CompletableFuture.completedStage(version)
                        : has(system, coordinator, Addresses.GATEWAY).thenApply(serves -> {
                            if (!serves) {
                                throw new IllegalStateException("the coordinator is starting or stopping");
                            }
                            return version;
                        }));
    }

    private static CompletionStage<Integer> announced(ActorSystem<?> system, Address coordinator, int atMost) {
        return atMost == ClusterVersion.OLDEST
                ? CompletableFuture.completedStage(atMost)
                : has(system, coordinator, inForce(atMost))
                        .thenCompose(found -> found
                                ? CompletableFuture.completedStage(atMost)
                                : announced(system, coordinator, atMost - 1));
    }

    private static CompletionStage<Boolean> has(ActorSystem<?> system, Address node, String actor) {
        return VersionAnnouncement.find(system, node, actor).thenApply(Optional::isPresent);
    }
}

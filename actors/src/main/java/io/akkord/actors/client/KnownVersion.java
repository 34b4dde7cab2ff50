package io.akkord.actors.client;

import io.akkord.actors.membership.AwakeClock;
import io.akkord.actors.membership.ClusterVersions;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Results;
import io.akkord.core.graph.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The {@link ClusterVersion} whose formats a session may send. Until a coordinator has announced the newest one it is the oldest,
 * which every cluster reads. Safe for use by several threads.
 */
final class KnownVersion implements IntSupplier {

    private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(10);

    /** Longer than the timeouts of the requests, which never fire if their actor system has ended. */
    private static final long LONGEST_WAIT_SECONDS = 60;

    private final GatewayClient gateway;
    private volatile boolean isNewest;
    private boolean hasAsked;
    private long askedNanos;

    KnownVersion(GatewayClient gateway) {
        this.gateway = gateway;
    }

    @Override
    public int getAsInt() {
        if (!isNewest) {
            ask();
        }
        return isNewest ? ClusterVersion.NEWEST : ClusterVersion.OLDEST;
    }

    boolean isKnownAsNewest() {
        return isNewest;
    }

    /** Only the first question is waited for, so that a cluster that is away does not hold up every submission. */
    private synchronized void ask() {
        ClusterVersions own = ClusterVersions.get(gateway.system());
        if (own.isCoordinator()) {
            isNewest = own.version() == ClusterVersion.NEWEST;
        } else if (!hasAsked || AwakeClock.isOver(ASK_AGAIN_AFTER, askedNanos)) {
            CompletableFuture<Object> answered = askCoordinators();
            if (!hasAsked) {
                Results.awaitAny(List.of(answered), Duration.ofSeconds(3));
            }
            hasAsked = true;
            askedNanos = AwakeClock.nanoTime();
        }
    }

    /**
     * Whether the cluster has the newest version, for requests whose meaning depends on it. It does not guess, and fails if no
     * coordinator answers.
     */
    CompletionStage<Boolean> confirmNewest() {
        ClusterVersions own = ClusterVersions.get(gateway.system());
        if (isNewest || own.isCoordinator()) {
            return CompletableFuture.completedStage(isNewest || own.version() == ClusterVersion.NEWEST);
        }
        return askCoordinators().handle((answer, silence) -> {
            if (silence != null) {
                throw new ClusterUnavailableException(
                        "no coordinator has reported the cluster's version; try again when one is up");
            }
            return isNewest;
        });
    }

    /** Completes with the first answer, or fails when all have failed. */
    private CompletableFuture<Object> askCoordinators() {
        CompletableFuture<Object> first = new CompletableFuture<>();
        CompletableFuture<?>[] all = gateway.coordinators().stream()
                .map(coordinator -> ClusterVersions.of(gateway.system(), coordinator)
                        .thenAccept(version -> {
                            if (version == ClusterVersion.NEWEST) {
                                isNewest = true;
                            }
                            first.complete(version);
                        })
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.anyOf(first, CompletableFuture.allOf(all))
                .orTimeout(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS);
    }
}

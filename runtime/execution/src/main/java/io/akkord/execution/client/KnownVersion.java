package io.akkord.execution.client;

import io.akkord.api.Results;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * The highest {@link ClusterVersion} that both a session and its cluster have. It is never guessed: a question waits for a
 * coordinator as long as any other request of the session does. Safe for use by several threads.
 */
public final class KnownVersion implements IntSupplier {

    /** An answer below the newest version is used for this long, because an operator may raise the version. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final int UNKNOWN = 0;

    private final GatewayClient gateway;
    private final AtomicInteger known = new AtomicInteger(UNKNOWN);
    private volatile long answeredNanos;
    private CompletableFuture<Integer> refresh = CompletableFuture.completedFuture(UNKNOWN);

    KnownVersion(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** Returns a version that the cluster has had, and waits only if none is known yet. */
    @Override
    public int getAsInt() {
        if (known() == ClusterVersion.NEWEST) {
            return ClusterVersion.NEWEST;
        }
        CompletionStage<Integer> current = current();
        return known.get() == UNKNOWN ? Results.await(current) : known.get();
    }

    /** Returns the version for a new graph, which a coordinator has reported a moment ago. */
    public synchronized CompletionStage<Integer> current() {
        int version = known();
        if (version == ClusterVersion.NEWEST
                || (version != UNKNOWN && !gateway.runtime().isOver(FRESH, answeredNanos))) {
            return CompletableFuture.completedFuture(version);
        }
        if (refresh.isDone()) {
            refresh = ask(ClusterVersion.OLDEST);
        }
        return refresh;
    }

    /** Answers no only if none of the coordinators that answer now has the feature. */
    public CompletionStage<Boolean> supports(ClusterFeature feature) {
        return atLeast(feature.version()).thenApply(feature::isIn);
    }

    /** Returns the highest version of the coordinators, which learn of a raise at different times. */
    public CompletionStage<Integer> highest() {
        return atLeast(ClusterVersion.NEWEST);
    }

    private CompletionStage<Integer> atLeast(int wanted) {
        return known() >= wanted || gateway.gateways().ownVersion().isPresent()
                ? CompletableFuture.completedFuture(known())
                : ask(wanted);
    }

    private int known() {
        if (known.get() < ClusterVersion.NEWEST) {
            gateway.gateways().ownVersion().ifPresent(this::learn);
        }
        return known.get();
    }

    private int learn(int version) {
        answeredNanos = gateway.runtime().nanos();
        return known.accumulateAndGet(version, Math::max);
    }

    private CompletableFuture<Integer> ask(int wanted) {
        return gateway.repeat(() -> gateway.gateways().askVersion(wanted))
                .thenApply(this::learn)
                .toCompletableFuture();
    }
}

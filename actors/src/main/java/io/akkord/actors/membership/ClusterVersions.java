package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.persistence.store.StoredVersion;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ClusterVersion} as one node knows it. Coordinators read it from the journal.
 * Safe for use by several threads.
 */
public final class ClusterVersions implements Extension {

    private volatile int version = ClusterVersion.NEWEST;
    private volatile @Nullable StoredVersion stored;

    private ClusterVersions() {}

    public static ClusterVersions get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** Of a coordinator, before its actors start. Without this call the version is the newest. */
    public void follow(StoredVersion journal) {
        version = journal.read();
        stored = journal;
    }

    /** Of a coordinator. */
    public int version() {
        return version;
    }

    /** Whether a coordinator may use a feature. */
    public boolean supports(ClusterFeature feature) {
        return feature.isIn(version);
    }

    /** Of a coordinator: raises the version to the newest, whatever other nodes there are. It waits for the journal. */
    public void raise() {
        StoredVersion journal = stored;
        if (journal != null && version < ClusterVersion.NEWEST) {
            journal.raise(ClusterVersion.NEWEST);
            version = ClusterVersion.NEWEST;
        }
    }

    public CompletionStage<List<String>> raiseIfSupported(Collection<Address> workers) {
        raise();
        return CompletableFuture.completedStage(List.of());
    }

    private static final class Id extends ExtensionId<ClusterVersions> {

        private static final Id INSTANCE = new Id();

        @Override
        public ClusterVersions createExtension(ActorSystem<?> system) {
            return new ClusterVersions();
        }
    }
}

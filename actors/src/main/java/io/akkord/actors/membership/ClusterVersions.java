package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import com.typesafe.config.Config;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.store.StoredVersion;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ClusterVersion} as one node knows it. Coordinators read it from the journal. It makes the announcements
 * that {@link VersionDiscovery} reads.
 * Safe for use by several threads.
 */
public final class ClusterVersions implements Extension {

    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(ClusterVersions.class);

    private final ActorSystem<?> system;
    private final boolean isCoordinator;
    private volatile int version = ClusterVersion.NEWEST;
    private volatile @Nullable StoredVersion stored;
    private boolean announces;
    private int announced = ClusterVersion.OLDEST;

    private ClusterVersions(ActorSystem<?> system) {
        this.system = system;
        Config config = system.settings().config();
        this.isCoordinator = config.hasPath("akka.cluster.roles")
                && config.getStringList("akka.cluster.roles").contains(NodeSettings.COORDINATOR);
    }

    public static ClusterVersions get(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** Of a coordinator, before its actors start. Without this call the version is the newest. */
    public void follow(StoredVersion journal) {
        version = journal.read();
        stored = journal;
    }

    /** Takes over what the node's former actor system knew. */
    public void follow(ClusterVersions former) {
        version = former.version;
        stored = former.stored;
    }

    /** Lets other nodes and clients ask; before the gateway starts. */
    public synchronized void announce() {
        if (Addresses.isAlone(system)) {
            return;
        }
        VersionDiscovery.supported().forEach(this::announce);
        announces = isCoordinator();
        raised(version);
        if (version < ClusterVersion.NEWEST) {
            LOG.warn(
                    "the cluster has version {}, so the features of version {} are off; once all its nodes run this release, run: akkord upgrade",
                    version,
                    ClusterVersion.NEWEST);
            poll();
        }
    }

    private void announce(String name) {
        system.systemActorOf(Behaviors.empty(), name, Props.empty());
    }

    private void poll() {
        StoredVersion journal = stored;
        if (journal != null && journal.isShared() && version < ClusterVersion.NEWEST) {
            system.scheduler()
                    .scheduleOnce(
                            POLL, () -> readAgain(journal), system.dispatchers().lookup(DispatcherSelector.blocking()));
        }
    }

    private void readAgain(StoredVersion journal) {
        try {
            raised(journal.read());
        } catch (JournalUnavailableException away) {
            LOG.debug("the cluster's version cannot be read now", away);
        }
        poll();
    }

    private synchronized void raised(int to) {
        version = Math.max(version, to);
        while (announces && announced < version) {
            announce(VersionDiscovery.inForce(++announced));
        }
    }

    /** Whether this node reads the version itself. */
    public boolean isCoordinator() {
        return isCoordinator;
    }

    /** Of a coordinator. */
    public int version() {
        return version;
    }

    /** Whether a coordinator may use a feature. */
    public boolean supports(ClusterFeature feature) {
        return feature.isIn(version);
    }

    /** Whether the release of a worker understands the version in force. */
    boolean admits(WorkerInfo worker) {
        return stored == null || VersionDiscovery.supports(worker, version);
    }

    /** Of a coordinator: raises the version to the newest, whatever other nodes there are. It waits for the journal. */
    public void raise() {
        StoredVersion journal = stored;
        if (journal != null && version < ClusterVersion.NEWEST) {
            journal.raise(ClusterVersion.NEWEST);
            raised(ClusterVersion.NEWEST);
        }
    }

    /**
     * Raises the version unless a node is of an older build or does not answer.
     *
     * @param workers registered ones that may not be members
     * @return the nodes that are in the way
     */
    public CompletionStage<List<String>> raiseIfSupported(Collection<Address> workers) {
        if (version == ClusterVersion.NEWEST) {
            return CompletableFuture.completedStage(List.of());
        }
        List<CompletableFuture<Optional<String>>> asked = Stream.concat(
                        Members.all(system).stream().map(Member::address), workers.stream())
                .distinct()
                .filter(node -> !node.equals(system.address()))
                .map(node -> obstacle(node).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        all -> {
                            List<String> obstacles = asked.stream()
                                    .flatMap(each -> each.join().stream())
                                    .toList();
                            if (obstacles.isEmpty()) {
                                raise();
                            }
                            return obstacles;
                        },
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private CompletionStage<Optional<String>> obstacle(Address node) {
        return VersionDiscovery.supportsNewest(system, node)
                .handle((supports, silent) -> silent == null && supports
                        ? Optional.empty()
                        : Optional.of(
                                Addresses.of(node) + (silent == null ? " runs an older release" : " does not answer")));
    }

    private static final class Id extends ExtensionId<ClusterVersions> {

        private static final Id INSTANCE = new Id();

        @Override
        public ClusterVersions createExtension(ActorSystem<?> system) {
            return new ClusterVersions(system);
        }
    }

    /** Why a graph cannot have this name yet: nodes of older releases know only names that are their own keys. */
    public Optional<String> refusalOf(GraphId graph) {
        return ClusterFeature.FREE_NAMES.isIn(version) || graph.key().equals(graph.value())
                ? Optional.empty()
                : Optional.of("the name \"" + graph + "\" needs version " + ClusterFeature.FREE_NAMES.version()
                        + " of the cluster; run \"akkord upgrade\", or use at most 100 letters, digits, dots, dashes and"
                        + " underscores, with a letter or digit first");
    }
}

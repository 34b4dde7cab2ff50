package io.akkord.versions;

import com.typesafe.config.ConfigFactory;
import io.akkord.Akkord;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.core.graph.ClusterVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Acts as the node or the client of whichever build has loaded it. Only types of the JDK cross from one build to another. */
public final class Release {
    private Release() {}

    /** Starts a node, and returns its address with the means to stop it. */
    public static Map.Entry<String, AutoCloseable> node(String directory) {
        AkkordNode node = AkkordNode.start(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory,
                        "akkord.port",
                        0,
                        "akkord.profile",
                        List.of("coordinator", "worker"),
                        "akkord.allow",
                        List.of("*")))
                .withFallback(ConfigFactory.load()));
        return Map.entry(node.address().toString(), node);
    }

    public static void upgrade(String address) {
        try (Session session = Akkord.connect(address)) {
            ((ClusterSession) RuntimeSession.of(session).unrecorded()).admin().raiseVersion();
        }
    }

    /** Returns the versions whose variants the client, a growing task and a workflow have chosen. */
    public static List<Integer> agreedVersions(String address) {
        try (Session session = Akkord.connect(address)) {
            return session.compute(List.of(
                    variants(0).within(Duration.ofMinutes(1)),
                    Task.call(Release::variant, 0).flatMap(Release::variants),
                    Task.call(Release::workflow).impure()));
        }
    }

    /** Returns the version whose variant a name was first submitted with. */
    public static int named(String address) {
        try (Session session = Akkord.connect(address)) {
            // The encoding of a status depends on the version too.
            GraphStatus argument = new GraphStatus(
                    GraphId.of("g"),
                    GraphStatus.State.RUNNING,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    1,
                    0,
                    Optional.empty(),
                    Attributes.NONE.with(GraphStatus.PAUSED_SINCE, Instant.EPOCH));
            return session.compute(
                    "named", Task.combine(Integer::sum, variants(0), Task.call(GraphStatus::tasks, argument)));
        }
    }

    public static int workflow() {
        return Session.current().compute(variants(0));
    }

    /** Returns a task that has changed with every version. */
    public static Task<Integer> variants(int ignored) {
        Task<Integer> task = Task.call(Release::variant, ClusterVersion.NEWEST);
        for (ClusterFeature feature : ClusterFeature.values()) {
            task = task.before(feature, () -> Task.call(Release::variant, feature.version() - 1));
        }
        return task;
    }

    public static int variant(int version) {
        return version;
    }
}

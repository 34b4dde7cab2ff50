package io.akkord.cluster.check;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Says an actor system's {@link Greeting}. Safe for use by several threads, and never waits. */
public final class Greeter implements Extension {

    private static final class Id extends ExtensionId<Greeter> {

        private static final Id INSTANCE = new Id();

        @Override
        public Greeter createExtension(ActorSystem<?> system) {
            return new Greeter(system);
        }
    }

    private final ActorSystem<?> system;
    private volatile @Nullable UUID node;
    private volatile @Nullable SharedStore store;

    private Greeter(ActorSystem<?> system) {
        this.system = system;
    }

    public static Greeter of(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE);
    }

    /** The same at each start of a node with these settings. */
    static UUID identity(NodePlan plan) {
        String all = List.of(plan.name(), plan.host(), plan.port(), plan.directory(), new TreeSet<>(plan.roles()))
                .toString();
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8));
    }

    /** The system is a node's. */
    public void introduce(NodePlan plan, SharedStore store) {
        store.follow(system);
        this.store = store;
        node = identity(plan);
    }

    public byte[] greeting() {
        String host = system.address().getHost().orElseThrow().replaceAll("[\\[\\]]", "");
        return new Greeting(
                        system.name(),
                        new HostPort(host, system.address().getPort().orElseThrow()),
                        VersionAnnouncement.own(system),
                        System.currentTimeMillis(),
                        DirectConnections.get(system)
                                .server()
                                .filter(server -> server.port() != 0)
                                .map(server -> new HostPort(server.host(), server.port())),
                        Optional.ofNullable(node),
                        Optional.ofNullable(store).flatMap(SharedStore::marker),
                        Optional.ofNullable(store).map(SharedStore::servesRows))
                .toLine();
    }
}

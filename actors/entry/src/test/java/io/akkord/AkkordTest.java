package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.process.FreePorts;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same program on every kind of session. */
class AkkordTest {

    @TempDir
    Path directory;

    @Test
    void inline() {
        try (Session session = Akkord.inline()) {
            assertComputes(session);
        }
    }

    @Test
    void localInADirectory() {
        try (Session session = Akkord.local(directory)) {
            assertComputes(session);
        }
        assertThat(directory.resolve("journal")).isDirectory();
    }

    @Test
    void theNextLocalSessionHasWhatTheOneBeforeComputed() {
        Task<Integer> four = Task.call(Math::abs, -4).withKey("four");
        try (Session session = Akkord.local(directory)) {
            assertThat(session.submit(four, GraphOptions.DEFAULT.withId("kept"))
                            .result()
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(4);
        }
        try (Session session = Akkord.local(directory)) {
            assertThat(session.attach(new GraphId("kept"))
                            .result("four")
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(4);
        }
    }

    @Test
    void aLocalNodeIsReachedByOthersOnlyIfItHasAPort() throws IOException {
        Config settings = ConfigFactory.parseString("akkord.directory = \"" + directory + "\"")
                .withFallback(ConfigFactory.load());
        try (AkkordNode node = AkkordNode.startLocal(settings)) {
            assertComputes(node.akkord());
            assertThat(node.address().port()).isZero();
        }
        int port = FreePorts.choose(1).getFirst();
        try (AkkordNode node =
                        AkkordNode.startLocal(settings.withValue("akkord.port", ConfigValueFactory.fromAnyRef(port)));
                Session session = Akkord.connect("127.0.0.1:" + port)) {
            assertComputes(session);
            assertComputes(node.akkord());
        }
    }

    @Test
    void aSecondSessionOnTheSameDirectoryIsRefused() {
        try (Session session = Akkord.local(directory)) {
            assertComputes(session);
            assertThatThrownBy(() -> Akkord.local(directory))
                    .isInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("is open in this process");
            assertComputes(session);
        }
    }

    @Test
    void onASystemOfTheUsers() throws Exception {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "mine",
                ConfigFactory.load(ConfigFactory.parseString(
                        "include \"akkord/local.conf\", akkord.directory = \"" + directory + "\"")));
        try {
            Cluster cluster = Cluster.get(system);
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            Session session = Akkord.get(system);
            assertComputes(session);
            session.close();
            assertComputes(Akkord.get(system));
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void besideAPlainSystemOfTheUsersUntilThatEnds() throws Exception {
        withSystem(
                "akkord.directory = \"" + directory + "\", akka.persistence.journal.plugin = the-programs-own,"
                        + " akka.coordinated-shutdown.phases.before-actor-system-terminate.timeout = 60 s",
                system -> assertComputes(Akkord.get(system)));
        try (Session session = Akkord.local(directory)) {
            assertComputes(session);
        }
    }

    @Test
    void aSystemThatIsAClusterByItselfNeedNotBeJoined() throws Exception {
        withSystem(
                "include \"akkord/local.conf\", akkord.directory = \"" + directory + "\"",
                system -> assertComputes(Akkord.get(system)));
    }

    @Test
    void aSystemInNoClusterIsRefusedWithTheLineToAdd() throws Exception {
        withSystem("include \"akkord/client.conf\"", system -> {
            try (Session session = Akkord.get(system)) {
                assertThatThrownBy(() -> assertComputes(session))
                        .isInstanceOf(ClusterUnavailableException.class)
                        .hasMessageContaining("the actor system mine is in no cluster")
                        .hasMessageContaining("akkord.join = [\"host:port\"]");
            }
        });
    }

    @Test
    void aSystemWaitsForTheJoinThatItHasBegunUntilItsTimeLimit() throws Exception {
        String settings =
                "include \"akkord/client.conf\", akkord.join = [\"127.0.0.1:%d\"], akkord.worker.orphan-timeout = 1500ms";
        int closed = FreePorts.choose(1).getFirst();
        withSystem(
                settings.formatted(closed),
                system -> assertThatThrownBy(() -> assertComputes(Akkord.get(system)))
                        .isInstanceOf(ClusterUnavailableException.class)
                        .hasMessageContaining("no coordinator answered")
                        .hasMessageContaining("akkord.worker.orphan-timeout"));
    }

    @Test
    void aSystemWithARoleButNotForClustersIsRefusedWithTheLineToAdd() throws Exception {
        withSystem(
                "akkord.roles = [worker]",
                system -> assertThatThrownBy(() -> Akkord.get(system))
                        .isInstanceOf(SettingsException.class)
                        .hasMessageContaining("include required(classpath(\"akkord/coordinator.conf\"))"));
    }

    @Test
    void aBindingToJacksonWithoutItsModuleIsRefusedWithTheDependencyToAdd() {
        Config settings = ConfigFactory.parseString("akkord.directory = \"" + directory
                + "\", akka.actor.serialization-bindings { \"a.B\" = jackson-json }");

        assertThatThrownBy(() -> AkkordNode.startLocal(settings))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("a.B", "com.typesafe.akka:akka-serialization-jackson_2.13");
    }

    private static void withSystem(String settings, Consumer<ActorSystem<?>> program) throws Exception {
        ActorSystem<Void> system =
                ActorSystem.create(Behaviors.empty(), "mine", ConfigFactory.load(ConfigFactory.parseString(settings)));
        try {
            program.accept(system);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void asAClientOfARunningCluster() {
        try (AkkordNode node = AkkordNode.start(ConfigFactory.parseString("akkord.directory = \"" + directory + "\"")
                        .withFallback(ConfigFactory.load()));
                Session session = Akkord.connect(node.address().toString())) {
            assertComputes(session);
            assertComputes(node.akkord());
        }
    }

    @Test
    void withoutAClusterToConnectToTheErrorComesAtOnce() {
        assertThatThrownBy(() -> Akkord.connect("127.0.0.1:1"))
                .isInstanceOf(ClusterUnavailableException.class)
                .hasMessageContaining("nothing listens at [127.0.0.1:1]")
                .hasMessageContaining("akkord node --role coordinator");
    }

    private static void assertComputes(Session session) {
        Task<Integer> four = Task.call(Math::abs, -4);
        assertThat(session.compute(Task.reduce(List.of(four, Task.call(Math::abs, 3)), 2, Math::addExact)))
                .isEqualTo(7);
    }
}

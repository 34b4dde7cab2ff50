package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose actor system ends while a program waits for a result. */
class LastingSessionTest {

    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch MAY_END = new CountDownLatch(1);

    @TempDir
    Path directory;

    private final CompletableFuture<ActorSystem<?>> first = new CompletableFuture<>();

    /** The real ones, and which actor system they are on first. */
    private final NodeActors actors = new NodeActors() {
        private final ActorEntry entry = new ActorEntry();

        @Override
        public NodeActors reportingTo(NodeStatus vitals) {
            return this;
        }

        @Override
        public Host host(NodeSettings settings, ClassLoader userClasses) {
            return entry.host(settings, userClasses);
        }

        @Override
        public Running start(
                ActorSystem<?> system, NodeSettings settings, Optional<Host> host, AbandonedGraphs leftovers) {
            first.complete(system);
            return entry.start(system, settings, host, leftovers);
        }

        @Override
        public CompletionStage<Optional<String>> misfit(ActorSystem<?> system, HostPort coordinator) {
            return entry.misfit(system, coordinator);
        }
    };

    public static int waiting(int number) throws InterruptedException {
        BEGUN.countDown();
        MAY_END.await();
        return number;
    }

    @Test
    void whatWaitsForAResultGetsItFromTheNextActorSystem() throws Exception {
        NodePlan plan = SettingsReader.read(ConfigLayers.forProfile(
                ConfigFactory.parseString("akkord.directory = \"" + directory + "\"")
                        .withFallback(ConfigFactory.load()),
                "local"));
        try (AkkordNode node = AkkordNode.start(plan.alone(), getClass().getClassLoader(), actors)) {
            Session session = node.akkord();
            CompletableFuture<Integer> result =
                    CompletableFuture.supplyAsync(() -> session.compute(Task.call(LastingSessionTest::waiting, 7)));
            assertThat(BEGUN.await(1, TimeUnit.MINUTES)).isTrue();
            ActorSystem<?> system = first.get();
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
            assertThat(result).isNotDone();
            MAY_END.countDown();
            assertThat(result.get(1, TimeUnit.MINUTES)).isEqualTo(7);
            assertThat(session.compute(Task.call(String::length, "abc"))).isEqualTo(3);
        }
    }
}

package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.GraphHandle;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.cluster.monitor.NodeStatus;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A node whose actor system ends while a program waits for a result. */
@Timeout(120)
class LastingSessionTest {

    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch MAY_END = new CountDownLatch(1);
    private static final Map<String, Integer> PAYMENTS = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    private final CompletableFuture<ActorSystem<?>> first = new CompletableFuture<>();

    private final NodeStatus vitals = new NodeStatus();

    /** The real ones, and which actor system they are on first. */
    private final NodeActors actors = new NodeActors() {
        private final NodeActors entry = new ActorEntry().reportingTo(vitals);

        @Override
        public NodeActors reportingTo(NodeStatus ofNode) {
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

    private AkkordNode start() {
        NodePlan plan = SettingsReader.read(ConfigLayers.forProfile(
                ConfigFactory.parseString("akkord.directory = \"" + directory + "\"")
                        .withFallback(ConfigFactory.load()),
                "local"));
        return AkkordNode.start(plan.alone(), getClass().getClassLoader(), actors);
    }

    @Step("lasting-pay")
    static int pay(String order) {
        return PAYMENTS.merge(order, 1, Integer::sum);
    }

    @Workflow("lasting-order")
    static int order(String order) {
        Session own = Session.current();
        int payments = own.compute(Task.call(LastingSessionTest::pay, order));
        own.signal(order + "-paid", "paid", true);
        return payments + own.compute(Task.awaiting("go", Integer.class));
    }

    private void assertThatAnOrderSurvives(String name, Executable mishap) throws Throwable {
        try (AkkordNode node = start()) {
            Session session = node.akkord();
            GraphHandle<Boolean> paid = session.submit(name + "-paid", Task.awaiting("paid", Boolean.class));
            GraphHandle<Integer> order = session.submit(name, Task.call(LastingSessionTest::order, name));
            paid.await();

            mishap.execute();
            first.get().getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);

            session.signal(name, "go", 10);
            assertThat(order.await()).isEqualTo(11);
            assertThat(PAYMENTS).containsEntry(name, 1);
        }
    }

    @Test
    void anOutOfMemoryErrorInAThreadOfAkkaEndsNeitherTheJvmNorAWorkflow() throws Throwable {
        assertThatAnOrderSurvives(
                "tea",
                () -> first.get().executionContext().execute(() -> {
                    throw new OutOfMemoryError("Java heap space");
                }));
    }

    @Test
    void aWorkerThatRunsOutOfMemoryInTheMiddleOfAChangeIsReplaced() throws Throwable {
        Runnable change = () -> {
            throw new OutOfMemoryError("Java heap space");
        };
        List<Object> hosts = new ArrayList<>();
        assertThatAnOrderSurvives("cake", () -> {
            hosts.add(vitals.host().orElseThrow());
            Method locked = WorkerHost.class.getDeclaredMethod("locked", Runnable.class);
            locked.setAccessible(true);
            assertThatThrownBy(() -> locked.invoke(hosts.getFirst(), change))
                    .hasCauseInstanceOf(OutOfMemoryError.class);
        });
        assertThat(vitals.host().orElseThrow()).isNotSameAs(hosts.getFirst());
    }

    @Step("lasting-undo")
    static void undo(String order) {
        PAYMENTS.remove(order);
    }

    @Workflow("lasting-saga")
    static int saga(String order) {
        return Saga.run(saga -> {
            int payments =
                    saga.step(Task.call(LastingSessionTest::pay, order), Task.run(LastingSessionTest::undo, order));
            if (PAYMENTS.merge("tries", 1, Integer::sum) < 3) {
                throw new OutOfMemoryError("Java heap space");
            }
            return payments;
        });
    }

    @Test
    void aWorkflowThatFindsTheHeapFullIsReplayedAndUndoesNothing() {
        try (AkkordNode node = start()) {
            assertThat(node.akkord().compute(Task.call(LastingSessionTest::saga, "pie"), Duration.ofMinutes(1)))
                    .isEqualTo(1);
            assertThat(PAYMENTS).containsEntry("pie", 1);
        }
    }

    @Test
    void whatWaitsForAResultGetsItFromTheNextActorSystem() throws Exception {
        try (AkkordNode node = start()) {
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

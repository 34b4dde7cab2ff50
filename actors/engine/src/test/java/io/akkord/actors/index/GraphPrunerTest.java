package io.akkord.actors.index;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestEnvironments;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.api.Task;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.store.GraphIndex;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Pruning in batches, and what happens to a graph that is wanted at the same moment. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GraphPrunerTest {

    private static final Duration PATIENCE = IndexedNode.PATIENCE;

    private IndexedNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = new IndexedNode(TestSettings.in(directory).get());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /** The index of the node, but calls of one method wait until the test lets them pass. */
    private final class Gate {

        final CompletableFuture<Void> reached = new CompletableFuture<>();
        final CompletableFuture<Void> open = new CompletableFuture<>();
        final AtomicInteger calls = new AtomicInteger();
        final GraphIndex index;

        Gate(String method) {
            GraphIndex real = node.index();
            InvocationHandler handler = (proxy, called, arguments) -> {
                if (!called.getName().equals(method)) {
                    return called.invoke(real, arguments);
                }
                calls.incrementAndGet();
                reached.complete(null);
                return open.thenCompose(passed -> {
                    try {
                        return (CompletionStage<?>) called.invoke(real, arguments);
                    } catch (ReflectiveOperationException e) {
                        throw new AssertionError(e);
                    }
                });
            };
            index = (GraphIndex)
                    Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {GraphIndex.class}, handler);
        }

        GraphPruner pruner() {
            return TestEnvironments.pruner(node.system(), node.settings, () -> index);
        }
    }

    private static Task<Integer> payment(String invoice) {
        return Task.call(Ops::numbered, invoice).effect();
    }

    private void fail(String graph) {
        Patience.failure(node.session()
                .submit(graph, Task.call(Ops::failUntil, graph, 2))
                .result());
        node.awaitAssert(() -> assertThat(node.state(graph)).isEqualTo("FAILED"));
    }

    @Test
    void graphsThatAreAskedForMeanwhileShareOneWrite() {
        List<GraphId> graphs =
                IntStream.range(0, 10).mapToObj(n -> new GraphId("batch-" + n)).toList();
        graphs.forEach(graph -> node.session().compute(graph.value(), payment(graph.value())));
        Gate gate = new Gate("giveUp");
        GraphPruner pruner = gate.pruner();

        CompletableFuture<GraphPruner.Outcome> first = pruner.prune(graphs.get(0));
        Patience.get(gate.reached);
        List<CompletableFuture<GraphPruner.Outcome>> others =
                graphs.stream().skip(1).map(pruner::prune).toList();
        gate.open.complete(null);

        assertThat(Patience.get(first)).isEqualTo(GraphPruner.Outcome.GONE);
        assertThat(others).allMatch(each -> Patience.get(each) == GraphPruner.Outcome.GONE);
        assertThat(gate.calls).hasValue(2);
    }

    @Test
    void theSmallHistoriesOfABatchAreReadTogetherAndALargeOneAfterThem() {
        List<GraphId> graphs =
                IntStream.range(0, 10).mapToObj(n -> new GraphId("read-" + n)).toList();
        graphs.forEach(graph -> node.session().compute(graph.value(), payment(graph.value())));
        node.session().compute("read-large", payment("x".repeat(20_000)));
        Gate reads = new Gate("events");
        GraphPruner pruner = reads.pruner();
        List<CompletableFuture<GraphPruner.Outcome>> outcomes = new ArrayList<>();
        // The pruner takes its next batch under this lock.
        synchronized (pruner) {
            graphs.forEach(graph -> outcomes.add(pruner.prune(graph)));
            outcomes.add(pruner.prune(new GraphId("read-large")));
        }

        node.awaitAssert(() -> assertThat(reads.calls).hasValue(11));
        reads.open.complete(null);

        assertThat(outcomes).allMatch(each -> Patience.get(each) == GraphPruner.Outcome.GONE);
        assertThat(reads.calls).as("the large history is read again").hasValueGreaterThan(11);
    }

    @Test
    void retentionStartsNoSupervisorAndLeavesOnlyTheNames() {
        Task<String> large = Task.call(Ops::text, "x", 300_000);
        node.session().compute("kept/large", large);
        int paid = node.session().compute("kept/paid", payment("retention"));
        NodeSettings.Storage storage = node.settings.storage();

        node.restart(TestSettings.in(storage.journal().getParent()).keeping(0).get(), () -> {});
        node.awaitAssert(() -> assertThat(node.session().admin().ids(true)).isEmpty());

        assertThat(node.supervisorsStarted()).isZero();
        assertThat(node.lastEvent("kept/paid")).isZero();
        assertThat(new CheckpointStore(storage.checkpoints()).graphs(graph -> true))
                .isEmpty();
        assertThat(node.session().compute("kept/paid", payment("retention"))).isEqualTo(paid);
        node.restart(node.settings, () -> assertThat(node.objections()).isEmpty());
    }

    @Test
    void whoeverAsksDuringAnyStepWaitsAndIsAnsweredByTheName() {
        List<String> steps = List.of("events", "giveUp", "deleteEvents", "forget");
        steps.forEach(step -> node.session().compute("asked-" + step, payment("asked during " + step)));
        fail("retried");
        node.restart();

        for (String step : steps) {
            assertThat(askDuring(step, "asked-" + step, client -> new GraphCommand.GetResult("result", client)))
                    .isInstanceOf(ClientReply.ResultInline.class);
            node.session().compute("asked-" + step, payment("asked during " + step));
            assertThat(Ops.runs("asked during " + step)).isEqualTo(1);
        }
        assertThat(askDuring("giveUp", "retried", client -> new GraphCommand.RetryGraph(1, "ada", client)))
                .isInstanceOfSatisfying(
                        ClientReply.Refused.class,
                        refused -> assertThat(refused.message()).contains("pruned"));
    }

    private ClientReply askDuring(String step, String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        Gate gate = new Gate(step);
        ActorTestKit kit = ActorTestKit.create(node.system());
        TestProbe<CatalogueCommand> catalogue = kit.createTestProbe();
        TestProbe<ClientReply> client = kit.createTestProbe();
        ActorRef<GraphCommand> actor = kit.spawn(Supervisors.behavior(
                graph, TestEnvironments.of(node.system(), node.settings, catalogue.ref(), PATIENCE, gate.index)));
        actor.tell(new GraphCommand.PruneGraph(ActorRecipient.of(catalogue.ref())));
        Patience.get(gate.reached);
        actor.tell(question.apply(ActorRecipient.of(client.ref())));
        gate.open.complete(null);
        catalogue.expectMessage(PATIENCE, new CatalogueCommand.GraphGone(graph));
        return client.receiveMessage(PATIENCE);
    }

    @Test
    void aGraphThatAnotherCoordinatorResumesAfterItWasReadIsNotPruned() {
        fail("resumed");
        Gate gate = new Gate("giveUp");
        CompletableFuture<GraphPruner.Outcome> outcome = gate.pruner().prune(new GraphId("resumed"));
        Patience.get(gate.reached);

        Patience.get(node.session().attach("resumed").retry("ada"));
        gate.open.complete(null);

        assertThat(Patience.get(outcome)).isEqualTo(GraphPruner.Outcome.UNSURE);
        assertThat(Patience.get(node.session().attach("resumed").result())).hasSize(1);
        assertThat(Patience.get(node.index().name(new GraphId("resumed")))).isEmpty();
    }

    @Test
    void aCrashBetweenAnyTwoStepsKeepsTheNameAndTheNextStartCompletesTheDeletion() {
        List<String> steps = List.of("deleteEvents", "forget");
        for (String step : steps) {
            node.session().compute("crashed-" + step, payment("crashed before " + step));
            Gate gate = new Gate(step);
            gate.pruner().prune(new GraphId("crashed-" + step));
            Patience.get(gate.reached);
            assertThat(node.state("crashed-" + step)).isEqualTo("DELETED");
        }

        node.restart(node.settings, () -> assertThat(node.objections()).isEmpty());

        for (String step : steps) {
            node.awaitAssert(() -> assertThat(node.state("crashed-" + step)).isEmpty());
            node.session().compute("crashed-" + step, payment("crashed before " + step));
            assertThat(Ops.runs("crashed before " + step)).isEqualTo(1);
        }
    }
}

package io.akkord.actors.index;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.NodeRuntime;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestEnvironments;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.admin.PendingTasks;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index answers for graphs that rest. */
class RestingGraphsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final GraphId ID = new GraphId("order:7");

    @TempDir
    Path directory;

    /** Submits the graph to a supervisor that passivates it at once. */
    private static void passivate(TestNode node, NodeSettings settings) {
        // Once the node's own catalogue has read the index, it does not learn of the graph, and wakes no second
        // supervisor.
        Patience.get(node.session().graphs());
        ActorTestKit kit = ActorTestKit.create(node.system());
        TestProbe<CatalogueCommand> catalogue = kit.createTestProbe();
        ActorRef<GraphCommand> supervisor = kit.spawn(Supervisors.behavior(
                ID.value(),
                TestEnvironments.of(
                        node.system(),
                        settings,
                        catalogue.ref(),
                        Duration.ofMillis(40),
                        JournalIndex.of(node.system()))));
        ValueCodec codec = new ValueCodec(AllowList.everything(), RestingGraphsTest.class.getClassLoader());
        byte[] segment = SegmentCodec.encode(new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT)
                .extend(Map.of("result", Task.awaiting("go", String.class))));
        supervisor.tell(new GraphCommand.SubmitGraph(
                1,
                SegmentCodec.digest(segment),
                GraphOptions.DEFAULT,
                false,
                7,
                segment,
                ActorRecipient.of(node.system().ignoreRef())));
        supervisor.tell(new GraphCommand.WakeGraph(ActorRecipient.of(catalogue.ref())));
        catalogue.expectTerminated(supervisor, PATIENCE);
    }

    @Test
    void theStatusOfAWaitingGraphComesFromTheIndexUntilItsHistoryGoesOn() {
        NodeSettings settings = TestSettings.in(directory).get();
        try (WorkerHost host = WorkerHost.start(settings, getClass().getClassLoader());
                TestNode node = TestNode.start(settings, host)) {
            passivate(node, settings);
            GraphIndex index = JournalIndex.of(node.system());
            RestingGraph written = IndexCodec.resting(
                            ID, Patience.get(index.resting(List.of(ID))).get(ID))
                    .orElseThrow();
            assertThat(written.status().state()).isEqualTo(GraphStatus.State.RUNNING);
            assertThat(written.status().message()).get().asString().contains("go");
            assertThat(written.wakeMillis()).isGreaterThan(System.currentTimeMillis());

            // Only the index knows this status.
            GraphStatus marked =
                    new GraphStatus(ID, GraphStatus.State.RUNNING, 1, 0, 0, 0, 0, 0, 1, 0, Optional.of("indexed"));
            byte[] entry =
                    IndexCodec.encode(new RestingGraph(marked, Long.MAX_VALUE, 0, Optional.empty(), written.details()));
            long last = node.session().admin().journal().highestSequenceNumber(GraphHistories.idOf(ID));
            assertThat(Patience.failure(index.rest(ID, last - 1, entry))).isInstanceOf(HistoryChangedException.class);
            Patience.get(index.rest(ID, last, entry));
            assertThat(Patience.get(node.session().attach(ID).status())).isEqualTo(marked);
            assertThat(search(node.session())).extracting(GraphSummary::status).containsExactly(marked);

            node.session().signal(ID, "go", "now");
            assertThat(Patience.get(index.resting(List.of(ID)))).isEmpty();
            assertThat(Patience.get(node.session().attach(ID).result())).containsValue("now");
            assertThat(search(node.session()))
                    .singleElement()
                    .satisfies(graph -> assertThat(graph.status().recorded()).isOne());
            node.session().admin().prune(ID, true);
            assertThat(search(node.session())).isEmpty();
        }
    }

    @Test
    void aSearchFailsRatherThanLeavingOutTheGraphsOfASilentCatalogue() {
        try (IndexedNode node = new IndexedNode(TestSettings.in(directory).get())) {
            TestProbe<CatalogueCommand> catalogue = TestProbe.create(node.system());
            catalogue.stop();
            TestProbe.create(node.system()).expectTerminated(catalogue.ref(), PATIENCE);
            GraphDirectory graphs = new GraphDirectory(
                    node.system(),
                    new GraphDirectory.Node(catalogue.ref(), (graph, command) -> {}, graph -> Optional.empty()));

            assertThat(Patience.failure(graphs.search(new AdminCommand.SearchGraphs(
                            GraphQuery.of(GraphQuery.Scope.ALL),
                            "",
                            10,
                            node.system().ignoreRef()))))
                    .hasStackTraceContaining("TimeoutException");
        }
    }

    @Test
    void aPauseOutlastsARestartAndKeepsSignalsForLater() {
        NodeSettings settings = TestSettings.in(directory).get();
        try (TestNode node = TestNode.startWithoutWorker(settings)) {
            passivate(node, settings);
            long epoch = Patience.get(node.session().attach(ID).status()).epoch();
            assertThat(node.session().admin().tasks().pending(ID).waiting())
                    .extracting(PendingTasks.Waiting::signal)
                    .containsExactly("go");
            assertThat(Patience.get(node.session().attach(ID).status()).epoch())
                    .as("a question begins no life")
                    .isEqualTo(epoch);
            node.session().admin().requests().pause(ID, "ada", "outage");
        }
        try (WorkerHost host = WorkerHost.start(settings, getClass().getClassLoader());
                TestNode node = TestNode.start(settings, host)) {
            node.session().compute(Task.call(Ops::constant));
            node.session().signal(ID, "go", "kept");
            GraphSummary paused = node.session().admin().describe(ID).orElseThrow();
            assertThat(paused.status().attribute(GraphStatus.PAUSED_SINCE)).isPresent();
            assertThat(paused.word()).isEqualTo("PAUSED");
            assertThat(paused.status().recorded() + paused.status().dispatched())
                    .isZero();
            node.session().admin().requests().unpause(ID, "ada");
            assertThat(Patience.get(node.session().attach(ID).result())).containsValue("kept");
        }
    }

    @Test
    void whatAnEndedProgramLeftIsFoundAndDescribedWithoutASupervisor() {
        NodeSettings settings = TestSettings.in(directory).get();
        try (TestNode node = TestNode.startWithoutWorker(settings)) {
            node.session().submit("running", Task.call(Ops::constant));
            passivate(node, settings);
        }
        ActorSystem<Void> system = TestNode.startSystem(settings.storage());
        AbandonedGraphs leftovers = AbandonedGraphs.thatWait();
        try (NodeRuntime runtime = NodeRuntime.start(system, settings, Optional.empty(), leftovers);
                ClusterSession session = runtime.session()) {
            assertThat(Patience.get(leftovers.found())).containsExactly(ID.value(), "running");
            assertThat(session.admin().describe(Patience.get(session.graphs(GraphFilter.ALL))))
                    .hasSize(2)
                    .allSatisfy(graph -> {
                        assertThat(graph.word()).isEqualTo("PAUSED");
                        assertThat(graph.submittedMillis()).isPositive();
                        assertThat(graph.status().message().orElseThrow()).contains("left this graph unfinished");
                    });
            assertThat(search(session)).extracting(GraphSummary::word).containsExactly("PAUSED", "PAUSED");
            assertThat(Statistics.get(system).supervisorsStarted()).isZero();
        } finally {
            system.terminate();
            Patience.get(system.getWhenTerminated());
        }
    }

    private static List<GraphSummary> search(ClusterSession session) {
        return session.admin().searchAll(GraphQuery.of(GraphQuery.Scope.ALL)).requireComplete().stream()
                .map(ListedGraph::summary)
                .toList();
    }
}

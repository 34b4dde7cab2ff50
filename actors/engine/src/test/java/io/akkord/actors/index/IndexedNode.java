package io.akkord.actors.index;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.GraphId;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node with a worker that tests of the index crash and start again on the same files. */
final class IndexedNode implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    final NodeSettings settings;
    private final WorkerHost host;
    private TestNode node;

    IndexedNode(NodeSettings settings) {
        this.settings = settings;
        this.host = WorkerHost.start(settings, getClass().getClassLoader());
        this.node = TestNode.start(settings, host);
    }

    /** Afterwards no graph has a supervisor. */
    void restart() {
        restart(settings, () -> {});
    }

    void restart(NodeSettings next, Runnable whileDown) {
        node.crash();
        whileDown.run();
        node = TestNode.start(next, host);
    }

    ActorSystem<Void> system() {
        return node.system();
    }

    ClusterSession session() {
        return node.session();
    }

    GraphIndex index() {
        return JournalIndex.of(node.system());
    }

    long supervisorsStarted() {
        return Statistics.get(node.system()).supervisorsStarted();
    }

    /** The name of the graph's state in the index; empty if it has none. */
    String state(String graph) {
        return Patience.get(index().states("", 10_000)).stream()
                .filter(each -> each.getKey().equals(new GraphId(graph).key()))
                .map(each -> each.getValue().name())
                .findFirst()
                .orElse("");
    }

    long lastEvent(String graph) {
        return Patience.get(index().events(new GraphId(graph), 1, 1)).lastEvent();
    }

    /** What {@code akkord journal verify} objects to; the node must be down. */
    List<Finding> objections() {
        NodeSettings.Storage storage = settings.storage();
        List<Finding> findings = new ArrayList<>();
        JournalCheck.run(storage.journal(), storage.snapshots(), storage.checkpoints(), id -> true, findings::add);
        findings.removeIf(finding -> finding.verdict() != Finding.Verdict.DAMAGED);
        return findings;
    }

    void awaitAssert(Runnable check) {
        TestProbe.create(node.system()).awaitAssert(PATIENCE, Duration.ofMillis(20), () -> {
            check.run();
            return true;
        });
    }

    @Override
    public void close() {
        node.close();
        host.close();
    }
}

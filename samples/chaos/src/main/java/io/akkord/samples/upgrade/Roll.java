package io.akkord.samples.upgrade;

import static io.akkord.samples.upgrade.MixedCluster.Node.COORDINATOR_1;
import static io.akkord.samples.upgrade.MixedCluster.Node.COORDINATOR_2;
import static io.akkord.samples.upgrade.MixedCluster.Node.COORDINATOR_3;
import static io.akkord.samples.upgrade.MixedCluster.Node.WORKER_1;
import static io.akkord.samples.upgrade.MixedCluster.Node.WORKER_2;

import io.akkord.api.AkkordException;
import io.akkord.samples.upgrade.MixedCluster.Node;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * The way of the drill. The last old node is a worker: so all coordinators are of the newer build when it turns back, and each
 * lasting graph is replayed by the former one. On the last way workers go first, so that they meet old coordinators only.
 */
final class Roll {

    private final Upgrade upgrade;
    private final MixedCluster cluster;
    private final List<Client> clients;
    private final RunningStream stream;

    Roll(Upgrade upgrade, MixedCluster cluster, List<Client> clients, RunningStream stream) {
        this.upgrade = upgrade;
        this.cluster = cluster;
        this.clients = clients;
        this.stream = stream;
    }

    void run() throws Exception {
        beginLasting("from-the-start");
        awaitGraphs();
        replace(upgrade.newer(), COORDINATOR_1, WORKER_1);
        askMixed();
        replace(upgrade.newer(), COORDINATOR_2, COORDINATOR_3);
        beginLasting("from-the-turn");
        upgrade.operator().attempt(upgrade.newer(), "list", "--cluster", cluster.addresses());
        awaitGraphs();
        drain(WORKER_1);
        replace(upgrade.former(), COORDINATOR_3, COORDINATOR_2, COORDINATOR_1);
        replace(upgrade.newer(), WORKER_1, WORKER_2, COORDINATOR_1, COORDINATOR_2, COORDINATOR_3);
        upgrade.operator().expect(upgrade.newer(), "journal", "list", "--cluster", cluster.addresses());
    }

    /** The last step, after which the former build cannot read the journal. Its client goes on. */
    void raiseVersion() throws Exception {
        upgrade.operator().expect(upgrade.newer(), "upgrade", "--cluster", cluster.addresses());
        beginLasting("from-the-raise");
        stream.awaitConversion();
        stream.awaitProgress();
        replace(upgrade.newer(), COORDINATOR_1, WORKER_1);
    }

    private void beginLasting(String name) throws IOException {
        for (Client client : clients) {
            client.beginLasting(name);
        }
    }

    /** Each build asks a coordinator of the other, and the newer one asks its own about the older nodes. */
    private void askMixed() throws Exception {
        Operator operator = upgrade.operator();
        String ofNewer = address(COORDINATOR_1);
        String ofFormer = address(COORDINATOR_2);
        operator.expect(upgrade.former(), "list", "--cluster", ofNewer);
        operator.expect(upgrade.newer(), "list", "--cluster", ofFormer);
        operator.attempt(upgrade.newer(), "nodes", "--cluster", ofFormer);
        if (operator.hasCommand(upgrade.newer(), "upgrade")) {
            // It must refuse while a node is too old, or the way back fails.
            operator.attempt(upgrade.newer(), "upgrade", "--cluster", ofNewer);
        }
        operator.expect(
                upgrade.newer(),
                "doctor",
                "--join",
                ofFormer,
                "--timeout",
                "60s",
                "--directory",
                upgrade.layout().root().toString());
        operator.expect(upgrade.newer(), "nodes", "--cluster", ofNewer);
        operator.expect(upgrade.newer(), "list", "--cluster", ofNewer);
        operator.attempt(upgrade.newer(), "drain", address(WORKER_2), "--dry-run", "--cluster", ofNewer);
    }

    private void replace(Build build, Node... nodes) throws Exception {
        for (Node node : nodes) {
            if (!cluster.process(node).stop()) {
                throw new AkkordException(node + " did not end when it was told to; read "
                        + cluster.process(node).log());
            }
            start(node, build);
        }
    }

    /** Ends a newer node by the former build's command, and starts a former one. */
    private void drain(Node node) throws Exception {
        upgrade.operator().require(upgrade.former(), "drain", address(node), "--cluster", cluster.addresses());
        // The command returns when the lease has ended, a moment before the process has left the cluster.
        while (cluster.process(node).isAlive()) {
            upgrade.deadline().pause(100);
        }
        start(node, upgrade.former());
    }

    private void start(Node node, Build build) throws Exception {
        cluster.start(node, build);
        awaitGraphs();
        upgrade.terminal()
                .say(String.format(
                        Locale.ROOT, "%5.0f s  %s is of %s", upgrade.deadline().seconds(), node, build));
    }

    /** Until each client has seen a graph end, and the stream has written a window, in the cluster as it is now. */
    private void awaitGraphs() throws Exception {
        int[] before = new int[clients.size()];
        for (int i = 0; i < before.length; i++) {
            before[i] = clients.get(i).ended();
        }
        stream.awaitProgress();
        for (int i = 0; i < before.length; i++) {
            clients.get(i).awaitEnded(before[i] + 1, upgrade.deadline());
        }
    }

    private String address(Node node) {
        return cluster.process(node).address().toString();
    }
}

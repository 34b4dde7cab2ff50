package io.akkord.samples.chaos.nemesis;

import io.akkord.samples.chaos.ground.Link;
import io.akkord.samples.chaos.ground.Networks;
import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.nemesis.HitNodes.Blow;
import io.akkord.samples.chaos.nemesis.HitNodes.Choice;
import io.akkord.samples.chaos.nemesis.Nemesis.Fault;
import io.akkord.samples.chaos.stage.Stage;
import java.util.List;
import java.util.function.Consumer;

/** Faults of what is between the nodes, and between them and the database. */
final class NetworkFaults {

    private static final int LONGEST_SECONDS = 30;
    private static final int KILOBITS_A_SECOND = 1024;

    private NetworkFaults() {}

    /** Nodes are cut off from all others, from the database and from clients, as by a pulled cable; among themselves they go on. */
    static Nemesis cutOff(String kind, Choice whom) {
        return new HitNodes(kind, Need.NETWORKS, 4, LONGEST_SECONDS, whom, (stage, nodes) -> {
            stage.terrain().networks().cutOff(nodes);
            return new Fault(
                    "cut off " + nodes, () -> stage.terrain().networks().join(nodes));
        });
    }

    /** Two nodes lose each other; everybody else still reaches both. */
    static Nemesis cutLink(String kind, Choice both) {
        return new HitNodes(
                kind, Need.NETWORKS, 8, LONGEST_SECONDS, both, (stage, nodes) -> deafen(stage, nodes, nodes, true));
    }

    /** What the first of two nodes sends to the second is lost. */
    static HitNodes cutOneWay(String kind, Choice both) {
        return new HitNodes(
                kind, Need.NETWORKS, 8, LONGEST_SECONDS, both, (stage, nodes) -> deafen(stage, nodes, nodes, false));
    }

    /** A coordinator and the others lose each other; the database, where two writers would meet, stays in reach of both. */
    static HitNodes cutCoordinators(String kind, Choice whom) {
        return new HitNodes(kind, Need.NETWORKS, 6, LONGEST_SECONDS, whom, (stage, nodes) -> {
            List<NodeId> others =
                    stage.nodes().all().stream().filter(NodeId::coordinator).toList();
            return deafen(stage, nodes, others, true);
        });
    }

    /** What a node sends to all others is lost, and it still hears them. */
    static Nemesis silence(String kind, Choice whom) {
        return new HitNodes(
                kind,
                Need.NETWORKS,
                6,
                LONGEST_SECONDS,
                whom,
                (stage, nodes) -> deafen(stage, nodes, stage.nodes().all(), false));
    }

    /** The others hear nothing of the first node, and it nothing of them if so both ways. */
    private static Fault deafen(Stage stage, List<NodeId> nodes, List<NodeId> all, boolean bothWays) {
        Networks networks = stage.terrain().networks();
        NodeId one = nodes.getFirst();
        List<NodeId> others = all.stream().filter(node -> !node.equals(one)).toList();
        others.forEach(other -> networks.deafen(one, other));
        if (bothWays) {
            others.forEach(other -> networks.deafen(other, one));
        }
        return new Fault(
                (bothWays ? "cut " : "lost all that is sent by ") + one + (bothWays ? " off from " : " to ") + others,
                () -> {
                    others.forEach(other -> networks.hear(one, other));
                    if (bothWays) {
                        others.forEach(other -> networks.hear(other, one));
                    }
                });
    }

    /** What a node sends goes out at 1 Mbit/s: results queue up, and heartbeats with them. */
    static Nemesis slow(String kind, Choice whom) {
        Blow slow = Blow.each(
                "slowed down",
                (stage, node) -> stage.terrain().networks().slow(node, KILOBITS_A_SECOND),
                (stage, node) -> stage.terrain().networks().hasten(node));
        return new HitNodes(kind, Need.NETWORKS, 10, LONGEST_SECONDS, whom, slow);
    }

    /** Messages to one node are delayed, lost, swapped or repeated, whole ones at a time. */
    static Nemesis disturb(String kind, String done, Consumer<Link> how) {
        Blow disturb = Blow.each(
                done + " messages to",
                (stage, node) -> how.accept(stage.terrain().link(node)),
                (stage, node) -> stage.terrain().link(node).clear());
        return new HitNodes(kind, Need.LINKS, 8, LONGEST_SECONDS, Whom::anybody, disturb);
    }

    /**
     * A coordinator's connections to the database carry nothing for a while, and then all that was held back: its writes arrive
     * late, perhaps after those of another.
     */
    static HitNodes cutDatabase(String kind, Choice whom) {
        Blow hold = Blow.each(
                "held back what goes to the database from",
                (stage, node) -> stage.terrain().relay(node).hold(),
                (stage, node) -> stage.terrain().relay(node).goOn());
        return new HitNodes(kind, Need.NOTHING, 5, 25, whom, hold);
    }
}

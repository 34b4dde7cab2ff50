package io.akkord.samples.chaos.nemesis;

import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.stage.Stage;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Whom a fault can hit: each a {@link HitNodes.Choice} among the nodes that no other fault has. */
final class Whom {

    private Whom() {}

    static List<NodeId> worker(Stage stage, SplittableRandom random) {
        return stage.nodes().anyFree(false, random).stream().toList();
    }

    static List<NodeId> coordinator(Stage stage, SplittableRandom random) {
        return stage.nodes().anyFree(true, random).stream().toList();
    }

    static List<NodeId> anybody(Stage stage, SplittableRandom random) {
        return random.nextBoolean() ? coordinator(stage, random) : worker(stage, random);
    }

    /** The coordinator that supervises a graph under way. */
    static List<NodeId> supervising(Stage stage, SplittableRandom random) {
        return stage.supervising().stream().toList();
    }

    /** That one, or any coordinator if there is none. */
    static List<NodeId> ratherSupervising(Stage stage, SplittableRandom random) {
        return stage.supervising().or(() -> stage.nodes().anyFree(true, random)).stream()
                .toList();
    }

    /** The coordinator that has the catalogue of open graphs. */
    static List<NodeId> cataloguing(Stage stage, SplittableRandom random) {
        return stage.cataloguing().stream().toList();
    }

    static List<NodeId> allCoordinators(Stage stage, SplittableRandom random) {
        return allOrNone(
                stage,
                stage.nodes().targets().stream().filter(NodeId::coordinator).toList());
    }

    static List<NodeId> everybody(Stage stage, SplittableRandom random) {
        return allOrNone(stage, stage.nodes().targets());
    }

    /** A fault of all nodes waits until no other fault holds any of them. It also hits those that are still starting. */
    private static List<NodeId> allOrNone(Stage stage, List<NodeId> nodes) {
        return nodes.stream().anyMatch(stage.nodes()::isHeld) ? List.of() : nodes;
    }

    /** A node and another one; nobody if there are no two. */
    static HitNodes.Choice both(HitNodes.Choice one, boolean otherCoordinates) {
        return (stage, random) -> one.choose(stage, random).stream()
                .flatMap(first -> {
                    List<NodeId> others = stage.nodes().free(otherCoordinates).stream()
                            .filter(node -> !node.equals(first))
                            .toList();
                    return others.isEmpty() ? Stream.of() : Stream.of(first, others.get(random.nextInt(others.size())));
                })
                .toList();
    }
}

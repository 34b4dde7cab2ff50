package io.akkord.samples.chaos.nemesis;

import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.stage.Stage;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** Something is done to some nodes and undone after a while; no other fault takes them meanwhile. */
record HitNodes(String kind, Need need, int shortestSeconds, int longestSeconds, Choice whom, Blow blow)
        implements Nemesis {

    /** Chooses nodes; none if there is nobody to be chosen now. */
    interface Choice {
        List<NodeId> choose(Stage stage, SplittableRandom random);
    }

    /** What is done to those that were chosen, and how it is undone. */
    interface Blow {
        Fault strike(Stage stage, List<NodeId> nodes);

        /** The same to each of them. */
        static Blow each(String done, BiConsumer<Stage, NodeId> strike, BiConsumer<Stage, NodeId> heal) {
            return (stage, nodes) -> {
                nodes.forEach(node -> strike.accept(stage, node));
                return new Fault(done + " " + nodes, () -> nodes.forEach(node -> heal.accept(stage, node)));
            };
        }
    }

    HitNodes lasting(int seconds) {
        return new HitNodes(kind, need, seconds, seconds, whom, blow);
    }

    @Override
    public Optional<Fault> start(Stage stage, SplittableRandom random) {
        List<NodeId> nodes = whom.choose(stage, random);
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        nodes.forEach(stage.nodes()::hold);
        Fault fault = blow.strike(stage, nodes);
        return Optional.of(new Fault(fault.what(), () -> {
            fault.heal().run();
            nodes.forEach(stage.nodes()::release);
        }));
    }
}

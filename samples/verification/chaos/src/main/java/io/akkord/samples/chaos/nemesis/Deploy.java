package io.akkord.samples.chaos.nemesis;

import io.akkord.samples.chaos.ground.NodeId;
import io.akkord.samples.chaos.stage.Stage;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Changed code of the workflows is installed. One worker is killed at once and the others later, so two versions run side by side. */
final class Deploy implements Nemesis {
    @Override
    public String kind() {
        return "deploy";
    }

    @Override
    public int shortestSeconds() {
        return 5;
    }

    @Override
    public int longestSeconds() {
        return 15;
    }

    @Override
    public Optional<Fault> start(Stage stage, SplittableRandom random) {
        List<NodeId> workers = stage.nodes().targets().stream()
                .filter(node -> !node.coordinator())
                .toList();
        if (!workers.stream().allMatch(stage.nodes()::isFree)) {
            return Optional.empty();
        }
        String change = stage.releases().installNext();
        List<NodeId> later = workers.subList(1, workers.size());
        later.forEach(stage.nodes()::hold);
        replace(stage, workers.subList(0, 1));
        return Optional.of(new Fault("deployed " + change, () -> replace(stage, later)));
    }

    private static void replace(Stage stage, List<NodeId> workers) {
        stage.nodes().kill(workers);
        workers.forEach(stage.nodes()::release);
    }
}

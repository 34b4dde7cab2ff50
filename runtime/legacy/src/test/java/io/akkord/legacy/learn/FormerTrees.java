package io.akkord.legacy.learn;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.internal.fitting.DatasetShards;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Builds the graphs of release 0.2, so that its unfinished trainings continue. They must not change in any task or argument. */
final class FormerTrees {

    private static final int TREES_A_GROUP = 10;
    private static final int LEAST_TURNS_OF_A_PILE = 3;

    private FormerTrees() {}

    static Task<Model> fit(Forest forest, Dataset data) {
        data.neededBy("a forest").numbers().labels();
        List<Task<Examples>> piles = data.dealt(
                Piles.count(data, forest.shardBytes().orElse(DatasetShards.USUAL_BYTES), forest.trees(), "trees"),
                forest.seed());
        int groups = piles.size() * (int) DatasetShards.needed(forest.trees() / piles.size(), TREES_A_GROUP);
        Growth chosen = forest.growth()
                .unlessGiven(
                        data.target().hasClasses() ? 1 / Math.sqrt(data.layout().width()) : 1);
        List<Task<List<Tree>>> grown = IntStream.range(0, groups)
                .mapToObj(i -> Task.combine(
                                Grove::grow,
                                Task.literal(new Grove(
                                        chosen,
                                        DatasetShards.piece(forest.trees(), groups, i),
                                        StableHash.draw(forest.seed(), i))),
                                piles.get(i % piles.size()))
                        .checkpointed())
                .toList();
        return model(data, true, grown);
    }

    static Task<Model> fit(Boosting boosting, Dataset data) {
        data.neededBy("boosting").numbers().labels();
        List<Task<Examples>> piles = data.dealt(
                Piles.count(data, boosting.shardBytes().orElse(DatasetShards.USUAL_BYTES), boosting.rounds(), "rounds"),
                boosting.seed());
        int turns = piles.size();
        int stretches = stretches(
                boosting, turns, Logits.outputs(data.target().classes().size()));
        List<Task<List<Tree>>> grown =
                new ArrayList<>(List.of(piles.get(0).map(Stretch::prior).checkpointed()));
        List<Task<double[]>> scores = new ArrayList<>();
        for (int i = 0; i < stretches; i++) {
            Task<Examples> pile = piles.get(i % turns);
            // A pile keeps its scores from its last turn, and gets only the trees that came since.
            Task<double[]> before = i < turns ? Task.literal(new double[0]) : scores.get(i - turns);
            scores.add(Task.combine(
                    Stretch::scores, pile, before, Task.gather(grown.subList(Math.max(0, i + 1 - turns), i + 1))));
            Stretch next = new Stretch(
                    boosting.growth().unlessGiven(1),
                    boosting.rate(),
                    DatasetShards.piece(boosting.rounds(), stretches, i),
                    StableHash.draw(boosting.seed(), i));
            grown.add(Task.combine(Stretch::grow, Task.literal(next), pile, scores.get(i))
                    .checkpointed());
        }
        return model(data, false, grown);
    }

    private static int stretches(Boosting boosting, int piles, int treesOfARound) {
        int fewest = (int) DatasetShards.needed(
                boosting.rounds(), Math.max(1, boosting.stretch().orElse(100) / treesOfARound));
        return piles == 1 ? fewest : Math.max(fewest, Math.min(boosting.rounds(), LEAST_TURNS_OF_A_PILE * piles));
    }

    private static Task<Model> model(Dataset data, boolean isForest, List<Task<List<Tree>>> grown) {
        return Task.combine(FormerModels::joined, Task.literal(data), Task.literal(isForest), Task.gather(grown));
    }
}

package io.akkord.legacy.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.tree.internal.lightgbm.BinnedRows;
import io.akkord.learn.tree.internal.lightgbm.Booster;
import io.akkord.learn.tree.internal.lightgbm.BoostingLoss;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import io.akkord.learn.tree.internal.lightgbm.UnitScaling;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Some rounds of boosting on one shard, for trainings that release 0.2 began. They continue from the scores of all earlier trees. */
public record Stretch(Growth growth, double rate, int rounds, long seed) {

    /** For workers: the round before the first, whose trees are one leaf each. */
    public static List<Tree> prior(Examples pile) {
        if (pile.classes().isEmpty()) {
            return List.of(Tree.leaf(UnitScaling.meanLabel(pile), pile.count()));
        }
        double[] weights = new double[pile.classes().size()];
        for (int row = 0; row < pile.count(); row++) {
            weights[DataAccess.INSTANCE.stratum(pile, row)] += pile.weight(row);
        }
        return DoubleStream.of(Logits.prior(weights))
                .mapToObj(score -> Tree.leaf(score, pile.count()))
                .toList();
    }

    /**
     * For workers.
     *
     * @param before none at first
     */
    public static double[] scores(Examples pile, double[] before, List<List<Tree>> since) {
        double[] scores = before.length == 0
                ? Rows.allocate(pile.count(), Logits.outputs(pile.classes().size()))
                : before.clone();
        Tree.addUp(since.stream().flatMap(List::stream).toList(), pile.rows(), scores);
        return scores;
    }

    /** For workers. */
    public List<Tree> grow(Examples pile, double[] scores) {
        int classes = pile.classes().size();
        if (classes == 0) {
            double[] residuals = IntStream.range(0, pile.count())
                    .mapToDouble(row -> pile.labels()[row] - scores[row])
                    .toArray();
            double unit = UnitScaling.unit(residuals);
            double[] labels =
                    DoubleStream.of(residuals).map(residual -> residual / unit).toArray();
            return boost("regression", pile, labels, new double[pile.count()]).stream()
                    .map(tree -> tree.times(unit))
                    .toList();
        }
        return boost(
                (classes == 2 ? "binary" : "multiclass num_class=" + classes) + BoostingLoss.BOUNDED_STEPS,
                pile,
                pile.labels(),
                scores);
    }

    private List<Tree> boost(String objective, Examples pile, double[] labels, double[] scores) {
        String parameters = growth.parameters(pile.count()) + " min_data_in_leaf=" + growth.leafRows()
                + " learning_rate=" + rate + " objective=" + objective;
        try (BinnedRows rows = BinnedRows.ofShard(pile.rows(), parameters, seed)) {
            rows.set("label", labels, 1);
            if (pile.weights().length > 0) {
                rows.set("weight", UnitScaling.weights(pile), 1);
            }
            int count = pile.count();
            rows.startAt(IntStream.range(0, scores.length)
                    .mapToDouble(at -> scores[at % count * (scores.length / count) + at / count])
                    .toArray());
            try (Booster booster = new Booster(rows, 1)) {
                int done = 0;
                while (done < rounds && booster.round()) {
                    done++;
                }
                return done == 0 ? List.of() : booster.treesFrom(0);
            }
        }
    }
}

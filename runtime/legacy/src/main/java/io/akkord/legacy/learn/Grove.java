package io.akkord.legacy.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.tree.internal.lightgbm.BinnedRows;
import io.akkord.learn.tree.internal.lightgbm.Booster;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import io.akkord.learn.tree.internal.lightgbm.UnitScaling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Some trees of a forest on one shard, for trainings that release 0.2 began.
 *
 * <p>LightGBM's own forests average Newton steps of log-odds, which are no probabilities and favour rare classes. So it only finds the
 * splits here, by least squares on a bootstrap sample, and {@link Leaves} gives each leaf the mean or the shares of classes of its rows.
 * For two classes that is the Gini index. For more, each tree gets a random number for each class as its label, which has the Gini
 * index as its expected gain (random projections of the output: Joly, Geurts and Wehenkel, 2014).
 */
public record Grove(Growth growth, int trees, long seed) {

    /** Of the mean weight: lighter leaves are not told from empty ones. */
    private static final double LEAST_WEIGHT = 1e-3;

    /** For workers. */
    public List<Tree> grow(Examples pile) {
        // Rows outside of the sample have no weight, so leaves are bounded by weight; and a gain that is only rounding
        // is none.
        String parameters =
                growth.parameters(pile.count()) + " objective=none min_data_in_leaf=0 min_gain_to_split=1e-9"
                        + " min_sum_hessian_in_leaf=" + (growth.leafRows() - 1 + LEAST_WEIGHT);
        Random random = new Random(seed);
        double[] weights = UnitScaling.weights(pile);
        double[] numbers = pile.classes().isEmpty() ? standardised(pile) : pile.labels();
        List<Tree> grown = new ArrayList<>();
        try (BinnedRows rows = BinnedRows.ofShard(pile.rows(), parameters, seed);
                Booster booster = new Booster(rows, 1)) {
            for (int i = 0; i < trees; i++) {
                double[] sample = bootstrap(weights, random);
                Tree splits = booster.fit(pile.classes().size() > 2 ? projected(pile, random) : numbers, sample);
                grown.addAll(new Leaves(splits, pile, sample).trees());
            }
        }
        return grown;
    }

    private static double[] bootstrap(double[] weights, Random random) {
        double[] sample = new double[weights.length];
        for (int draw = 0; draw < sample.length; draw++) {
            int row = random.nextInt(sample.length);
            sample[row] += weights[row];
        }
        return sample;
    }

    private static double[] standardised(Examples pile) {
        double mean = UnitScaling.meanLabel(pile);
        double[] centred =
                DoubleStream.of(pile.labels()).map(label -> label - mean).toArray();
        double unit = UnitScaling.unit(centred);
        return DoubleStream.of(centred).map(label -> label / unit).toArray();
    }

    /** The classes at equal distances, in a random order. */
    private static double[] projected(Examples pile, Random random) {
        List<Integer> places = new ArrayList<>(
                IntStream.range(0, pile.classes().size()).boxed().toList());
        Collections.shuffle(places, random);
        return DoubleStream.of(pile.labels())
                .map(label -> places.get((int) label))
                .toArray();
    }
}

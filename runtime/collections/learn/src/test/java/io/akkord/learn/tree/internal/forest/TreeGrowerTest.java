package io.akkord.learn.tree.internal.forest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Forest;
import io.akkord.learn.tree.TreeModel;
import io.akkord.learn.tree.internal.lightgbm.Growth;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import io.akkord.learn.tree.internal.rows.RowFile;
import io.akkord.learn.tree.internal.rows.RowSource;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeGrowerTest {

    private final Session session = new InlineSession();

    @Test
    void theFewLargestValuesOfAFeatureAreToldApartAtAnyOffset() {
        Rows amounts = Rows.of(
                20_000,
                1,
                IntStream.range(0, 20_000)
                        .mapToDouble(i -> 1.7e12 + i + (i < 19_980 ? 0 : 100))
                        .toArray());
        Function<double[], String> truth = row -> row[0] > 1.7e12 + 20_000 ? "fraud" : "fine";
        Model forest = session.compute(Forest.ofTrees(5).fit(Made.classes(session, amounts, 2, truth)));

        assertThat(Trials.accuracy(forest, amounts, truth)).isOne();
    }

    @Test
    void treesGrowUntilTheyArePureUnlessTheirLeavesAreLimited() {
        Dataset data = Made.numbers(session, Made.rows(10_000, 2, 1), 1, Trials::wave);
        ToIntFunction<Forest> leaves = forest ->
                ((TreeModel) session.compute(forest.fit(data))).trees().get(0).splits() + 1;

        assertThat(leaves.applyAsInt(Forest.ofTrees(1))).isGreaterThan(6000);
        assertThat(leaves.applyAsInt(Forest.ofTrees(1).withLeaves(4096))).isEqualTo(4096);
    }

    /** The columns are continuous, of few values or flags; they are dense, sparse or rare; and half of them have missing values. */
    private static double value(int column, Random random) {
        double value = column >= 6 && random.nextInt(10) == 0
                ? Double.NaN
                : column % 6 == 0 ? random.nextGaussian() : column % 2 == 0 ? random.nextInt(2) : random.nextInt(7) - 3;
        return column % 6 < 3 || random.nextInt(column % 6 < 5 ? 6 : 100) == 0 ? value : 0;
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void everySplitIsTheBestThatAnExhaustiveSearchFinds(int seed) {
        Random random = new Random(seed);
        Rows rows = Rows.of(
                300,
                12,
                IntStream.range(0, 3600)
                        .mapToDouble(at -> value(at % 12, random))
                        .toArray());
        Dataset data = seed % 3 == 0
                ? Made.numbers(session, rows, 2, row -> random.nextGaussian())
                : Made.classes(session, rows, 2, row -> "class " + random.nextInt(2 * (seed % 3)));
        int outputs = Logits.outputs(data.target().classes().size());
        int leafRows = seed < 3 ? 1 : 3;
        RankedRows ranked = new RankedRows(RowSource.of(session.compute(RowFile.ofAll(data, data))), () -> 1);
        Draws draws = new Draws(seed);
        int[] sample = IntStream.range(0, rows.count())
                .map(i -> ranked.sampler.draw(draws))
                .sorted()
                .toArray();

        Tree tree = new TreeGrower(ranked, Growth.of(1000, leafRows).unlessGiven(1), outputs).grow(seed);

        new Exhaustive(rows, ranked.labels, outputs, leafRows).check(tree, 0, sample);
    }

    private record Exhaustive(Rows rows, double[] labels, int outputs, int leafRows) {

        void check(Tree tree, int node, int[] sample) {
            double best = 0;
            for (int feature = 0; feature < rows.width(); feature++) {
                for (int row : sample) {
                    best = Math.max(best, gain(sample, left(feature, rows.at(row, feature), true)));
                    best = Math.max(best, gain(sample, left(feature, rows.at(row, feature), false)));
                }
            }
            if (node < 0) {
                assertThat(best).isCloseTo(0, within(1e-9));
                assertThat(tree.rows()[~node])
                        .isEqualTo(IntStream.of(sample).distinct().count());
                return;
            }
            IntPredicate isLeft =
                    left(tree.features()[node], tree.thresholds()[node], tree.decisions()[node] == Tree.decision(true));
            assertThat(gain(sample, isLeft)).isCloseTo(best, within(1e-9)).isCloseTo(tree.gains()[node], within(1e-9));
            check(tree, tree.left()[node], IntStream.of(sample).filter(isLeft).toArray());
            check(
                    tree,
                    tree.right()[node],
                    IntStream.of(sample).filter(isLeft.negate()).toArray());
        }

        private IntPredicate left(int feature, double threshold, boolean isMissingLeft) {
            return row -> Double.isNaN(rows.at(row, feature)) ? isMissingLeft : rows.at(row, feature) <= threshold;
        }

        private double gain(int[] sample, IntPredicate isLeft) {
            double[][] sums = new double[2][outputs];
            int[] counts = new int[2];
            int[] distinct = new int[2];
            for (int i = 0; i < sample.length; i++) {
                int side = isLeft.test(sample[i]) ? 0 : 1;
                sums[side][outputs == 1 ? 0 : (int) labels[sample[i]]] += outputs == 1 ? labels[sample[i]] : 1;
                counts[side]++;
                distinct[side] += i == 0 || sample[i] != sample[i - 1] ? 1 : 0;
            }
            return Math.min(distinct[0], distinct[1]) < leafRows
                    ? -1
                    : IntStream.range(0, outputs)
                                    .mapToDouble(k -> Math.pow(sums[0][k] / counts[0] - sums[1][k] / counts[1], 2))
                                    .sum()
                            * counts[0]
                            * counts[1]
                            / sample.length;
        }
    }

    @Test
    void anInterruptEndsTheGrowingOfATree() {
        Dataset data = Made.numbers(session, Made.rows(100, 2, 1), 1, Trials::wave);
        RankedRows ranked = new RankedRows(RowSource.of(session.compute(RowFile.ofAll(data, data))), () -> 1);
        TreeGrower grower = new TreeGrower(ranked, Growth.of(1000, 1).unlessGiven(1), 1);
        try {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> grower.grow(1)).isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
    }
}

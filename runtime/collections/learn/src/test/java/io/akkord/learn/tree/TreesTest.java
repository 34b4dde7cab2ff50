package io.akkord.learn.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.IdleSlots;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.learn.tree.internal.lightgbm.ModelText;
import io.akkord.learn.tree.internal.lightgbm.Objective;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class TreesTest {

    private static final Rows ROWS = Made.rows(2000, 4, 1);
    private static final Rows OTHERS = Made.rows(1000, 4, 2);
    private static final long THIRD_OF_THE_BYTES = 2000 * 6 * 8 / 3;

    private final Session session = new InlineSession();

    static List<Learner> learners() {
        return List.of(
                Forest.ofTrees(15),
                Forest.ofTrees(15).withShardBytes(THIRD_OF_THE_BYTES),
                Boosting.ofRounds(60),
                Boosting.ofRounds(60).withShardBytes(THIRD_OF_THE_BYTES));
    }

    private TreeModel fit(Learner learner, Dataset data) {
        return (TreeModel) session.compute(learner.fit(data));
    }

    @ParameterizedTest
    @MethodSource("learners")
    void twoClassesAreLearntFromTheFeaturesThatMatter(Learner learner) {
        Model model = fit(learner, Made.classes(session, ROWS, 3, Trials::disc));

        assertThat(Trials.accuracy(model, OTHERS, Trials::disc)).isGreaterThan(0.95);
        assertThat(model.importance().get("x0") + model.importance().get("x1")).isGreaterThan(0.8);
    }

    @ParameterizedTest
    @MethodSource("learners")
    void aValueThatWasNeverMissingGoesWithMostRowsAlsoAfterSaving(Learner learner, @TempDir Path folder) {
        // LightGBM alone would take it for 0, which is rare.
        Rows rows = Made.rows(2000, 1, 1);
        Model model = fit(learner, Made.classes(session, rows, 1, row -> Math.abs(row[0]) < 0.1 ? "rare" : "usual"));
        Model loaded = Models.load(Models.save(model, folder.resolve("model").toString()));

        assertThat(loaded.predict(Rows.of(new double[] {0})).label(0)).isEqualTo("rare");
        assertThat(loaded.predict(Rows.of(new double[] {Double.NaN})).label(0)).isEqualTo("usual");
    }

    @ParameterizedTest
    @MethodSource("learners")
    void theExportedTreesIncludeScalingAndImputation(Learner learner, @TempDir Path folder) {
        Dataset data = Made.numbers(session, withGaps(ROWS), 1, row -> Trials.wave(filled(row)));
        Model model = session.compute(Prepare.steps(Prepare.scale(), Prepare.impute("x0"))
                .then(learner)
                .fit(data));

        Model loaded = Models.load(Models.save(model, folder.resolve("model").toString()));

        assertThat(((PreparedModel) loaded).steps()).isEmpty();
        assertThat(loaded.predict(withGaps(OTHERS)).values())
                .isEqualTo(model.predict(withGaps(OTHERS)).values());
    }

    @Test
    void anExportThatLacksStepsSaysSoAndRenamesItsFeatures(@TempDir Path folder) {
        Learner learner = Prepare.steps(Prepare.pca(2)).then(Boosting.ofRounds(2));
        Models.save(session.compute(learner.fit(Made.classes(session, ROWS, 1, Trials::disc))), folder.toString());

        assertThat(folder.resolve("lightgbm.txt")).content().contains("feature_names=prepared_pc1 prepared_pc2");
        assertThat(folder.resolve("README.txt")).content().contains("do not include these steps: pca");
        assertThatThrownBy(() -> Models.load(folder + "/lightgbm.txt"))
                .hasMessageContaining("lacks these steps of its model: pca");
    }

    @Test
    void rowsBeyondTheWorkersMemoryAreShardedOnlyOnRequestAndTheModelSaysSo(@TempDir Path folder) {
        Dataset data = Made.classes(session, Made.rows(330_000, 1, 1), 4, row -> row[0] < 0 ? "low" : "high");
        Forest forest = Forest.ofTrees(3).withDepth(2);
        Boosting boosting = Boosting.ofRounds(3).withLeaves(2);

        for (Learner learner : List.of(forest, boosting)) {
            assertThatThrownBy(() -> Workers.fit(session, learner.fit(data), 16 << 20, 1))
                    .hasMessageContainingAll("withShardBytes", "2 shards");
            assertThat(fit(learner, data).shards()).isOne();
        }
        for (Learner learner : List.of(forest.withShardBytes(data.bytes()), boosting.withShardBytes(data.bytes()))) {
            TreeModel sharded = (TreeModel) Workers.fit(session, learner.fit(data), 16 << 20, 1);
            assertThat(sharded.predict(Rows.of(2, 1, new double[] {-0.5, 0.5})).values())
                    .containsExactly(1, 0);
            assertThat(((TreeModel) Models.load(Models.replace(sharded, folder.toString()))).shards())
                    .isEqualTo(2);
            assertThatThrownBy(() -> Workers.fit(session, learner.fit(data), 1 << 20, 1))
                    .hasMessageContaining("akkord.worker.working-memory is 1 MiB");
        }
    }

    @Test
    void theModelDoesNotDependOnTheIdleSlots() {
        Dataset data = Made.numbers(session, Made.rows(10_000, 10, 1), 2, Trials::wave);
        for (Learner learner : List.of(
                Forest.ofTrees(6).withDepth(4),
                Boosting.ofRounds(10).withFeatureShare(0.5).withValidationShare(0.1))) {
            TreeModel alone = (TreeModel) Workers.fit(session, learner.fit(data), 1 << 30, 1);
            TreeModel helped = (TreeModel) Workers.fit(session, learner.fit(data), 1 << 30, 4);

            assertThat(helped.text()).isEqualTo(alone.text());
            assertThat(helped.learningCurve()).isEqualTo(alone.learningCurve());
        }
    }

    @ParameterizedTest
    @MethodSource("learners")
    void severalClassesGetProbabilitiesThatAddUpToOne(Learner learner) {
        Model model = fit(learner, Made.classes(session, ROWS, 3, Trials::thirds));

        assertThat(Trials.accuracy(model, OTHERS, Trials::thirds)).isGreaterThan(0.92);
        assertThat(DoubleStream.of(model.predict(OTHERS).probabilities()).sum())
                .isCloseTo(OTHERS.count(), within(1e-9));
    }

    @ParameterizedTest
    @MethodSource("learners")
    void numbersAreLearntWhateverTheirOffsetAndUnit(Learner learner) {
        ToDoubleFunction<double[]> truth = row -> 1e-50 * (1e9 + Trials.wave(row));

        Model model = fit(learner, Made.numbers(session, ROWS, 3, truth));

        assertThat(Trials.error(model, OTHERS, truth)).isLessThan(0.13e-50);
    }

    @ParameterizedTest
    @MethodSource("learners")
    void theModelDoesNotDependOnHowRowsAreCutIntoPartitions(Learner learner) {
        assertThat(fit(learner, Made.classes(session, ROWS, 5, Trials::disc)).text())
                .isEqualTo(fit(learner, Made.classes(session, ROWS, 1, Trials::disc))
                        .text());
    }

    @ParameterizedTest
    @MethodSource("learners")
    void thatAValueIsMissingIsLearntFrom(Learner learner) {
        Function<double[], String> truth = row -> Double.isNaN(row[0]) ? "unknown" : "known";

        Model model = fit(learner, Made.classes(session, withGaps(ROWS), 2, truth));

        assertThat(Trials.accuracy(model, withGaps(OTHERS), truth)).isGreaterThan(0.99);
    }

    private static Rows withGaps(Rows rows) {
        return Rows.of(
                rows.count(),
                rows.width(),
                DoubleStream.of(rows.numbers())
                        .map(x -> Math.abs(x) < 0.2 ? Double.NaN : x)
                        .toArray());
    }

    @ParameterizedTest
    @MethodSource("learners")
    void rowsThatLookAlikeShareTheProbabilityByTheirWeights(Learner learner) {
        List<String> names = IntStream.range(0, 2000)
                .mapToObj(row -> row % 2 == 0 ? "light" : "heavy")
                .toList();
        double[] weights = IntStream.range(0, 2000)
                .mapToDouble(row -> row % 2 == 0 ? 1e-9 : 3e-9)
                .toArray();
        double[] halves =
                IntStream.range(0, 2000).mapToDouble(row -> row / 1000).toArray();
        Examples all = Examples.ofClasses(Rows.of(2000, 1, halves), names).weighted(weights);

        Model model = fit(learner, Made.of(session, Target.classes("kind"), all, 2));

        assertThat(model.predict(Rows.of(new double[] {1})).probability(0, "heavy"))
                .isCloseTo(0.75, within(0.02));
    }

    @ParameterizedTest
    @MethodSource("learners")
    void aClassThatMostPilesLackDisturbsNoOther(Learner learner) {
        Function<double[], String> truth = row -> row[0] == ROWS.at(0, 0) ? "single" : Trials.disc(row);

        assertThat(Trials.accuracy(fit(learner, Made.classes(session, ROWS, 2, truth)), OTHERS, truth))
                .isGreaterThan(0.94);
    }

    @Test
    void twoRowsWithoutADifferenceGiveTheMean() {
        Examples two = Examples.ofNumbers(Rows.of(2, 1, new double[2]), new double[] {1, 3});
        Dataset data = Made.of(session, Target.number("amount"), two, 1);

        assertThat(fit(Boosting.ofRounds(5), data).predict(two.rows()).values()).containsExactly(2, 2);
        assertThat(fit(Forest.ofTrees(50), data).predict(two.rows()).values()[0])
                .isCloseTo(2, within(0.4));
    }

    @Test
    void boostingInStretchesPredictsWhatOneStretchDoes() {
        Dataset data = Made.classes(session, ROWS, 1, Trials::thirds);

        TreeModel stretched = fit(Boosting.ofRounds(12).withStretch(15), data);

        assertThat(stretched.trees()).hasSize(3 * 13);
        assertThat(stretched.predict(ROWS).probabilities())
                .containsExactly(fit(Boosting.ofRounds(12), data).predict(ROWS).probabilities(), within(1e-6));
    }

    @Test
    void aForestHasAsManyTreesAsWereAskedForAndNoneIsDeeper() {
        Forest forest = Forest.ofTrees(37).withDepth(2).withShardBytes(THIRD_OF_THE_BYTES);

        assertThat(fit(forest, Made.classes(session, ROWS, 1, Trials::disc)).trees())
                .hasSize(37)
                .allMatch(tree -> tree.splits() <= 3);
    }

    @Test
    void pilesThatNoTreeWouldSeeAreRefused() {
        Dataset data = Made.classes(session, ROWS, 1, Trials::disc);

        assertThatThrownBy(() ->
                        Forest.ofTrees(2).withShardBytes(THIRD_OF_THE_BYTES).fit(data))
                .isInstanceOf(LearnException.class)
                .hasMessageContaining("give at least 3 trees");
    }

    @Test
    void badSettingsAreRefusedAtOnce() {
        assertThatThrownBy(() -> Forest.ofTrees(9).withDepth(0)).hasMessage("the depth of a tree is 0; give 1 or more");
        assertThatThrownBy(() -> Boosting.ofRounds(9).withRate(Double.NaN))
                .hasMessageStartingWith("the learning rate is NaN");
    }

    @Test
    void anInterruptEndsTheWorkOfIdleSlots() {
        AtomicInteger done = new AtomicInteger();
        try {
            assertThatThrownBy(() -> IdleSlots.forEach(100, () -> 1, () -> item -> {
                        done.incrementAndGet();
                        Thread.currentThread().interrupt();
                    }))
                    .isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(done).hasValue(1);
    }

    @Test
    void lightGbmAndALoadedModelPredictTheSameWhateverFeaturesAreCalled(@TempDir Path folder) throws Exception {
        Layout layout = Layout.of(List.of("a b", "a_b", "{\"größe\":\nTree=1}", ""), List.of());
        Function<double[], String> two = row -> Double.isNaN(row[2]) ? "in" : Trials.disc(row);
        Rows asked = withGaps(OTHERS);
        List<Object> arguments =
                new ArrayList<>(List.of(Trials.csv(folder.resolve("rows.csv"), Examples.unlabelled(asked))));
        List<double[]> ours = new ArrayList<>();
        for (Dataset data : List.of(
                Made.classes(session, withGaps(ROWS), 1, two),
                Made.classes(session, withGaps(ROWS), 1, row -> Trials.thirds(filled(row))),
                Made.numbers(session, withGaps(ROWS), 1, row -> Trials.wave(filled(row))))) {
            for (Learner learner : List.of(
                    Forest.ofTrees(12).withDepth(6), Boosting.ofRounds(6).withStretch(4))) {
                TreeModel fitted = fit(learner, data);
                Model named = new TreeModel(layout, fitted.target(), fitted.isForest(), fitted.trees());
                String saved =
                        Models.save(named, folder.resolve("model" + ours.size()).toString());
                assertThat(asLightGbm(Models.load(saved).predict(asked))).isEqualTo(asLightGbm(named.predict(asked)));
                arguments.add(saved);
                ours.add(asLightGbm(named.predict(asked)));
            }
        }

        List<String> theirs = Python.run("lightgbm_predicts.py", arguments.toArray());

        assertThat(theirs).hasSameSizeAs(ours);
        for (int i = 0; i < ours.size(); i++) {
            assertThat(Trials.numbers(theirs.get(i))).as("model " + i).containsExactly(ours.get(i), within(1e-12));
        }
    }

    private static double[] filled(double[] row) {
        return DoubleStream.of(row).map(x -> Double.isNaN(x) ? 0 : x).toArray();
    }

    private static double[] asLightGbm(Predictions said) {
        return switch (said.target().classes().size()) {
            case 0 -> said.values();
            case 2 ->
                IntStream.range(0, said.count())
                        .mapToDouble(row -> said.probabilities()[2 * row + 1])
                        .toArray();
            default -> said.probabilities();
        };
    }

    @Test
    void aDamagedTextIsRefused() {
        TreeModel model = fit(Forest.ofTrees(2).withDepth(3), Made.classes(session, ROWS, 1, Trials::disc));
        String text = model.text();

        assertThat(List.of(
                        "",
                        text.substring(0, text.length() / 2),
                        text.replace("average_output\n", ""),
                        text.replaceFirst("left_child=\\d+", "left_child=0"),
                        text.replaceFirst("split_feature=\\d+", "split_feature=4"),
                        text.replaceFirst("num_leaves=\\d+", "num_leaves=2000000000"),
                        text.replaceFirst("decision_type=\\d+", "decision_type=1"),
                        text.replaceFirst("leaf_value=\\S+", "leaf_value=x")))
                .allSatisfy(damaged -> assertThatThrownBy(() ->
                                new ModelText(model.layout(), model.target(), true, new Objective("")).read(damaged))
                        .isInstanceOf(LearnException.class)
                        .hasMessageContaining("is damaged"));
    }

    @ParameterizedTest
    @MethodSource("learners")
    void oneHeavyRowDoesNotHideTheOthers(Learner learner) {
        List<String> names = IntStream.range(0, 2000)
                .mapToObj(row -> Trials.thirds(ROWS.row(row)))
                .toList();
        Dataset data = withOneHeavyRow(Target.classes("kind"), Examples.ofClasses(ROWS, names));

        assertThat(Trials.accuracy(fit(learner, data), OTHERS, Trials::thirds)).isGreaterThan(0.85);

        assertThat(Trials.error(fit(learner, wavesWithOneHeavyRow()), OTHERS, Trials::wave))
                .isLessThan(0.2);
    }

    @Test
    void lightRowsCountByTheirWeightsBesideAHeavyOneAndAmongThemselves() {
        Rows halves = Rows.of(
                2000,
                1,
                IntStream.range(0, 2000).mapToDouble(row -> row < 1000 ? 0 : 1).toArray());
        double[] labels = IntStream.range(0, 2000).mapToDouble(row -> row % 2).toArray();
        double[] weights = IntStream.range(0, 2000)
                .mapToDouble(row -> row == 0 ? 1e6 : 1 + 2 * labels[row])
                .toArray();
        Dataset data = Made.of(
                session,
                Target.number("odd"),
                Examples.ofNumbers(halves, labels).weighted(weights),
                2);

        double[] means = fit(Forest.ofTrees(50), data)
                .predict(Rows.of(2, 1, new double[] {0, 1}))
                .values();

        assertThat(means[0]).isCloseTo(0.0015, within(0.0001));
        assertThat(means[1]).isCloseTo(0.75, within(0.01));
    }

    @Test
    void aWeightedQuantileIsNotExtrapolatedBeyondTheLabels() {
        Rows groups = Rows.of(
                120,
                1,
                IntStream.range(0, 120).map(row -> row / 40).asDoubleStream().toArray());
        double[] labels = IntStream.range(0, 120)
                .mapToDouble(row -> 4 * groups.at(row, 0) + 500 * Math.max(0, row % 40 - 36))
                .toArray();
        double[] weights = IntStream.range(0, 120)
                .mapToDouble(row -> 1 + (row * 7 % 100) / 10.0)
                .toArray();
        Dataset data = Made.of(
                session,
                Target.number("claim"),
                Examples.ofNumbers(groups, labels).weighted(weights),
                1);

        assertThat(DoubleStream.of(fit(Boosting.ofRounds(60).withQuantileLoss(0.9), data)
                        .predict(groups)
                        .values()))
                .allMatch(value -> value >= 0 && value <= 508);
    }

    @Test
    void theAbsoluteLossDoesNotDivergeWithVeryUnevenWeights() {
        assertThat(Trials.error(
                        fit(Boosting.ofRounds(60).withAbsoluteLoss(), wavesWithOneHeavyRow()), OTHERS, Trials::wave))
                .isLessThan(0.2);
    }

    private Dataset wavesWithOneHeavyRow() {
        double[] waves = IntStream.range(0, ROWS.count())
                .mapToDouble(row -> Trials.wave(ROWS.row(row)))
                .toArray();
        return withOneHeavyRow(Target.number("wave"), Examples.ofNumbers(ROWS, waves));
    }

    private Dataset withOneHeavyRow(Target target, Examples examples) {
        double[] weights = IntStream.range(0, examples.count())
                .mapToDouble(row -> row == 0 ? 1e6 : 1)
                .toArray();
        return Made.of(session, target, examples.weighted(weights), 2);
    }
}

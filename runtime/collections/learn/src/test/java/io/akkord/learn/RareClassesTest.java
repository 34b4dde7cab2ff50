package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.ClassWeighting;
import io.akkord.learn.evaluate.CrossValidation;
import io.akkord.learn.evaluate.Curve;
import io.akkord.learn.evaluate.Echo;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.PermutationImportance;
import io.akkord.learn.evaluate.Scorer;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.ClassWeights;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ThresholdLearner;
import io.akkord.learn.model.ThresholdModel;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.search.Search;
import io.akkord.learn.search.SearchResult;
import io.akkord.learn.search.Space;
import io.akkord.learn.search.Values;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RareClassesTest {

    private static final Learner LOGISTIC = LogisticRegression.ofCost(1);

    private final Session session = new InlineSession();
    private final Dataset payments =
            Made.classes(session, Made.rows(200, 2, 1), 2, row -> row[0] > 0.8 ? "fraud" : "fine");

    @AfterEach
    void close() {
        session.close();
    }

    /** Without a telling feature, the probability of a class is its share of the weight. */
    private double shareOfB(Learner learner, Dataset data) {
        return session.compute(learner.fit(data))
                .predict(Rows.of(new double[1]))
                .probability(0, "b");
    }

    @Test
    void classWeightsMultiplyTheWeightsOfTheTrainingRows() {
        ArrayData rows = Datasets.in(session).of(new double[4][1]);
        Dataset weighted = rows.weights(1, 2, 3, 2).classes("a", "a", "a", "b");

        assertThat(shareOfB(
                        ClassWeights.balanced(LOGISTIC),
                        rows.classes("a", "a", "a", "b").sample(0.5, 1)))
                .isCloseTo(0.5, within(1e-4));
        assertThat(shareOfB(ClassWeights.balanced(LOGISTIC), weighted)).isCloseTo(0.5, within(1e-4));
        assertThat(shareOfB(ClassWeights.of(LOGISTIC, Map.of("b", 9.0)), weighted))
                .isCloseTo(0.75, within(1e-4));
        assertThatThrownBy(() -> ClassWeights.of(LOGISTIC, Map.of("B", 9.0)).fit(weighted))
                .hasMessageContaining("no class \"B\"");
    }

    @Test
    void anEvaluationWithinAWeightedLearnerIgnoresTheClassWeights() {
        Dataset weighted = ClassWeighting.added(payments, List.of(1.0, 50.0));

        assertThat(DoubleStream.of(session.compute(Evaluation.of(LOGISTIC.fit(weighted), weighted))
                                .confusion()
                                .cells())
                        .sum())
                .isEqualTo(200);
    }

    @Test
    void aThresholdFromTheCurveGivesItsRecallAndIsSavedWithTheModel(@TempDir Path folder) {
        Model plain = session.compute(Prepare.steps(Prepare.scale())
                .then(ThresholdLearner.of(LOGISTIC, "fraud", 0.9))
                .fit(payments));
        Evaluation before = session.compute(Evaluation.of(plain, payments));
        Model tuned = ThresholdModel.of(plain, "fraud", before.curve("fraud").thresholdForRecall(1));

        Evaluation after = session.compute(Evaluation.of(Models.load(Models.save(tuned, folder.toString())), payments));

        assertThat(Metric.recall("fraud").of(before)).isZero();
        assertThat(Metric.recall("fraud").of(after)).isOne();
        assertThat(Metric.precision("fraud").of(after)).isGreaterThan(0.8);
        assertThat(folder.resolve("model.json")).content().contains("\"version\" : 3");
        assertThat(folder.resolve("README.txt")).content().contains("decision threshold");
    }

    @Test
    void treesAreLoadedWithTheirThresholdAndTheirFeatureNames(@TempDir Path folder) {
        Model model = session.compute(
                ThresholdLearner.of(Boosting.ofRounds(2), "fraud", 0).fit(payments));

        Model loaded = Models.load(Models.save(model, folder.toString()));

        assertThat(loaded.layout()).isEqualTo(model.layout());
        assertThat(loaded.predict(Rows.of(new double[2])).label(0)).isEqualTo("fraud");
    }

    @Test
    void belowTheThresholdTheMostProbableOtherClassIsPredicted() {
        Model echo = new Echo(Layout.ofShape(3), new Target(Target.Kind.CLASSES, "y", List.of("a", "b", "c")));

        assertThat(ThresholdModel.of(echo, "a", 0.8)
                        .predict(Rows.of(new double[] {0.7, 0.1, 0.2}, new double[] {0.8, 0.1, 0.1}))
                        .values())
                .containsExactly(2, 0);
    }

    @Test
    void aSearchAndAnImportanceGoByAMetricOfOneClassOrOfTheUser() {
        double price = 10;
        Scorer missed = Metric.loss(
                "missed",
                (truth, predicted) -> price
                        * IntStream.range(0, truth.count())
                                .filter(row -> truth.labels()[row] > predicted.values()[row])
                                .count());
        Search search = Search.grid(Space.of(ThresholdLearner.of(LOGISTIC, "fraud", 0.5))
                        .vary("threshold", ThresholdLearner::withThreshold, Values.of(0.9, 0.1)))
                .withFolds(2);

        for (Scorer metric : List.of(missed, Metric.recall("fraud"))) {
            SearchResult found =
                    session.compute(search.withMetric(metric).withSeed(1).run(payments));
            assertThat(found.best().toString()).contains(metric.toString()).endsWith("threshold=0.1");
            assertThat(found.best().metric()).isNull();
            assertThat(found.best().scorer()).map(Scorer::toString).contains(metric.toString());
            assertThat(PermutationImportance.by(metric).metric()).isNull();
            assertThat(session.compute(PermutationImportance.by(metric)
                                    .withRepeats(2)
                                    .of(Task.literal(found.model()), payments))
                            .get("x0"))
                    .isGreaterThan(0.3);
        }
        CrossValidation never =
                session.compute(CrossValidation.of(ThresholdLearner.of(LOGISTIC, "fraud", 1), payments, 2, missed));
        assertThat(never.mean(missed)).isEqualTo(price * payments.counts().get(1) / 2);
        assertThatThrownBy(() -> missed.of(never.pooled())).hasMessageContaining("was not computed");
    }

    @Test
    void aThresholdIsTheBestOfThoseThatReachThePrecisionOrTheRecall() {
        Rows chances = Rows.of(DoubleStream.of(0.9, 0.8, 0.7, 0.6, 0.4, 0.3, 0.2)
                .mapToObj(chance -> new double[] {1 - chance, chance})
                .toArray(double[][]::new));
        Dataset data = Made.of(
                session,
                Target.classes("y"),
                Examples.ofClasses(chances, List.of("a", "b", "b", "b", "a", "a", "b")),
                2);

        Curve curve = session.compute(Evaluation.of(Echo.of(data), data)).curve("b");

        assertThat(curve.thresholds()).containsExactly(Double.POSITIVE_INFINITY, 0.9, 0.8, 0.7, 0.6, 0.4, 0.3, 0.2);
        assertThat(curve.thresholdForPrecision(0.75)).isEqualTo(0.6);
        assertThat(curve.thresholdForPrecision(0.55)).isEqualTo(0.2);
        assertThat(curve.thresholdForRecall(0.25)).isEqualTo(0.6);
        assertThatThrownBy(() -> curve.thresholdForPrecision(0.8)).hasMessageContaining("a precision of 0.8");
    }

    @Test
    void moreIsBetterForScoresAndLessForLosses() {
        assertThat(List.of(
                        Metric.score("own", (truth, predicted) -> 0.0),
                        Metric.averagePrecision("fraud"),
                        Metric.macroAveragePrecision()))
                .allMatch(metric -> metric.merit(0.9) > metric.merit(0.1));
        assertThat(List.of(Metric.pinballLoss(0.9), Metric.poissonDeviance()))
                .allMatch(metric -> metric.merit(0.9) < metric.merit(0.1));
    }

    @Test
    void theFactorOfAClassAppliesAfterBalancingAlsoInAForest() {
        Dataset data = Datasets.in(session)
                .of(new double[1000][1])
                .classes(IntStream.range(0, 1000)
                        .mapToObj(row -> row % 10 == 0 ? "b" : "a")
                        .toArray(String[]::new));

        assertThat(shareOfB(ClassWeights.balanced(LOGISTIC).withWeight("b", 3), data))
                .isCloseTo(0.75, within(1e-4));
        assertThat(shareOfB(ClassWeights.balanced(Forest.ofTrees(10)).withWeight("b", 3), data))
                .isCloseTo(0.75, within(0.02));
    }
}

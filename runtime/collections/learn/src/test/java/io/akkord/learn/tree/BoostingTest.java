package io.akkord.learn.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Datasets;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.TableData;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.evaluate.CrossValidation;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.search.Search;
import io.akkord.learn.search.Space;
import io.akkord.learn.svm.Svm;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class BoostingTest {

    private static final Rows ROWS = Made.rows(2000, 3, 1);

    private final Session session = new InlineSession();
    private final Random noise = new Random(1);

    /** The shop alone decides the class. */
    private Dataset orders(int count, int shops) {
        List<String> names =
                IntStream.range(0, count).mapToObj(i -> "shop" + i % shops).toList();
        Examples all = Examples.ofClasses(
                new Rows(count, 0, new double[0], List.of(names)),
                IntStream.range(0, count)
                        .mapToObj(i -> i % 2 == 0 ? "late" : "punctual")
                        .toList());
        return new Intake(session, Layout.of(List.of(), List.of("shop")), Target.classes("delivery"))
                .given(List.of(all));
    }

    @Test
    void hundredsOfCategoriesAreLearntOneHotAndAsTexts(@TempDir Path folder) {
        Split split = orders(30_000, 600).split(0.2, 1);
        for (Learner learner : List.of(
                Prepare.steps(Prepare.oneHot("shop")).then(Boosting.ofRounds(20)),
                Boosting.ofRounds(20),
                Forest.ofTrees(3))) {
            Model model =
                    Models.load(Models.replace(session.compute(learner.fit(split.training())), folder.toString()));

            assertThat(session.compute(Evaluation.of(model, split.test())).accuracy())
                    .isGreaterThan(0.96);
            Predictions unknown = Models.allowingUnknownCategories(model)
                    .predict(new Rows(2, 0, new double[0], List.of(List.of("unseen", ""))));
            assertThat(unknown.probabilities()[0]).isBetween(0.0, 1.0).isEqualTo(unknown.probabilities()[2]);
        }
    }

    @Test
    void aTextThatOnlyNamesTheRowIsRefused() {
        assertThatThrownBy(() -> session.compute(Boosting.ofRounds(1)
                        .fit(orders(2000, 2000).split(0.2, 1).training())))
                .hasMessageContaining("\"shop\" has more than 1000 different values");
    }

    @Test
    void oneSplitSeparatesNumbersThatAreCategories() {
        Rows codes = Rows.of(
                4000,
                1,
                IntStream.range(0, 4000).mapToDouble(i -> 10_000 + i % 20).toArray());
        Function<double[], String> truth = row -> row[0] % 2 == 0 ? "even" : "odd";
        Learner stump = Boosting.ofRounds(1).withLeaves(2).withCategories("x0");

        assertThat(Trials.accuracy(session.compute(stump.fit(Made.classes(session, codes, 2, truth))), codes, truth))
                .isOne();
    }

    @Test
    void flagsThatFiveOfManyRowsHaveAreFound() {
        Rows rows = Rows.of(100_000, 10, new double[1_000_000]);
        IntStream.range(0, 50).forEach(i -> rows.values()[i * 1997 * 10 + i % 10] = 1);
        Function<double[], String> truth = row -> Arrays.equals(row, new double[10]) ? "fine" : "broken";
        Model model = session.compute(
                Boosting.ofRounds(12).withRate(0.3).withLeafRows(1).fit(Made.classes(session, rows, 2, truth)));

        assertThat(Trials.accuracy(model, rows, truth)).isOne();
    }

    @Test
    void earlyStoppingKeepsTheBestRoundAndReportsTheTrueLosses(@TempDir Path folder) {
        Split split = Made.numbers(session, ROWS, 2, row -> 1000 * (row[0] + noise.nextGaussian()))
                .split(0.3, 1);
        Boosting boosting =
                Boosting.ofRounds(200).withStretch(7).withEarlyStopping(9).withValidation(split.test());
        Model model =
                session.compute(Prepare.steps(Prepare.scale()).then(boosting).fit(split.training()));
        LearningCurve curve = Models.load(Models.save(model, folder.toString()))
                .learningCurve()
                .orElseThrow();

        assertThat(curve.validation()).hasSize(curve.kept() + 9);
        assertThat(Math.sqrt(Collections.min(curve.validation())))
                .isCloseTo(session.compute(Evaluation.of(model, split.test())).rmse(), within(1e-3));
        assertThat(Math.sqrt(curve.training().get(curve.kept() - 1)))
                .isCloseTo(
                        session.compute(Evaluation.of(model, split.training())).rmse(), within(1e-3));
    }

    @Test
    void earlyStoppingOfClassesSetsATenthOfTheRowsAside() {
        Dataset data =
                Made.classes(session, ROWS, 2, row -> Trials.thirds(new double[] {row[0], noise.nextGaussian()}));
        Model model =
                session.compute(Boosting.ofRounds(10_000).withEarlyStopping(3).fit(data));

        assertThat(Collections.min(model.learningCurve().orElseThrow().validation()))
                .isCloseTo(
                        session.compute(Evaluation.of(model, data.split(0.1, 0).test()))
                                .logLoss(),
                        within(1e-9));
    }

    @Test
    void eachLossPredictsWhatLightGbmDoesWithIt(@TempDir Path folder) throws Exception {
        Dataset data = Made.numbers(session, ROWS, 3, row -> Math.exp(row[0] + noise.nextGaussian() / 2));
        List<String> theirs =
                Python.run("lightgbm_fits.py", Trials.csv(folder.resolve("rows.csv"), session.compute(data.whole())));
        Boosting plain = Boosting.ofRounds(20).withLeaves(4).withStretch(8);
        List<Boosting> ours =
                List.of(plain, plain.withAbsoluteLoss(), plain.withQuantileLoss(0.9), plain.withPoissonLoss());

        for (int i = 0; i < ours.size(); i++) {
            Model model = Models.load(Models.save(session.compute(ours.get(i).fit(data)), folder + "/model" + i));
            double[] predicted = model.predict(ROWS).values();
            double[] expected = Trials.numbers(theirs.get(i));
            assertThat(IntStream.range(0, expected.length)
                            .mapToDouble(row -> Math.abs(predicted[row] - expected[row]))
                            .average()
                            .orElseThrow())
                    .as("loss " + i)
                    .isLessThan(0.01);
        }
    }

    @Test
    void labelsThatDoNotFitTheLossAreRefused() {
        Boosting counts = Boosting.ofRounds(2).withPoissonLoss();

        assertThatThrownBy(() -> session.compute(counts.fit(Made.numbers(session, ROWS, 1, Trials::wave))))
                .hasMessageContaining("needs labels of 0 or more");
        assertThatThrownBy(() -> counts.fit(Made.classes(session, ROWS, 1, Trials::disc)))
                .hasMessageContaining("needs a number");
    }

    @Test
    void aBareTextFindsColumnsWithBlanksAndTakesNamesForItsClasses() {
        Table flats = Tables.in(session)
                .sql("select i as \"living area\", if(i < 50, 'small', 'large') as size from range(100) t(i)");
        TreeModel own = (TreeModel) session.compute(Boosting.ofRounds(2)
                .withLeafRows(1)
                .fit(Datasets.in(session).of(flats).classes("size")));
        Model named = Models.withClasses(TreeModel.ofText(own.text()), List.of("large", "small"));

        assertThat(named.layout().names()).containsExactly("living_area");
        assertThat(Inference.of(session, named)
                        .predict(flats)
                        .where("prediction = size")
                        .count())
                .isEqualTo(100);
    }

    @Test
    void aClassThatIsRarerThanABinIsFound() {
        Rows amounts =
                Rows.of(40_000, 1, IntStream.range(0, 40_000).asDoubleStream().toArray());
        Dataset data = Made.classes(session, amounts, 2, row -> row[0] >= 39_950 ? "fraud" : "fine");

        assertThat(session.compute(Evaluation.of(Boosting.ofRounds(20).fit(data), data))
                        .confusion()
                        .f1("fraud"))
                .isGreaterThan(0.9);
    }

    @Test
    void learnersThatSetRowsAsideTakeAVocabularyBeyondWhatATaskMayReturn() {
        List<String> texts = IntStream.range(0, 100)
                .mapToObj(row -> IntStream.range(0, 30)
                        .mapToObj(i -> "word".repeat(25) + (30 * row + i))
                        .collect(Collectors.joining(" ", row % 2 == 0 ? "good ".repeat(20) : "", "")))
                .toList();
        Examples all = Examples.ofClasses(
                new Rows(100, 0, new double[0], List.of(texts)),
                IntStream.range(0, 100)
                        .mapToObj(row -> row % 2 == 0 ? "glad" : "sad")
                        .toList());
        Dataset data =
                new Intake(session, Layout.of(List.of(), List.of("text")), Target.classes("mood")).given(List.of(all));

        for (Learner learner : List.of(
                Boosting.ofRounds(3).withEarlyStopping(2),
                Svm.rbf().withProbabilities(),
                Search.grid(Space.of(Boosting.ofRounds(3))).withFolds(3))) {
            assertThat(session.compute(Evaluation.of(
                                    Prepare.steps(Prepare.tfIdf("text"))
                                            .then(learner)
                                            .fit(data),
                                    data))
                            .accuracy())
                    .isOne();
        }
    }

    @Test
    void aRoundWithAnUnluckyChoiceOfFeaturesDoesNotEndTheTraining() {
        Rows rows = Rows.of(
                1000,
                6,
                IntStream.range(0, 6000)
                        .mapToDouble(at -> at % 6 == 0 ? Math.sin(at) : at / 6 == at % 6 ? 1 : 0)
                        .toArray());
        Dataset data = Made.numbers(session, rows, 1, row -> row[0]);
        Learner learner = Boosting.ofRounds(200)
                .withStretch(20)
                .withLeaves(2)
                .withRate(0.5)
                .withLeafRows(1)
                .withFeatureShare(0.2)
                .withCategories("x1", "x2", "x3", "x4", "x5");

        assertThat(session.compute(Evaluation.of(learner.fit(data), data)).rSquared())
                .isGreaterThan(0.98);
    }

    @Test
    void tinyDataTinyCountsAndAQuantileAtTheGreatestLabelAreLearnt() {
        Boosting boosting = Boosting.ofRounds(60).withLeaves(2);
        Dataset few = orders(190, 6);
        Dataset tiny = Made.classes(
                session,
                Rows.of(40, 1, IntStream.range(0, 40).asDoubleStream().toArray()),
                1,
                row -> row[0] < 20 ? "low" : "high");
        Dataset steps = Made.numbers(session, ROWS, 1, row -> row[0] < -0.4 ? 1e-10 : 5e-10);

        assertThat(session.compute(Evaluation.of(boosting.fit(few), few)).accuracy())
                .isOne();
        assertThat(session.compute(Evaluation.of(boosting.fit(tiny), tiny)).accuracy())
                .isOne();
        for (Boosting learner :
                List.of(boosting.withPoissonLoss(), boosting.withQuantileLoss(0.5), boosting.withAbsoluteLoss())) {
            assertThat(session.compute(Evaluation.of(learner.fit(steps), steps)).rSquared())
                    .isGreaterThan(0.9);
        }
    }

    private TableData select(String columns, int rows) {
        return Datasets.in(session).of(Tables.in(session).sql("select " + columns + " from range(" + rows + ") t(i)"));
    }

    @Test
    void codesThatADoubleCannotTellApartAreNotMergedSilently() {
        Dataset data =
                select("1234567890123456000 + i % 2 as id, i % 2 as y", 100).classes("y");

        assertThatThrownBy(() -> session.compute(
                        Boosting.ofRounds(1).withCategories("id").fit(data)))
                .hasMessageContaining("cast the column to VARCHAR");
        assertThatThrownBy(() -> session.compute(
                        Prepare.oneHot("id").fit(data.split(0.2, 1).training())))
                .hasMessageContaining("cannot keep apart");
        assertThat(session.compute(Prepare.scale().fit(data)).layout().width()).isOne();
    }

    @Test
    void codesThatCollideOnlyAcrossFilesAreRefused(@TempDir Path folder) throws IOException {
        for (int file = 0; file < 2; file++) {
            Files.writeString(folder.resolve(file + ".csv"), "id,y\n-123456789012345600" + file + "," + file + "\n");
        }
        Dataset data = Datasets.in(session)
                .of(Tables.in(session).withPartitionBytes(16).csv(folder + "/*.csv"))
                .number("y");

        assertThat(data.partitions()).hasSize(2);
        assertThatThrownBy(() -> session.compute(Prepare.oneHot("id").fit(data)))
                .hasMessageContaining("cannot keep apart");
    }

    @Test
    void longCodesOfAnyTypeAreRefused() {
        for (String type : List.of("UBIGINT", "HUGEINT", "DECIMAL(20, 0)")) {
            Dataset data = select(
                            "i, (1234567890123456000 + i % 3)::" + type
                                    + " as near, (1234567890123456001 * (1 + i % 3))::" + type + " as far, i as y",
                            30)
                    .times("i")
                    .number("y");

            assertThatThrownBy(() -> session.compute(Prepare.oneHot("near").fit(data)))
                    .hasMessageContaining("cannot keep apart");
            assertThatThrownBy(() -> session.compute(Prepare.oneHot("far").fit(data)))
                    .hasMessageContaining("cast the column to VARCHAR");
        }
    }

    @Test
    void theFirstFoldByTimeNeedsNeitherTwoTimesToStopEarlyNorTwoRowsOfEachCategory() {
        Dataset data = select("i // 1100 as year, 'u' || i % 1100 as customer, i % 9 as x, x > 4 as y", 3300)
                .times("year")
                .classes("y");

        assertThat(Warnings.during(() -> assertThat(session.compute(
                                        CrossValidation.of(Boosting.ofRounds(5).withEarlyStopping(2), data, 2))
                                .mean(Metric.ACCURACY))
                        .isOne()))
                .contains("validates on random rows", "1100 categories in 1100 rows");
    }

    @Test
    void aForestWarnsOfAnIdentifierInASmallTable() {
        Dataset data = select("'t' || i as id, i % 9 as x, x > 4 as y", 200).classes("y");

        assertThat(Warnings.during(() -> session.compute(Forest.ofTrees(2).fit(data))))
                .contains("\"id\" has 200 categories in 200 rows");
    }

    @Test
    void aForestFindsRareWordsInRowsThatAreSortedByLabel() {
        Split split = select(
                        "i < 1000 as spam, if(spam, 'offer' || i % 50, 'word' || i % 500) || ' dear' as body", 4000)
                .classes("spam")
                .split(0.2, 1);
        Learner forest = Prepare.steps(Prepare.words("body")).then(Forest.ofTrees(5));

        assertThat(session.compute(Evaluation.of(forest.fit(split.training()), split.test()))
                        .accuracy())
                .isGreaterThan(0.99);
    }

    @Test
    void thePoissonLossStaysNearItsLabelsWithVeryUnevenWeights() {
        for (int seed = 0; seed < 3; seed++) {
            Random random = new Random(seed);
            Rows rows = Made.rows(500, 3, seed);
            double[] counts =
                    random.doubles(500).map(chance -> chance < 0.2 ? 2 : 0).toArray();
            double[] weights = DoubleStream.generate(() -> Math.exp(3 * random.nextGaussian()))
                    .limit(500)
                    .toArray();
            Dataset data = Made.of(
                    session,
                    Target.number("n"),
                    Examples.ofNumbers(rows, counts).weighted(weights),
                    1);

            Model model =
                    session.compute(Boosting.ofRounds(100).withPoissonLoss().fit(data));

            assertThat(DoubleStream.of(model.predict(rows).values())).allMatch(count -> count < 10);
        }
    }
}

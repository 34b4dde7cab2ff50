package io.akkord.learn.svm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.StableHash;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.svm.internal.solve.MachineText;
import io.akkord.learn.svm.internal.solve.SmoTraining;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import libsvm.svm;
import libsvm.svm_model;
import libsvm.svm_node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SvmTest {

    private static final Rows ROWS = Made.rows(600, 3, 1);
    private static final Rows OTHERS = Made.rows(500, 3, 2);

    private final Session session = new InlineSession();

    private Model fit(Learner learner, Dataset data) {
        return session.compute(learner.fit(data));
    }

    @Test
    void aCascadeOfThreeLayersPredictsNearlyAsOneTrainingDoes() {
        Dataset data = Made.classes(session, ROWS, 3, Trials::thirds);
        Model exact = fit(Svm.rbf(), data);

        Model cascade = fit(Svm.rbf().withShardRows(50), data);

        assertThat(Trials.accuracy(exact, OTHERS, Trials::thirds)).isGreaterThan(0.9);
        assertThat(agreement(
                        cascade.predict(OTHERS).values(), exact.predict(OTHERS).values(), 0))
                .isGreaterThan(0.99);
    }

    private static double agreement(double[] some, double[] others, double tolerance) {
        return IntStream.range(0, some.length)
                        .filter(i -> Math.abs(some[i] - others[i]) <= tolerance)
                        .count()
                / (double) others.length;
    }

    @Test
    void aCascadeLearnsANumberAlsoWhereNoRowIsASupportVector() {
        Dataset data = Made.numbers(session, ROWS, 3, Trials::wave);
        Svm cascade = Svm.rbf().withShardRows(200);

        assertThat(Trials.error(fit(cascade, data), OTHERS, Trials::wave)).isLessThan(0.1);
        assertThat(fit(cascade.withEpsilon(9), data).predict(OTHERS).values()[0])
                .isBetween(-1.0, 1.0);
    }

    @Test
    void probabilitiesAreTheSameEachTimeAndAsHighAsTheShareOfRightLabels() {
        Function<double[], String> noisy =
                row -> StableHash.spread(StableHash.of(row), 5) == 0 == row[0] > 0 ? "left" : "right";
        Dataset data = Made.classes(session, ROWS, 2, noisy);
        Svm learner = Svm.rbf().withShardRows(300).withProbabilities();

        Model model = fit(learner, data);

        assertThat(model).isEqualTo(fit(learner, data));
        assertThat(model.predict(Rows.of(new double[] {0.6, 0, 0})).probability(0, "right"))
                .isCloseTo(0.8, within(0.07));
    }

    @Test
    void libsvmLoadsTheSavedFileAndPredictsTheSame(@TempDir Path folder) throws IOException {
        Dataset data = Made.classes(session, ROWS, 1, row -> row[0] == ROWS.at(0, 0) ? "absent" : Trials.thirds(row));
        Model model = fit(Svm.rbf().withProbabilities(), data.split(0.5, 1).test());
        Predictions said = model.predict(OTHERS);

        String saved = Models.save(model, folder.resolve("model").toString());

        assertThat(Models.load(saved)).isEqualTo(model);
        assertThat(Trials.accuracy(model, OTHERS, Trials::thirds)).isGreaterThan(0.93);
        svm_model theirs = svm.svm_load_model(saved + "/libsvm.txt");
        for (int row = 0; row < OTHERS.count(); row++) {
            double[] probabilities = new double[3];
            assertThat(svm.svm_predict_probability(theirs, nodes(OTHERS.row(row)), probabilities))
                    .isEqualTo(said.values()[row]);
            assertThat(probabilities)
                    .containsExactly(
                            said.probability(row, "low"),
                            said.probability(row, "middle"),
                            said.probability(row, "top"));
        }
    }

    private static svm_node[] nodes(double[] row) {
        svm_node[] nodes = new svm_node[row.length];
        for (int column = 0; column < row.length; column++) {
            nodes[column] = new svm_node();
            nodes[column].index = column + 1;
            nodes[column].value = row[column];
        }
        return nodes;
    }

    @Test
    void aDamagedTextIsRefused() {
        SvmModel model = (SvmModel) fit(Svm.rbf(), Made.classes(session, ROWS, 1, Trials::disc));
        String text = model.text();

        assertThat(List.of(
                        "",
                        text.substring(0, text.length() - 5),
                        text.replaceFirst("total_sv \\d+", "total_sv 999999999"),
                        text.replaceFirst("label 0 1", "label 0 2"),
                        text.replaceFirst("rho \\S+", "rho x"),
                        text.replaceFirst(" 3:", " 4:"),
                        text.replaceFirst(" 3:", " 3:x")))
                .allSatisfy(
                        damaged -> assertThatThrownBy(() -> MachineText.check(damaged, model.layout(), model.target()))
                                .isInstanceOf(LearnException.class));
    }

    @Test
    void aLinearMachineHasTheSameOptimumInOneTaskAndInMany() {
        Dataset data = Made.classes(session, ROWS, 2, Trials::thirds);
        LinearSvm learner = LinearSvm.ofCost(1);
        double[] inOneTask = ((LinearModel) fit(learner, data)).coefficients();

        assertThat(((LinearModel) fit(learner.withShardBytes(1024), data)).coefficients())
                .containsExactly(inOneTask, within(1e-4));
    }

    @Test
    void aLinearMachineWithAHighCostFindsTheWidestMargin() {
        Rows rows = Rows.of(IntStream.range(0, 600)
                .mapToObj(i ->
                        new double[] {i < 4 ? i % 2 * 2 - 1 : 3 + ROWS.at(i, 0), i < 4 ? i - 1.5 : 5 + ROWS.at(i, 1)})
                .toArray(double[][]::new));

        LinearModel model = (LinearModel) fit(
                LinearSvm.ofCost(1e5), Made.classes(session, rows, 1, x -> x[0] > 0 ? "right" : "left"));

        assertThat(model.coefficients()).containsExactly(new double[] {1, 0}, within(1e-3));
        assertThat(model.predict(rows).hasProbabilities()).isFalse();
    }

    @Test
    void aWeightCountsAsSoManyEqualRows() {
        int[] twice = IntStream.range(0, 900).map(row -> row % 600).toArray();
        double[] weights =
                IntStream.range(0, 600).mapToDouble(row -> row < 300 ? 2 : 1).toArray();
        for (Dataset data :
                List.of(Made.numbers(session, ROWS, 1, Trials::wave), Made.classes(session, ROWS, 1, Trials::thirds))) {
            Examples all = session.compute(data.whole());
            Dataset weighted = Made.of(session, data.target(), all.weighted(weights), 2);
            Dataset repeated = Made.of(session, data.target(), all.pick(twice), 2);
            for (Learner learner : List.of(Svm.rbf().withCost(0.05), LinearSvm.ofCost(0.01))) {
                assertThat(agreement(
                                fit(learner, weighted).predict(OTHERS).values(),
                                fit(learner, repeated).predict(OTHERS).values(),
                                0.003))
                        .isGreaterThan(0.997);
            }
        }
    }

    @Test
    void probabilitiesFollowTheWeightsOfTheClasses() {
        Dataset even = Made.classes(session, ROWS, 1, row -> StableHash.spread(StableHash.of(row), 2) == 0 ? "a" : "b");
        Examples all = session.compute(even.whole());
        double[] weights =
                DoubleStream.of(all.labels()).map(label -> 1 + 3 * label).toArray();

        Model model = fit(Svm.rbf().withProbabilities(), Made.of(session, even.target(), all.weighted(weights), 1));

        assertThat(model.predict(OTHERS).probability(0, "b")).isCloseTo(0.8, within(0.06));
    }

    @Test
    void aClassWithoutRowsIsNeverPredicted(@TempDir Path folder) {
        List<Function<double[], String>> truths = List.of(Trials::thirds, row -> row[0] > 0 ? "up" : "down");
        int saved = 0;
        for (Function<double[], String> truth : truths) {
            Dataset data = Made.classes(session, ROWS, 1, row -> row[0] == ROWS.at(0, 0) ? "single" : truth.apply(row))
                    .split(0.3, 1)
                    .test();
            for (Learner learner : List.of(
                    Svm.rbf(),
                    Svm.rbf().withProbabilities(),
                    LinearSvm.ofCost(1),
                    LogisticRegression.ofCost(1),
                    NearestNeighbours.of(3))) {
                Model model = Models.load(Models.save(
                        fit(learner, data), folder.resolve("model" + saved++).toString()));

                assertThat(Trials.accuracy(model, OTHERS, row -> "single")).isZero();
                assertThat(Trials.accuracy(model, OTHERS, truth)).isGreaterThan(0.8);
            }
        }
    }

    @Test
    void anInterruptEndsEverySolver() {
        Examples pile =
                session.compute(Made.classes(session, ROWS, 1, Trials::disc).whole());

        Thread.currentThread().interrupt();
        try {

            assertThatThrownBy(() -> SmoTraining.machine(Svm.rbf().withGamma(1).solver(), List.of(pile)))
                    .isInstanceOf(CancellationException.class);

        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void scikitLearnFitsTheSame(@TempDir Path folder) throws Exception {
        Dataset classes = Made.classes(session, ROWS, 2, Trials::thirds);
        Dataset numbers = Made.numbers(session, ROWS, 2, Trials::wave);
        Map<String, Model> ours = new TreeMap<>(Map.of(
                "svc", fit(Svm.rbf().withCost(2), classes),
                "polynomial", fit(Svm.polynomial(2).withOffset(1), classes),
                "svr", fit(Svm.rbf(), numbers),
                "linear-svc", fit(LinearSvm.ofCost(1), classes),
                "linear-svr", fit(LinearSvm.ofCost(1).withEpsilon(0.1), numbers)));
        Path ofClasses = Trials.csv(folder.resolve("classes.csv"), session.compute(classes.whole()));
        Path ofNumbers = Trials.csv(folder.resolve("numbers.csv"), session.compute(numbers.whole()));

        Iterator<String> theirs = Python.run(
                        "sklearn_fits.py",
                        ours.keySet().stream()
                                .map(name -> (name.endsWith("svr") ? ofNumbers : ofClasses) + "=" + name)
                                .toArray())
                .iterator();

        ours.forEach((name, model) -> assertThat(
                        agreement(model.predict(ROWS).values(), Trials.numbers(theirs.next()), 0.005))
                .as(name)
                .isGreaterThan(0.995));
    }

    @Test
    void rowsThatAreSortedByLabelInSixteenPartitionsGiveTheSameClassifiers() {
        Dataset mixed = Made.classes(session, Made.rows(400, 2, 1), 1, Trials::thirds);
        Examples all = session.compute(mixed.whole());
        int[] order = IntStream.range(0, all.count())
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(row -> DataAccess.INSTANCE.stratum(all, row)))
                .mapToInt(row -> row)
                .toArray();
        Dataset sorted = Made.of(session, mixed.target(), all.pick(order), 16);
        Rows others = Made.rows(200, 2, 2);

        for (Learner learner : List.of(LogisticRegression.ofCost(1), LinearSvm.ofCost(1), Svm.rbf())) {
            assertThat(session.compute(learner.fit(sorted)).predict(others).values())
                    .as("%s", learner)
                    .isEqualTo(
                            session.compute(learner.fit(mixed)).predict(others).values());
        }
    }

    @Test
    void rowsThatAreTooManyForAnExactSolutionAreRefusedUnlessACascadeIsAskedFor() {
        Dataset data = Made.numbers(session, Made.rows(250_001, 1, 1), 1, row -> row[0]);

        assertThatThrownBy(() -> Svm.rbf().fit(data)).hasMessageContaining("withCascade");
        assertThat(Svm.rbf().withCascade().fit(data)).isNotNull();
    }
}

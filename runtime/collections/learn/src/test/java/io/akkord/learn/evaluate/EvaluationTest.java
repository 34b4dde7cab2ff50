package io.akkord.learn.evaluate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvaluationTest {
    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    /** Probabilities in steps of one part in so many, and classes that are drawn by them. */
    private static Examples guesses(int count, List<String> classes, int parts) {
        SplittableRandom random = new SplittableRandom(count);
        double[][] rows = new double[count][];
        double[] labels = new double[count];
        for (int row = 0; row < count; row++) {
            double[] odds = random.ints(classes.size(), 0, parts)
                    .mapToDouble(n -> Math.pow(n + 1, 4))
                    .toArray();
            double sum = DoubleStream.of(odds).sum();
            rows[row] = DoubleStream.of(odds).map(each -> each / sum).toArray();
            for (double left = random.nextDouble() - rows[row][0]; left > 0; left -= rows[row][(int) labels[row]]) {
                labels[row]++;
            }
        }
        return new Examples(
                Rows.of(rows), classes, labels, random.doubles(count, 0.1, 3).toArray());
    }

    private Evaluation evaluate(Examples examples, int partitions, Scorer... further) {
        Target target = examples.classes().isEmpty() ? Target.number("amount") : Target.classes("kind");
        Dataset data = Made.of(session, target, examples, partitions);
        return session.compute(Evaluation.of(Echo.of(data), data, further));
    }

    @Test
    void allMetricsAreThoseOfScikitLearnWithWeightsAndTies(@TempDir Path folder) throws Exception {
        Rows far = Rows.of(
                500, 1, new SplittableRandom(1).doubles(500, 1e9, 1e9 + 1).toArray());
        List<Examples> cases = List.of(
                guesses(700, List.of("a", "b"), 6),
                Examples.ofNumbers(
                        Rows.of(
                                101,
                                1,
                                new SplittableRandom(3).doubles(101, 0.1, 5).toArray()),
                        IntStream.range(0, 101).mapToDouble(i -> i % 4).toArray()),
                guesses(900, List.of("a", "b", "c", "d"), 1000),
                Examples.ofNumbers(
                                far,
                                DoubleStream.of(far.numbers()).map(Math::rint).toArray())
                        .weighted(new SplittableRandom(2).doubles(500, 0.1, 3).toArray()));
        List<Double> ours = new ArrayList<>();
        List<Path> files = new ArrayList<>();
        for (Examples examples : cases) {
            Scorer[] further = examples.classes().isEmpty()
                    ? new Scorer[] {
                        Metric.pinballLoss(0.9),
                        Metric.poissonDeviance(),
                        Metric.loss("median error", EvaluationTest::medianError)
                    }
                    : new Scorer[] {
                        Metric.averagePrecision("b"),
                        Metric.macroAveragePrecision(),
                        Metric.precision("b"),
                        Metric.recall("b"),
                        Metric.f1("b")
                    };
            Evaluation evaluation = evaluate(examples, 11, further);
            evaluation.metrics().forEach(metric -> ours.add(metric.of(evaluation)));
            Stream.of(further).forEach(metric -> ours.add(metric.of(evaluation)));
            if (evaluation.target().hasClasses()) {
                ours.add(evaluation.curve("b").thresholdForBestF1());
            }
            files.add(Files.write(folder.resolve(files.size() + ".csv"), lines(examples, evaluation.target())));
        }

        List<String> theirs = Python.run("metrics.py", files.toArray());

        assertThat(ours)
                .hasSize(38)
                .zipSatisfy(theirs, (our, their) -> assertThat(our).isCloseTo(Double.parseDouble(their), within(1e-7)));
    }

    static double medianError(Examples truth, Predictions predicted) {
        double[] errors = IntStream.range(0, truth.count())
                .mapToDouble(row -> Math.abs(truth.labels()[row] - predicted.values()[row]))
                .sorted()
                .toArray();
        return (errors[errors.length / 2] + errors[(errors.length - 1) / 2]) / 2;
    }

    private static List<String> lines(Examples examples, Target target) {
        Predictions said = new Echo(Layout.ofShape(examples.rows().width()), target).predict(examples.rows());
        return IntStream.range(0, examples.count())
                .mapToObj(row -> DoubleStream.concat(
                                DoubleStream.of(examples.labels()[row], examples.weight(row), said.values()[row]),
                                DoubleStream.of(
                                        target.hasClasses() ? examples.rows().row(row) : new double[0]))
                        .mapToObj(Double::toString)
                        .collect(Collectors.joining(",")))
                .toList();
    }

    @Test
    void aCurveOfTooManyProbabilitiesStaysSmallAndCloseHoweverTheRowsAreCut() {
        Examples examples = guesses(5000, List.of("a", "b"), 1_000_000);
        Curve exact = curve(examples, 5000, 1);
        Curve coarse = curve(examples, 500, 1);
        Curve merged = curve(examples, 500, 20);

        assertThat(exact.histogram().dropped()).isZero();
        assertThat(coarse.histogram().keys())
                .hasSizeBetween(250, 500)
                .isEqualTo(merged.histogram().keys());
        assertThat(merged.rocAuc()).isCloseTo(coarse.rocAuc(), within(1e-12)).isCloseTo(exact.rocAuc(), within(1e-3));
    }

    /** The first case fits into one evaluation, and the others take a second pass. */
    @ParameterizedTest
    @CsvSource({"70000, 2", "540000, 2", "11000, 100"})
    void theAreasAreExactForAnyNumberOfProbabilities(int rows, int classes) {
        Examples examples = guesses(
                rows,
                IntStream.range(100, 100 + classes).mapToObj(Integer::toString).toList(),
                1000);
        Evaluation evaluation = evaluate(examples, 3);

        for (int label : List.of(0, classes - 1)) {
            double[] positive = new double[rows];
            double[] negative = new double[rows];
            double[] probabilities = new double[rows];
            for (int row = 0; row < rows; row++) {
                (examples.labels()[row] == label ? positive : negative)[row] = examples.weight(row);
                probabilities[row] = examples.rows().at(row, label);
            }
            Curve whole = new Curve("", 0, Histogram.of(Histogram.UNLIMITED, probabilities, positive, negative));
            Curve curve = evaluation.curves().get(label);
            assertThat(curve.rocAuc()).isCloseTo(whole.rocAuc(), within(1e-12));
            assertThat(curve.averagePrecision()).isCloseTo(whole.averagePrecision(), within(1e-12));
        }
    }

    @Test
    void aSumOfLargeEvaluationsEstimatesItsAreasOnlyOnRequest() {
        Evaluation one = evaluate(
                guesses(
                        11_000,
                        IntStream.range(100, 200).mapToObj(Integer::toString).toList(),
                        1000),
                2);
        Evaluation both = one.plus(one);

        assertThatThrownBy(both::rocAuc).hasMessageContaining("withApproximateAreas");
        assertThat(both.toString()).contains("accuracy").doesNotContain("ROC AUC");
        assertThat(both.withApproximateAreas().rocAuc()).isCloseTo(one.rocAuc(), within(1e-3));
    }

    private static Curve curve(Examples examples, int bins, int parts) {
        Histogram all = IntStream.range(0, parts)
                .mapToObj(part -> examples.pick(IntStream.range(0, examples.count())
                        .filter(row -> row % parts == part)
                        .toArray()))
                .map(some -> Histogram.of(
                        bins,
                        IntStream.range(0, some.count())
                                .mapToDouble(row -> some.rows().at(row, 1))
                                .toArray(),
                        some.labels(),
                        DoubleStream.of(some.labels()).map(label -> 1 - label).toArray()))
                .reduce(Histogram::plus)
                .orElseThrow();
        return new Curve("b", 0, all);
    }

    @Test
    void classesOfAnotherDatasetAreMatchedByName() {
        Model model = new Echo(Layout.ofShape(2), new Target(Target.Kind.CLASSES, "kind", List.of("cat", "dog")));
        Rows rows = Rows.of(4, 2, new double[] {0.1, 0.9, 0.2, 0.8, 0.6, 0.4, 0.7, 0.3});
        Dataset other = Made.of(
                session, Target.classes("kind"), Examples.ofClasses(rows, List.of("dog", "dog", "dog", "eel")), 2);

        Evaluation evaluation = session.compute(Evaluation.of(model, other));

        assertThat(evaluation.confusion().toString().lines())
                .containsExactly(
                        "     cat  dog  eel", "cat    0    0    0", "dog    1    2    0", "eel    1    0    0");
        assertThat(evaluation.toString().lines())
                .contains(
                        "accuracy           0.5000",
                        "balanced accuracy  0.3333",
                        "F1                 0.2667  (macro average)",
                        "class    support  precision     recall         F1  average precision",
                        "dog            3     1.0000     0.6667     0.8000             1.0000",
                        "ROC AUC            0.7500  (macro average)");
        assertThatThrownBy(evaluation::rmse)
                .hasMessageStartingWith("RMSE does not apply to \"kind\", which has classes");
    }

    @Test
    void labelsOfAnotherKindAndPredictionsThatAreNoNumbersAreRefused() {
        Dataset numbers =
                Made.numbers(session, Rows.of(2, 1, new double[] {Double.NaN, 1}), 1, row -> row[0] == 1 ? 1 : 0);
        Dataset classes = Made.classes(session, Made.rows(20, 1, 1), 1, row -> row[0] > 0 ? "up" : "down");

        assertThatThrownBy(() -> session.compute(Evaluation.of(Echo.of(numbers), classes)))
                .hasMessageContaining(
                        "predicts \"amount\" as a number, but the rows have \"kind\" as one of [down, up]");
        assertThatThrownBy(() -> session.compute(Evaluation.of(Echo.of(numbers), numbers)))
                .hasMessageContaining("the model predicts NaN");
    }

    @Test
    void crossValidationTestsEachRowOnce() {
        Dataset data = Made.numbers(session, Made.rows(100, 2, 1), 3, row -> row[0] + row[1]);

        CrossValidation validation = session.compute(CrossValidation.of(Echo.of(data), data, 2));

        List<Double> scores = validation.scores(Metric.MAE);
        double whole = session.compute(Evaluation.of(Echo.of(data), data)).mae();
        assertThat(validation.mean(Metric.MAE)).isCloseTo(whole, within(1e-12));
        assertThat(validation.pooled().mae()).isCloseTo(whole, within(1e-12));
        assertThat(validation.spread(Metric.MAE))
                .isPositive()
                .isCloseTo(Math.abs(scores.get(0) - whole), within(1e-12));
    }

    @Test
    void shufflingFindsTheFeatureThatMattersAlsoWhereEachPartitionHasOneValueOfIt() {
        double[] sorted = IntStream.range(0, 2000)
                .mapToDouble(i -> i % 2 == 1 ? i : i < 1000 ? -1 : 1)
                .toArray();
        Dataset data = Made.numbers(session, Rows.of(1000, 2, sorted), 4, row -> row[0]);

        Map<String, Double> importance =
                session.compute(PermutationImportance.by(Metric.MAE).of(Task.literal(Echo.of(data)), data));

        assertThat(importance.keySet()).containsExactly("x0", "x1");
        assertThat(importance.get("x0")).isCloseTo(1, within(0.1));
        assertThat(importance.get("x1")).isZero();
    }

    @Test
    void namesStayTextInPictures() throws Exception {
        Evaluation evaluation = evaluate(guesses(300, List.of("</text><script>", "a & b %s", "Käse\0"), 1000), 1);

        for (String svg : List.of(evaluation.confusion().svg(), evaluation.rocSvg(), evaluation.precisionRecallSvg())) {
            String shown = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.US_ASCII)))
                    .getDocumentElement()
                    .getTextContent();
            assertThat(shown).contains("</text><script>", "a & b %s", "Käse");
        }
    }
}

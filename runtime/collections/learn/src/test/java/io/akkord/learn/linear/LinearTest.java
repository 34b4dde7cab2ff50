package io.akkord.learn.linear;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.linear.internal.LinearTraining;
import io.akkord.learn.linear.internal.SquaredError;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.prepare.Prepare;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinearTest {

    private static final Rows ROWS = Made.rows(600, 3, 1);

    private final Session session = new InlineSession();

    private LinearModel fit(Learner learner, Dataset data) {
        return (LinearModel) session.compute(learner.fit(data));
    }

    private static Rows columns(UnaryOperator<double[]> ofRow) {
        return Rows.of(IntStream.range(0, ROWS.count())
                .mapToObj(row -> ofRow.apply(ROWS.row(row)))
                .toArray(double[][]::new));
    }

    @Test
    void leastSquaresFindsTheTruthOfColumnsOfAnyScaleAndOffset() {
        Rows rows = columns(x -> new double[] {1e-12 * x[0], 1e12 * x[1], 1e6 + x[2]});

        LinearModel model = fit(
                LinearRegression.ordinary(),
                Made.numbers(session, rows, 7, x -> 2e12 * x[0] - 3e-12 * x[1] + 4 * (x[2] - 1e6) + 5));

        assertThat(model.coefficients()[0]).isCloseTo(2e12, within(1e3));
        assertThat(model.coefficients()[1]).isCloseTo(-3e-12, within(1e-21));
        assertThat(model.coefficients()[2]).isCloseTo(4, within(1e-8));
        assertThat(model.intercepts()[0]).isCloseTo(5 - 4e6, within(1e-2));
    }

    @Test
    void equalColumnsShareTheirCoefficientAndAConstantOneGetsNone() {
        Rows rows = columns(x -> new double[] {x[0], 0.1, x[0], x[1]});

        LinearModel model = fit(LinearRegression.ordinary(), Made.numbers(session, rows, 3, x -> 6 * x[0] + x[3]));

        assertThat(model.coefficients()).containsExactly(new double[] {3, 0, 3, 1}, within(1e-12));
    }

    @Test
    void aFeatureThatIsConstantButForRoundingGetsNoWeight() {
        Rows rows = columns(x -> new double[] {x[0], x[1] * 0.19 / x[1]});
        assertThat(IntStream.range(0, rows.count())
                        .mapToDouble(row -> rows.at(row, 1))
                        .distinct())
                .hasSizeGreaterThan(1);
        Dataset data = Made.numbers(session, rows, 3, x -> x[0] + Math.sin(1e3 * x[0]) / 100);
        LinearTraining passes = new LinearTraining("regression", "", 0, 1e-11, 100);
        Rows later = Rows.of(new double[] {0.5, 0.2});

        assertThat(fit(LinearRegression.ordinary(), data).coefficients()[1]).isZero();
        assertThat(session.compute(passes.fit(data, List.of(SquaredError.of(data, 0)), 1 << 20))
                        .coefficients()[1])
                .isZero();
        assertThat(session.compute(Prepare.scale().fit(data)).apply(later).at(0, 1))
                .isCloseTo(0.01, within(1e-12));
    }

    @Test
    void columnsThatAreNearlyEqualAreToldApart() {
        Rows rows = columns(x -> new double[] {x[0], x[0] + 1e-8 * x[1]});

        LinearModel model = fit(LinearRegression.ordinary(), Made.numbers(session, rows, 3, x -> x[0] + 2 * x[1]));

        assertThat(model.coefficients()).containsExactly(new double[] {1, 2}, within(1e-5));
    }

    @Test
    void fewerRowsThanColumnsAreFittedExactly() {
        Rows wide = Made.rows(4, 9, 1);

        assertThat(Trials.error(
                        fit(LinearRegression.ordinary(), Made.numbers(session, wide, 4, Trials::wave)),
                        wide,
                        Trials::wave))
                .isLessThan(1e-12);
    }

    @Test
    void passesOverAnyNumberOfPartitionsReachTheOptimumOfOneTask() {
        LogisticRegression learner = LogisticRegression.ofCost(0.1);
        double[] inOneTask =
                fit(learner, Made.classes(session, ROWS, 1, Trials::thirds)).coefficients();

        for (int partitions : new int[] {3, 101}) {
            assertThat(fit(learner.withShardBytes(1024), Made.classes(session, ROWS, partitions, Trials::thirds))
                            .coefficients())
                    .containsExactly(inOneTask, within(1e-5));
        }
    }

    @Test
    void aDescentThatDoesNotArriveFails() {
        Dataset data = Made.classes(session, ROWS, 2, Trials::thirds);

        assertThatThrownBy(() -> fit(LogisticRegression.ofCost(1).withPasses(3), data))
                .hasMessageContaining("has not converged in 3 passes");
    }

    @Test
    void aClassWithoutRowsIsNeverPredicted() {
        Dataset data = Made.classes(session, ROWS, 1, row -> row[0] == ROWS.at(0, 0) ? "single" : Trials.thirds(row));

        Model model = fit(LogisticRegression.ofCost(10), data.split(0.5, 1).test());

        assertThat(Trials.accuracy(model, ROWS, Trials::thirds)).isGreaterThan(0.95);
        assertThat(model.predict(ROWS).probability(0, "single")).isLessThan(1e-9);
    }

    @Test
    void aMissingValueIsRefusedWhenPredicting() {
        Model model = fit(LinearRegression.ridge(1), Made.numbers(session, ROWS, 1, Trials::wave));

        assertThatThrownBy(() -> model.predict(Rows.of(new double[] {1, Double.NaN, 1})))
                .hasMessageContaining("\"x1\" is missing");
    }

    @Test
    void scikitLearnFitsTheSameToWeightedRowsAndPredictsTheSameFromTheSavedArrays(@TempDir Path folder)
            throws Exception {
        Rows rows = columns(x -> new double[] {x[0], x[1], 500 + 100 * x[2] + 50 * x[0]});
        double[] weights = new SplittableRandom(3).doubles(rows.count(), 0.1, 5).toArray();
        List<String> cases = new ArrayList<>();
        List<double[]> ours = new ArrayList<>();
        for (Dataset plain : List.of(
                Made.numbers(session, rows, 1, Trials::wave),
                Made.classes(session, rows, 1, Trials::disc),
                Made.classes(session, rows, 1, Trials::thirds))) {
            Examples all = session.compute(plain.whole()).weighted(weights);
            boolean hasClasses = plain.target().hasClasses();
            Learner learner =
                    hasClasses ? LogisticRegression.ofCost(2).withShardBytes(1024) : LinearRegression.ridge(3);
            String saved = Models.save(
                    fit(learner, Made.of(session, plain.target(), all, 3)),
                    folder.resolve("model" + ours.size()).toString());
            Predictions said = Models.load(saved).predict(rows);
            Path file = Trials.csv(folder.resolve(ours.size() + ".csv"), all);
            for (String name : hasClasses ? List.of("logistic", saved) : List.of("ridge")) {
                cases.add(file + "=" + name);
                ours.add(hasClasses ? said.probabilities() : said.values());
            }
        }

        List<String> theirs = Python.run("sklearn_fits.py", cases.toArray());

        for (int i = 0; i < cases.size(); i++) {
            assertThat(Trials.numbers(theirs.get(i)))
                    .as(cases.get(i))
                    .containsExactly(ours.get(i), within(cases.get(i).endsWith("=logistic") ? 1e-4 : 1e-11));
        }
    }
}

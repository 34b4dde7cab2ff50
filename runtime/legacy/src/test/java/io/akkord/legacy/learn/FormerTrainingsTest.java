package io.akkord.legacy.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.svm.SvmModel;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The graphs that release 0.2 built for its learners still run to a good model. */
class FormerTrainingsTest {

    private static final Rows ROWS = Made.rows(600, 3, 1);
    private static final long THIRD_OF_THE_BYTES = 600 * 5 * 8 / 3;

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    private static String third(double[] row) {
        double sum = row[0] + row[1];
        return sum < -0.4 ? "low" : sum < 0.4 ? "middle" : "high";
    }

    private Dataset data(int partitions) {
        return Made.classes(session, ROWS, partitions, FormerTrainingsTest::third);
    }

    @Test
    void logisticRegressionHasTodaysOptimumWithAnyUnitsAndOffsets() {
        Rows rows = Rows.of(IntStream.range(0, ROWS.count())
                .mapToObj(ROWS::row)
                .map(x -> new double[] {1.7e12 + 1e4 * x[0], 1e9 * x[1], 1e-9 * x[2], 7})
                .toArray(double[][]::new));
        Dataset data = Made.classes(
                session, rows, 3, x -> third(new double[] {(x[0] - 1.7e12) / 1e4, x[1] / 1e9 + 1e9 * x[2]}));
        Learner learner = LogisticRegression.ofCost(1).withShardBytes(1024);

        assertThat(session.compute(FormerTrainings.of(learner, data))
                        .predict(rows)
                        .probabilities())
                .containsExactly(
                        session.compute(learner.fit(data)).predict(rows).probabilities(), within(1e-5));
    }

    @Test
    void aLinearMachineHasTodaysOptimum() {
        Dataset data = data(2);
        Learner learner = LinearSvm.ofCost(1);

        assertThat(((LinearModel) session.compute(FormerTrainings.of(learner, data))).coefficients())
                .containsExactly(((LinearModel) session.compute(learner.fit(data))).coefficients(), within(1e-3));
    }

    @Test
    void anInterruptEndsEachSolver() {
        Examples pile = session.compute(data(1).whole());
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> new Planes(1, 0).fit(pile)).isInstanceOf(CancellationException.class);
            assertThatThrownBy(
                            () -> LibsvmTraining.machine(Svm.rbf().withGamma(1).solver(), List.of(pile)))
                    .isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void aCascadeByLibsvmPredictsAsTodaysMachine() {
        Dataset data = data(2);
        Svm learner = Svm.rbf().withGamma(1);
        Examples vectors = LibsvmTraining.support(learner.solver(), List.of(session.compute(data.whole())));
        Model former =
                new SvmModel(data.layout(), data.target(), LibsvmTraining.machine(learner.solver(), List.of(vectors)));
        Predictions predicted = former.predict(ROWS);
        Predictions today = session.compute(learner.fit(data)).predict(ROWS);

        assertThat(vectors.count()).isLessThan(ROWS.count());
        assertThat(IntStream.range(0, ROWS.count())
                        .filter(row -> !predicted.label(row).equals(today.label(row)))
                        .count())
                .isLessThan(3);
    }

    static List<Learner> trees() {
        return List.of(
                Forest.ofTrees(15),
                Forest.ofTrees(15).withShardBytes(THIRD_OF_THE_BYTES),
                Boosting.ofRounds(60),
                Boosting.ofRounds(60).withShardBytes(THIRD_OF_THE_BYTES));
    }

    @ParameterizedTest
    @MethodSource("trees")
    @EnabledIf(
            value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
            disabledReason = "LightGBM lacks OpenMP")
    void treesPredictRowsThatTheyHaveNotSeen(Learner learner) {
        Rows others = Made.rows(1000, 3, 2);
        Predictions predicted =
                session.compute(FormerTrainings.of(learner, data(2))).predict(others);

        assertThat(IntStream.range(0, others.count())
                        .filter(row -> predicted.label(row).equals(third(others.row(row))))
                        .count())
                .isGreaterThan(850);
    }
}

package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.cluster.Clusters;
import io.akkord.learn.cluster.KMeans;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.internal.matrix.Decompositions;
import io.akkord.learn.linear.LinearRegression;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.neighbours.Neighbourhood;
import io.akkord.learn.prepare.Preparation;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.PrincipalComponents;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows have a time with a large offset, a number, and two columns of categories, of which some are much more frequent. */
class SparseLearnersTest {

    private static final double EPOCH = 1.7e9;

    private final Session session = new InlineSession();

    /** The same weighted examples in both forms. */
    private record Twins(Dataset sparse, Dataset dense, Rows rows) {}

    private Twins twins(int classes) {
        Random random = new Random(1);
        Rows raw = Rows.of(Stream.generate(() -> new double[] {
                    EPOCH + random.nextGaussian(),
                    random.nextGaussian(),
                    random.nextInt(1 + random.nextInt(500)),
                    random.nextInt(5)
                })
                .limit(700)
                .toArray(double[][]::new));
        double[] labels = IntStream.range(0, raw.count())
                .mapToObj(raw::row)
                .mapToDouble(x -> x[0] - EPOCH + x[1] + x[2] % 3 + random.nextGaussian())
                .map(label -> classes == 0 ? label : Math.max(0, Math.min(classes - 1, Math.floor(label))))
                .toArray();
        Target target = classes == 0 ? Target.number("amount") : Target.classes("kind");
        Dataset sparse = after(
                Prepare.oneHot("x2", "x3"),
                Made.of(
                        session,
                        target,
                        Examples.of(raw, target, labels)
                                .weighted(random.doubles(raw.count(), 0.5, 2).toArray()),
                        3));
        assertThat(Decompositions.shouldIterate(sparse)).isTrue();
        return new Twins(
                sparse,
                Made.of(session, target, session.compute(sparse.whole()), 3),
                session.compute(sparse.sparseTasks().get(0)).rows());
    }

    private Dataset after(Preparation step, Dataset data) {
        return data.with(session.compute(step.fit(data)));
    }

    private void assertSame(Learner learner, Twins twins, double tolerance) {
        Predictions sparse = session.compute(learner.fit(twins.sparse)).predict(twins.rows);
        Predictions dense = session.compute(learner.fit(twins.dense)).predict(twins.rows.dense());
        assertThat(sparse.values()).as("%s", learner).containsExactly(dense.values(), within(tolerance));
        assertThat(sparse.probabilities()).as("%s", learner).containsExactly(dense.probabilities(), within(tolerance));
    }

    @Test
    void sparseAndDenseRowsGiveTheSameClassifiers() {
        for (Twins twins : List.of(twins(2), twins(3))) {
            assertSame(LogisticRegression.ofCost(1), twins, 1e-5);
            assertSame(LinearSvm.ofCost(1), twins, 0);
            assertSame(Svm.rbf().withGamma(0.2), twins, 0);
        }
    }

    @Test
    void sparseAndDenseRowsGiveTheSameRegressions() {
        Twins twins = twins(0);

        assertSame(LinearRegression.ridge(2), twins, 1e-5);
        assertSame(LinearRegression.ordinary(), twins, 1e-5);
        assertSame(LinearSvm.ofCost(1).withEpsilon(0.2).withShardBytes(1024), twins, 1e-4);
        assertSame(Svm.rbf().withGamma(0.2), twins, 3e-3);
        assertSame(NearestNeighbours.of(4), twins, 1e-12);
    }

    @Test
    void sparseAndDenseRowsGiveTheSameClusters() {
        Twins twins = twins(0);

        Clusters sparse = (Clusters) session.compute(KMeans.ofClusters(4).fit(twins.sparse));
        Clusters dense = (Clusters) session.compute(KMeans.ofClusters(4).fit(twins.dense));

        assertThat(sparse.centres().numbers()).containsExactly(dense.centres().numbers(), within(1e-9));
        assertThat(sparse.inertia()).isCloseTo(dense.inertia(), within(1e-8));
        assertThat(sparse.predict(twins.rows).values())
                .isEqualTo(dense.predict(twins.rows.dense()).values());
    }

    @Test
    void sparseAndDenseRowsGiveTheSamePrincipalComponents() {
        Twins twins = twins(0);

        PrincipalComponents sparse =
                (PrincipalComponents) session.compute(Prepare.pca(12).fit(twins.sparse));
        PrincipalComponents dense =
                (PrincipalComponents) session.compute(Prepare.pca(12).fit(twins.dense));

        assertThat(sparse.variances()).containsExactly(dense.variances(), within(1e-9));
        assertThat(sparse.totalVariance()).isCloseTo(dense.totalVariance(), within(1e-6));
        assertThat(sparse.applySparse(twins.rows).numbers())
                .containsExactly(dense.apply(twins.rows.dense()).numbers(), within(1e-5));
    }

    @Test
    void neighboursAreSavedAndLoadedAsSparseRows(@TempDir Path folder) {
        Twins twins = twins(3);
        Model model = session.compute(NearestNeighbours.of(3).fit(twins.sparse));

        Neighbourhood loaded = (Neighbourhood)
                Models.load(Models.save(model, folder.resolve("model").toString()));

        assertThat(loaded.known().rows().values()).hasSize(4 * 700);
        assertThat(loaded.predict(twins.rows.dense()).probabilities())
                .isEqualTo(model.predict(twins.rows).probabilities());
    }

    @Test
    void rowsThatCouldNotBeDenseAreFittedAndWhatCannotFitIsRefused() {
        int count = 20_000;
        Rows ids = Rows.of(count, 1, IntStream.range(0, count).asDoubleStream().toArray());
        Dataset data =
                after(Prepare.oneHot("x0").withMostCategories(count), Made.numbers(session, ids, 1, x -> x[0] % 2));
        Rows rows = session.compute(data.sparseTasks().get(0)).rows();

        assertThat(Arrays.copyOf(
                        session.compute(LinearRegression.ridge(1).fit(data))
                                .predict(rows)
                                .values(),
                        2))
                .containsExactly(new double[] {0.25, 0.75}, within(1e-9));
        assertThatThrownBy(() -> KMeans.ofClusters(5000).fit(data))
                .hasMessageContaining("5000 centers of 20000 features");
        assertThatThrownBy(() -> Prepare.pca(5000).fit(data)).hasMessageContaining("5000 components of 20000 features");
    }

    /** As dense rows, these would take 3 GiB. */
    @Test
    void logisticRegressionIsFittedAndEvaluatedWithoutMakingRowsDense() {
        int codes = 10_000;
        Rows rows = Rows.of(
                4 * codes,
                1,
                IntStream.range(0, 4 * codes).mapToDouble(row -> row % codes).toArray());
        Dataset data = Made.classes(session, rows, 1, x -> x[0] % 2 == 0 ? "even" : "odd");
        Learner learner =
                Prepare.steps(Prepare.oneHot("x0").withMostCategories(codes)).then(LogisticRegression.ofCost(1));

        assertThat(session.compute(Evaluation.of(learner.fit(data), data)).accuracy())
                .isOne();
    }
}

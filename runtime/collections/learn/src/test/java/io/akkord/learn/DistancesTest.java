package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.cluster.Clusters;
import io.akkord.learn.cluster.KMeans;
import io.akkord.learn.cluster.internal.lloyd.Lloyd;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.learn.prepare.PrincipalComponents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What learns from distances alone: nearest neighbours, k-means and principal components. */
class DistancesTest {
    private final Session session = new InlineSession();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        session.close();
    }

    private Model reloaded(Learner learner, Dataset data, String name) {
        return Models.load(Models.save(
                session.compute(learner.fit(data)), folder.resolve(name).toString()));
    }

    private Dataset unlabelled(Rows rows, int partitions) {
        return Made.of(session, Target.NONE, Examples.unlabelled(rows), partitions);
    }

    private static Rows column(double... numbers) {
        return Rows.of(numbers.length, 1, numbers);
    }

    @Test
    void scikitLearnGivesTheSameFromTheSavedArrays() throws Exception {
        Rows rows = Made.rows(400, 5, 1);
        Rows asked = Rows.joined(List.of(Made.rows(40, 5, 2), rows.pick(new int[] {7})));
        Dataset classes = Made.classes(session, rows, 3, row -> row[0] > 0.3 ? "a" : row[1] > 0 ? "b" : "c");
        Dataset numbers = Made.numbers(session, rows, 3, row -> row[0] * row[1]);
        double[] weights = new SplittableRandom(3).doubles(400, 0.1, 5).toArray();
        Dataset weighted = Made.of(
                session, Target.number("w"), Examples.ofNumbers(rows, weights).weighted(weights), 3);
        reloaded(NearestNeighbours.of(1), weighted, "weighted");
        Clusters clusters = (Clusters) reloaded(KMeans.ofClusters(6).withTolerance(0), weighted, "clusters");
        PreparedModel prepared = (PreparedModel)
                reloaded(Prepare.steps(Prepare.pca(3)).then(NearestNeighbours.of(1)), classes, "prepared");
        PrincipalComponents pca = (PrincipalComponents) prepared.steps().get(0);
        List<double[]> ours = List.of(
                reloaded(NearestNeighbours.of(5), classes, "votes")
                        .predict(asked)
                        .probabilities(),
                reloaded(NearestNeighbours.of(4).byDistance(), numbers, "mean")
                        .predict(asked)
                        .values(),
                joined(clusters.predict(asked).values(), clusters.centres().numbers(), new double[] {clusters.inertia()
                }),
                joined(
                        pca.apply(asked).numbers(),
                        pca.variances(),
                        pca.explainedVariance().stream()
                                .mapToDouble(share -> share)
                                .toArray()));
        Files.write(
                folder.resolve("asked.csv"),
                IntStream.range(0, asked.count())
                        .mapToObj(row -> Arrays.toString(asked.row(row)).replaceAll("[\\[\\]]", ""))
                        .toList());

        assertThat(ours)
                .zipSatisfy(
                        Python.run("distances.py", folder),
                        (our, their) -> assertThat(our)
                                .containsExactly(
                                        Stream.of(their.split(" "))
                                                .mapToDouble(Double::parseDouble)
                                                .toArray(),
                                        within(1e-9)));
    }

    private static double[] joined(double[]... arrays) {
        return Stream.of(arrays).flatMapToDouble(DoubleStream::of).toArray();
    }

    @Test
    void smallClustersFarFromTheRestAreFoundWhateverTheSeed() {
        Rows rows = Made.rows(2000, 2, 1);
        for (int row = 0; row < 12; row++) {
            rows.numbers()[2 * row] += 1000 * (1 + row / 3);
        }
        Dataset data = unlabelled(rows, 4);

        for (int seed = 0; seed < 5; seed++) {
            Clusters model = (Clusters)
                    session.compute(KMeans.ofClusters(5).withSeed(seed).fit(data));

            assertThat(model.hasConverged()).isTrue();
            assertThat(IntStream.range(0, 5)
                            .mapToLong(i -> Math.round(model.centres().at(i, 0) / 1000)))
                    .as("seed " + seed)
                    .containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L);
        }
    }

    @Test
    void centresWithoutRowsAreMovedToRows() {
        Lloyd start = Lloyd.from(100, 0, column(0, 0, 500));

        Lloyd end = session.compute(start.converge(unlabelled(column(0, 1, 10, 11, 20, 21), 2)));

        assertThat(end.centres().numbers()).containsExactlyInAnyOrder(0.5, 10.5, 20.5);
        assertThat(end.inertia()).isEqualTo(1.5);
    }

    @Test
    void kMeansSaysWhenRowsOrIterationsAreTooFew() {
        Dataset alike = unlabelled(column(0.1, 0.1, 0.1, 0.7, 0.7, 0.7), 2);
        Task<Model> hasty = KMeans.ofClusters(9).withIterations(1).fit(unlabelled(Made.rows(300, 2, 1), 1));

        assertThatThrownBy(() -> session.compute(KMeans.ofClusters(3).fit(alike)))
                .hasMessageContaining("only 2 rows are distinct, which cannot form 3 clusters");
        assertThat(((Clusters) session.compute(KMeans.ofClusters(2).fit(alike))).inertia())
                .isZero();
        assertThat(((Clusters) session.compute(hasty)).hasConverged()).isFalse();
    }

    @Test
    void aHeavyNeighbourOutvotesTwoAndOfEquallyNearOnesTheEarlierCounts() {
        Examples examples = Examples.ofClasses(column(-1, 1, 2, 50), List.of("light", "heavy", "light", "heavy"))
                .weighted(new double[] {1, 6, 1, 1});
        Dataset data = Made.of(session, Target.classes("kind"), examples, 2);

        assertThat(session.compute(NearestNeighbours.of(3).fit(data))
                        .predict(column(0))
                        .probability(0, "heavy"))
                .isEqualTo(0.75);
        assertThat(session.compute(NearestNeighbours.of(1).fit(data))
                        .predict(column(0))
                        .label(0))
                .isEqualTo("light");
    }

    @Test
    void tooManyRowsToKeepAreRefusedBeforeAnyIsRead() {
        Partition large = new Partition("nowhere", "none", 0, List.of(), List.of(2_000_000));
        Dataset data =
                new Dataset(Layout.ofShape(20), Target.number("y"), List.of(large), List.of(), Optional.empty(), false);

        assertThatThrownBy(() -> NearestNeighbours.of(5).fit(data)).hasMessageStartingWith("the rows take 336 MiB");
    }

    @Test
    void aWeightIsAsManyRowsToPrincipalComponentsAlsoWhereRowsAreFewerThanFeatures() {
        Rows rows = Made.rows(4, 9, 1);
        Dataset weighted =
                Made.of(session, Target.NONE, Examples.unlabelled(rows).weighted(new double[] {1, 3, 1, 2}), 2);
        Dataset repeated = unlabelled(rows.pick(new int[] {0, 1, 1, 1, 2, 3, 3}), 3);

        assertThat(session.compute(Prepare.pca(3).fit(weighted)).apply(rows).numbers())
                .containsExactly(
                        session.compute(Prepare.pca(3).fit(repeated))
                                .apply(rows)
                                .numbers(),
                        within(1e-12));
        assertThatThrownBy(() -> Prepare.pca(4).fit(weighted)).hasMessageEndingWith("ask for at most 3");
    }
}

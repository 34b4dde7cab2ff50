package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.api.internal.GraphFeature;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.learn.cluster.KMeans;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LinearRegression;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import io.akkord.learn.search.Candidate;
import io.akkord.learn.search.Search;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A named training of release 0.2 continues only if the same program still builds its graph, byte for byte. */
class ReleasedGraphsTest {

    private static final Layout LAYOUT = Layout.of(List.of("a", "b"), List.of("city"));
    private static final Target TARGET = new Target(Target.Kind.CLASSES, "side", List.of("down", "up"));

    private static Dataset raw(Target target) {
        return raw(target, 3);
    }

    private static Dataset raw(Target target, int count) {
        List<Partition> partitions = IntStream.range(0, count)
                .mapToObj(i -> new Partition(
                        "rows",
                        "partition-" + i,
                        i,
                        List.of(),
                        target.hasClasses() ? List.of(9000, 7000) : List.of(16_000)))
                .toList();
        return new Dataset(LAYOUT, target, partitions, List.of(), Optional.empty(), false)
                .split(0.2, 1)
                .training();
    }

    private static Dataset oneHot(Target target, int cities) {
        return oneHot(raw(target), cities);
    }

    private static Dataset oneHot(Dataset raw, int cities) {
        List<String> names =
                IntStream.range(0, cities).mapToObj(i -> "city" + i).sorted().toList();
        return raw.with(new Indicators(LAYOUT, List.of(Feature.of(LAYOUT, "city")), List.of(names)));
    }

    private static String digest(Task<?> task) {
        return digest(task, FormatVersion.OLDEST);
    }

    private static String digest(Task<?> task, int version) {
        ValueCodec codec = new ValueCodec(AllowList.everything(), ReleasedGraphsTest.class.getClassLoader());
        return Long.toHexString(GraphCompiler.compile(
                        Graph.of(task), GraphOptions.DEFAULT, new OperationEncoder(codec.forGraph(version)))
                .digest());
    }

    static List<String> digests(int cities) {
        Dataset data = oneHot(TARGET, cities);
        Learner prepared = Prepare.steps(Prepare.words("city"), Prepare.impute(), Prepare.scale())
                .then(Boosting.ofRounds(9));
        return Stream.of(
                        Forest.ofTrees(30).fit(data).withKey("model").checkpointed(),
                        Evaluation.of(Boosting.ofRounds(250).fit(data), data),
                        Svm.rbf().withProbabilities().fit(data),
                        LinearSvm.ofCost(1).fit(data),
                        LogisticRegression.ofCost(1).fit(data),
                        LinearRegression.ridge(1).fit(oneHot(Target.number("height"), cities)),
                        KMeans.ofClusters(3).fit(data),
                        NearestNeighbours.of(3).fit(data),
                        Prepare.pca(2).fit(data),
                        Prepare.scale().fit(data),
                        prepared.fit(raw(TARGET)),
                        Search.among(List.of(
                                        new Candidate("forest", Forest.ofTrees(3)), new Candidate("svm", Svm.rbf())))
                                .run(data))
                .map(ReleasedGraphsTest::digest)
                .toList();
    }

    @Test
    void graphsOnDenseRowsAreThoseOfTheRelease() {
        assertThat(digests(3))
                .containsExactly(
                        "d3c058895c229c38",
                        "74b9ece044a4a6bf",
                        "5abdcf8d833f5a56",
                        "b26d240d21fcb218",
                        "a1710bbc364dad88",
                        "a16841cbcfbf50c5",
                        "9166d203d6c9b69d",
                        "31b640e54dece5b",
                        "bdc0557bcf574066",
                        "f068dc2d36c816ee",
                        "66edd65f8d690252",
                        "ba98d946771ee6c1");
    }

    @Test
    void graphsOnRowsThatAreNowSparseAreThoseOfTheRelease() {
        assertThat(digests(300))
                .containsExactly(
                        "367d3b9b6c3a9525",
                        "26444d1612c399ce",
                        "287c178b7f8ee6f2",
                        "c2af4ed2ea5ed0f7",
                        "c6ccf9d059eab1cd",
                        "d7da78789cad652d",
                        "f73550ca09759a47",
                        "7814a4f5fd48a01f",
                        "7c96d4875407d9f9",
                        "fb97fa378952fc7c",
                        "66edd65f8d690252",
                        "55b38e855619bb48");
    }

    static Stream<Arguments> defaultsOfRelease02() {
        return Stream.of(
                Arguments.of(
                        Svm.rbf().withProbabilities(),
                        Svm.rbf().withShardRows(5000).withProbabilities(),
                        3),
                Arguments.of(
                        Boosting.ofRounds(250),
                        Boosting.ofRounds(250).withStretch(100).withSeed(0),
                        3),
                Arguments.of(
                        Boosting.ofRounds(99),
                        Boosting.ofRounds(99).withShardBytes(32 << 20).withSeed(0),
                        90),
                Arguments.of(
                        Forest.ofTrees(99),
                        Forest.ofTrees(99).withShardBytes(32 << 20).withSeed(0),
                        90),
                Arguments.of(
                        LinearSvm.ofCost(1),
                        LinearSvm.ofCost(1).withShardBytes(32 << 20).withSeed(0),
                        90),
                Arguments.of(
                        LogisticRegression.ofCost(1),
                        LogisticRegression.ofCost(1).withShardBytes(4 << 20),
                        90));
    }

    @ParameterizedTest
    @MethodSource("defaultsOfRelease02")
    void anOptionThatIsSetToAnOldDefaultTakesEffectExceptInOldGraphs(Learner unset, Learner set, int partitions) {
        Dataset data = oneHot(raw(TARGET, partitions), 300);
        for (int version = FormatVersion.OLDEST; version <= FormatVersion.CURRENT; version++) {
            boolean isOld = !GraphFeature.EXPLICIT_OPTIONS.isIn(version);
            assertThat(digest(set.fit(data), version).equals(digest(unset.fit(data), version)))
                    .as("equal graphs in version %d", version)
                    .isEqualTo(isOld);
            ValueCodec codec = new ValueCodec(AllowList.everything(), getClass().getClassLoader()).forGraph(version);
            assertThat(codec.decode(codec.encode(set))).isEqualTo(isOld ? unset : set);
        }
    }
}

package io.akkord.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.supervisor.state.SubmissionHash;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A job of release 0.4 that is submitted again has the hash that this release computed for it, so it attaches to its graph. */
class ReleasedJobsTest {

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
        return raw.with(new Indicators(LAYOUT, List.of(Feature.of(LAYOUT, "city")), List.of(names), false));
    }

    static List<Task<?>> trainings(int cities) {
        Dataset data = oneHot(TARGET, cities);
        Learner prepared = Prepare.steps(Prepare.words("city"), Prepare.impute(), Prepare.scale())
                .then(Boosting.ofRounds(9));
        AtomicInteger number = new AtomicInteger();
        return List.of(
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
                Search.among(List.of(new Candidate("forest", Forest.ofTrees(3)), new Candidate("svm", Svm.rbf())))
                        .run(data),
                Svm.rbf().withShardRows(5000).fit(data),
                Svm.rbf().withShardRows(9000).fit(data),
                Search.among(Stream.of(
                                        Boosting.ofRounds(250),
                                        Boosting.ofRounds(250).withStretch(100),
                                        Boosting.ofRounds(250).withStretch(7).withShardBytes(32 << 20),
                                        Boosting.ofRounds(9)
                                                .withShardBytes(1 << 20)
                                                .withEarlyStopping(3),
                                        Forest.ofTrees(99).withShardBytes(32 << 20),
                                        Forest.ofTrees(99)
                                                .withShardBytes(1 << 20)
                                                .withLeaves(8),
                                        LinearSvm.ofCost(1),
                                        LinearSvm.ofCost(1).withShardBytes(32 << 20),
                                        LinearSvm.ofCost(1).withShardBytes(1 << 20),
                                        LogisticRegression.ofCost(1),
                                        LogisticRegression.ofCost(1).withShardBytes(4 << 20),
                                        LogisticRegression.ofCost(1).withShardBytes(1 << 20),
                                        Svm.rbf().withShardRows(5000),
                                        Svm.rbf().withShardRows(9000))
                                .map(learner -> new Candidate("candidate " + number.incrementAndGet(), learner))
                                .toList())
                        .run(data));
    }

    private static void assertHashes(List<Task<?>> jobs, long... ofRelease) {
        ValueCodec codec = new ValueCodec(AllowList.everything(), ReleasedJobsTest.class.getClassLoader())
                .forGraph(Release.V0_4.conventions());
        assertThat(jobs).hasSameSizeAs(ofRelease);
        for (int job = 0; job < ofRelease.length; job++) {
            GraphSegment segment = GraphCompiler.compile(
                            Graph.of(jobs.get(job)), GraphOptions.DEFAULT, new OperationEncoder(codec))
                    .segment();
            assertThat(new SubmissionHash(ofRelease[job], ofRelease[job]).matches(segment))
                    .as("job %d", job)
                    .isTrue();
        }
    }

    @Test
    void trainingsOnDenseRowsAreThoseOfTheRelease() {
        assertHashes(
                trainings(3),
                0x17d333acf93f231fL,
                0x94a4268cee5bc2a1L,
                0x65e2adc260e4494L,
                0x37def520f4a147fbL,
                0x9f9b0eb7fc17427cL,
                0xaaa3ce35d0ab8454L,
                0xe8e3544a36a2cbc4L,
                0x234a78a3004e6d1eL,
                0x8a70e298fd05e50bL,
                0xd9ff96af9407b6daL,
                0x3e2df5dff850a81aL,
                0x2916bac7a7d2211bL,
                0x59c70cbd5e08b5ceL,
                0x6fed3d83a246750bL,
                0xba210d5a896dfc60L);
    }

    @Test
    void trainingsOnSparseRowsAreThoseOfTheRelease() {
        assertHashes(
                trainings(300),
                0x6759d8403d98c895L,
                0x6d9703a9b609fbd5L,
                0x856fa914b3b1650eL,
                0xb13069a6feab53acL,
                0x7e78fa0cde4b8abbL,
                0xfeeac42d766a24d7L,
                0x320d497780eada11L,
                0x8b78a8bd7a4750ebL,
                0xbd0d29f4f88dee9dL,
                0x4df3b99ba5ba6780L,
                0x3e2df5dff850a81aL,
                0x930b1b1a27f06873L,
                0xf743ebc3fd6ef07aL,
                0x7ee2b5eb01a22b0cL,
                0x5a9292ff452e3a84L);
    }
}

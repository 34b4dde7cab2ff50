package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.network.Layer;
import io.akkord.learn.network.Network;
import io.akkord.learn.network.Optimiser;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.search.Candidate;
import io.akkord.learn.search.Search;
import io.akkord.learn.search.SearchResult;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.learn.tree.TreeModel;
import io.akkord.learn.tree.internal.lightgbm.NativeLibrary;
import io.akkord.samples.learn.SampleData;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Trainings, which must end with the same result as in one thread, bit for bit. */
final class LearningPrograms {

    private static final Network NETWORK = Network.of(
                    Layer.scale(1.0 / 16), Layer.convolution(4, 3), Layer.relu(), Layer.flatten(), Layer.dropout(0.25))
            .withOptimiser(Optimiser.adam(0.01))
            .withEpochs(3)
            .withBatch(64)
            .withShards(2);

    /** Less than half of the tasks of each training. */
    private static final int UNDER_WAY = 30;

    private LearningPrograms() {}

    /** A learner whose trainings are held before they end. */
    record Held(Learner learner, Gate gate) implements Learner {
        @Override
        public Task<Model> fit(Dataset data) {
            return Task.combine(Held::release, gate, learner.fit(data));
        }

        static Model release(Gate gate, Model model) {
            return gate.hold(model);
        }
    }

    static void search(Run run) {
        SearchResult result = run.session().compute(run.name(), search(run.session(), run.gate()));

        try (Session inline = Akkord.inline()) {
            assertThat(result.trials())
                    .isEqualTo(inline.compute(search(inline, run.gate())).trials());
        }
    }

    private static Task<SearchResult> search(Session session, Gate gate) {
        List<Candidate> candidates = Stream.of(0.01, 0.1, 1.0, 10.0, 100.0, 1000.0)
                .map(cost -> {
                    Learner learner =
                            Prepare.steps(Prepare.scale()).then(Svm.rbf().withCost(cost));
                    return new Candidate("cost " + cost, cost == 1.0 ? new Held(learner, gate) : learner);
                })
                .toList();
        return Search.among(candidates).withHalving(3).run(SampleData.BREAST_CANCER.in(session));
    }

    static void network(Run run) {
        train(run, session -> NETWORK.fit(SampleData.DIGITS.in(session)).map(model -> ((OnnxModel) model).digest()));
    }

    static void trees(Run run) {
        Learner boosting = NativeLibrary.loads()
                ? Boosting.ofRounds(30).withStretch(2).withEarlyStopping(20)
                : Forest.ofTrees(200);
        train(run, session -> {
            Dataset data = SampleData.BREAST_CANCER.in(session);
            return Task.combine(LearningPrograms::digest, Forest.ofTrees(100).fit(data), boosting.fit(data));
        });
    }

    static String digest(Model forest, Model boosted) {
        return Long.toHexString(StableHash.of(((TreeModel) forest).text() + ((TreeModel) boosted).text()));
    }

    /** No code of the user's runs between the steps, so the fault strikes as soon as some are recorded. */
    private static void train(Run run, Function<Session, Task<String>> training) {
        Task<String> held = Task.combine(LearningPrograms::release, run.gate(), training.apply(run.session()));
        GraphHandle<String> graph = run.session().submit(run.name(), held);
        graph.onProgress(status -> {
            if (status.recorded() >= UNDER_WAY) {
                run.gate().arrive();
            }
        });
        String digest = graph.await();
        try (Session inline = Akkord.inline()) {
            assertThat(digest).isEqualTo(inline.compute(training.apply(inline)));
        }
    }

    static String release(Gate gate, String digest) {
        return gate.hold(digest);
    }
}

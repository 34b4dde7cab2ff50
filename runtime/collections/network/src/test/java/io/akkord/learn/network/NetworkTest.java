package io.akkord.learn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.PreparedModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkTest {
    private static final Network SMALL =
            Network.dense(16).withOptimiser(Optimiser.adam(0.03)).withBatch(50).withEpochs(30);
    private static final Examples DISC =
            Drawn.classes(Drawn.rows(400, 2), row -> Math.hypot(row[0] - 0.5, row[1] - 0.5) < 0.4);

    private final Session session = new InlineSession();

    @BeforeAll
    static void assumeLibraries() {
        Drawn.assumeLibraries();
    }

    @AfterEach
    void close() {
        session.close();
    }

    private OnnxModel fit(Network network, Examples examples, int... shape) {
        return (OnnxModel) session.compute(network.fit(Drawn.dataset(session, examples, 2, shape)));
    }

    /** What a network makes of rows that it cannot tell apart. */
    private double constant(Loss loss, Examples examples) {
        Optimiser optimiser = Optimiser.adam(0.05).withDecay(Optimiser.Decay.COSINE);
        Network network = Network.of().withOptimiser(optimiser).withLoss(loss).withEpochs(300);
        return fit(network, examples, 1).predict(Rows.of(new double[] {0})).values()[0];
    }

    @Test
    void itLearnsClassesThatNoLineSeparates() {
        Dataset data = Drawn.dataset(session, DISC, 2, 2);
        Split split = data.split(0.25, 1);
        Evaluation evaluation =
                session.compute(Evaluation.of(SMALL.withEpochs(60).fit(split.training()), split.test()));
        assertThat(evaluation.accuracy()).isGreaterThan(0.9);
    }

    @Test
    void itLearnsANumberOfAnySize() {
        Examples prices = Drawn.numbers(Drawn.rows(400, 2), row -> 3e6 + 1e5 * row[0] * row[1]);
        Predictions predicted = fit(SMALL, prices, 2).predict(Rows.of(new double[] {0.5, 0.8}));
        assertThat(predicted.values()[0]).isCloseTo(3.04e6, within(4e3));
    }

    @Test
    void eachLossFindsItsOwnMiddleByTheWeightsOfTheRows() {
        Examples skewed = Examples.ofNumbers(Rows.of(5, 1, new double[5]), new double[] {0, 0, 10, 20, 170});
        assertThat(constant(Loss.squared(), skewed)).isCloseTo(40, within(0.5));
        assertThat(constant(Loss.absolute(), skewed)).isCloseTo(10, within(0.5));
        // Four errors within the threshold balance the one beyond it: 4 m - 30 = 30.
        assertThat(constant(Loss.huber(30), skewed)).isCloseTo(15, within(0.5));
        assertThat(constant(Loss.squared(), skewed.weighted(new double[] {1, 1, 1, 1, 6})))
                .isCloseTo(105, within(0.5));
    }

    @Test
    void shardsChangeOnlyTheLastBitsAlsoWithDropoutAndMoreOfThemThanRows() {
        Network network = Network.of(Layer.dense(8), Layer.tanh(), Layer.dropout(0.3))
                .withOptimiser(Optimiser.sgd(0.1))
                .withBatch(7)
                .withEpochs(2);
        Examples few = DISC.pick(IntStream.range(0, 60).toArray());
        double[] whole = fit(network, few, 2).predict(few.rows()).probabilities();
        for (int shards : new int[] {3, 30}) {
            assertThat(fit(network.withShards(shards), few, 2)
                            .predict(few.rows())
                            .probabilities())
                    .containsExactly(whole, within(1e-5));
        }
    }

    @Test
    void trainingsAtTheSameTimeGiveTheSameWeightsAndAnotherSeedOthers() {
        Network network =
                Network.of(Layer.dense(64), Layer.relu(), Layer.dropout(0.5)).withEpochs(20);
        Task<Model> training = network.fit(Drawn.dataset(session, DISC, 2, 2));
        Set<String> digests = IntStream.range(0, 3)
                .parallel()
                .mapToObj(each -> ((OnnxModel) session.compute(training)).digest())
                .collect(Collectors.toSet());
        assertThat(digests)
                .hasSize(1)
                .doesNotContain(fit(network.withSeed(1), DISC, 2).digest());
    }

    @Test
    void manyPartitionsThatAreSortedByClassAreLearntWindowByWindow() {
        Rows line = Rows.of(
                700,
                1,
                IntStream.range(0, 700).mapToDouble(row -> row / 350.0 - 1).toArray());
        Dataset sorted = Drawn.dataset(session, Drawn.classes(line, row -> (int) (row[0] * 2 + 2)), 70, 1);
        Task<Model> model = SMALL.withEpochs(8).withBatch(20).fit(sorted);
        assertThat(session.compute(Evaluation.of(model, sorted)).accuracy()).isGreaterThan(0.9);
    }

    @Test
    void flipsTeachWhatOnlyMirroredImagesShow() {
        // A stroke at the left edge, which is upright or lies.
        double[] upright = {1, 0, 0, 1, 0, 0, 1, 0, 0};
        double[] lying = {1, 1, 1, 0, 0, 0, 0, 0, 0};
        Examples strokes = Examples.ofClasses(Rows.of(upright, lying), List.of("upright", "lying"));
        Network flipping = SMALL.withEpochs(100)
                .withAugmentation(Augmentation.ofSamplesUpTo(1).withFlips());
        Rows mirrored = Rows.of(new double[] {0, 0, 1, 0, 0, 1, 0, 0, 1});
        assertThat(fit(flipping, strokes, 1, 3, 3).predict(mirrored).probability(0, "upright"))
                .isGreaterThan(0.99);
    }

    @Test
    void aTrainingThatDivergesSaysWhatToChange() {
        Examples raw = Drawn.numbers(Drawn.rows(100, 2), row -> row[0]);
        for (int shards : new int[] {1, 2}) {
            assertThatThrownBy(() ->
                            fit(Network.of().withOptimiser(Optimiser.sgd(1e6)).withShards(shards), raw, 2))
                    .hasMessageContaining("the training diverges: the loss is Infinity in step")
                    .hasMessageContaining("use a learning rate below 1000000.0");
        }
    }

    @Test
    void whatDoesNotFitIsRefusedBeforeAnythingRuns() {
        Dataset flat = Drawn.dataset(session, DISC, 1, 2);
        Dataset images = Drawn.dataset(session, DISC, 1, 1, 1, 2);
        assertThatThrownBy(() -> Network.of(Layer.relu(), Layer.dense(4)).fit(images))
                .hasMessage("layer 2, Dense[units=4], gets numbers of shape [1, 1, 2]; put Layer.flatten() before it");
        assertThatThrownBy(() -> Network.of(Layer.convolution(4, 3)).fit(flat))
                .hasMessageContaining("which are not an image");
        assertThatThrownBy(() -> Network.of(Layer.maxPooling(2)).fit(images))
                .hasMessageContaining("smaller than its window");
        assertThatThrownBy(() -> Network.of(Layer.reshape(3)).fit(flat))
                .hasMessageContaining("use a shape with the same number of elements");
        assertThatThrownBy(() -> Network.dense(100_000, 100_000).fit(flat))
                .hasMessageContaining("more than 100000000 weights");
        assertThatThrownBy(() -> SMALL.withLoss(Loss.squared()).fit(flat))
                .hasMessage("the loss SQUARED needs a number, but \"kind\" was given as classes");
        assertThatThrownBy(() ->
                        SMALL.withAugmentation(Augmentation.ofSamplesUpTo(1)).fit(flat))
                .hasMessageContaining("images to augment");
        assertThatThrownBy(() -> Layer.dropout(1))
                .hasMessage("the dropout rate is 1.0; give a number of 0 or more, below 1");
    }

    @Test
    void onlyTheTasksThatComputeGradientsAskForAGpu() {
        Dataset data = Drawn.dataset(session, DISC, 1, 2);
        Network network = SMALL.withDevice(Device.GPU).withShards(2).withBatch(400);
        TrainingState start = TrainingState.start(network, data, Totals.of(DISC));
        Task<?> update = new Visit(0, 1, 0).rest(DISC, start);
        assertThat(update.options().resources()).isEmpty();
        assertThat(update.inputs().get(1).inputs())
                .hasSize(2)
                .allSatisfy(shard -> assertThat(shard.options().resources()).isEqualTo(Map.of("gpu", 1)));
    }

    @Test
    void anOffsetOfTheLabelsThatFloatsCannotResolveChangesNoPrediction() {
        Rows rows = Drawn.rows(100, 1);
        double[] plain = fit(SMALL, Drawn.numbers(rows, row -> 200 * row[0]), 1)
                .predict(rows)
                .values();
        double[] times = fit(SMALL, Drawn.numbers(rows, row -> 1.7e9 + 200 * row[0]), 1)
                .predict(rows)
                .values();
        assertThat(DoubleStream.of(times).map(time -> time - 1.7e9).toArray()).containsExactly(plain, within(0.01));
    }

    @Test
    void earlyStoppingKeepsTheBestEpochAndItsCurveIsSaved(@TempDir Path folder) {
        Random noise = new Random(1);
        Examples noisy = Drawn.numbers(Drawn.rows(100, 8), row -> 50 * row[0] + 10 * noise.nextGaussian())
                .weighted(noise.doubles(100, 1, 5).toArray());
        Dataset data = Drawn.dataset(session, noisy, 2, 8);
        Network network = Network.of(Layer.dense(32), Layer.relu(), Layer.dropout(0.2))
                .withEarlyStopping(3)
                .withValidationShare(0.3)
                .withBatch(20)
                .withOptimiser(Optimiser.adam(0.02));
        Model model = Models.load(Models.save(session.compute(network.fit(data)), folder.toString()));

        LearningCurve curve = model.learningCurve().orElseThrow();
        assertThat(curve.validation()).hasSize(curve.kept() + 3).hasSameSizeAs(curve.training());
        double error =
                session.compute(Evaluation.of(model, data.split(0.3, 0).test())).rmse();
        assertThat(curve.validation().get(curve.kept() - 1))
                .isEqualTo(Collections.min(curve.validation()))
                .isCloseTo(error * error, within(0.01));
    }

    @Test
    void aValidationShareAloneRecordsEveryEpochOverAllWindows() {
        Dataset data = Drawn.dataset(session, Drawn.numbers(Drawn.rows(400, 2), row -> 9 * row[0]), 40, 2);
        Network frozen = SMALL.withOptimiser(Optimiser.sgd(1e-12))
                .withLoss(Loss.absolute())
                .withShards(2);
        Model model =
                session.compute(frozen.withEpochs(2).withValidationShare(0.5).fit(data));

        Split split = data.split(0.5, 0);
        LearningCurve curve = model.learningCurve().orElseThrow();
        assertThat(curve.kept()).isEqualTo(2);
        assertThat(curve.training().get(1))
                .isCloseTo(
                        session.compute(Evaluation.of(model, split.training())).mae(), within(1e-4));
        assertThat(curve.validation().get(1))
                .isCloseTo(session.compute(Evaluation.of(model, split.test())).mae(), within(1e-4));
    }

    private Dataset shops(int rows, int shops) {
        Rows codes = Rows.of(
                rows,
                1,
                IntStream.range(0, rows).mapToDouble(row -> row % shops).toArray());
        return Drawn.dataset(session, Drawn.classes(codes, row -> row[0] % 3 == 0), 2, 1);
    }

    private Dataset encoded(Dataset raw) {
        return raw.with(session.compute(Prepare.oneHot("x0").fit(raw)));
    }

    @Test
    void sparseRowsGiveTheWeightsOfDenseOnesAndNeedFewerGroups() {
        Dataset sparse = encoded(shops(400, 100));
        assertThat(sparse.isSparse()).isTrue();
        assertThat(((OnnxModel) session.compute(SMALL.fit(sparse))).digest())
                .isEqualTo(fit(SMALL, session.compute(sparse.whole()), 100).digest());

        Dataset large = encoded(shops(10_000, 1000));
        Dataset window = RowGroups.window(large, 0);
        assertThat(new RowGroups(large, true).of(window, 0)).hasSize(1);
        assertThat(new RowGroups(large, false).of(window, 0)).hasSize(3);
    }

    @Test
    void aFileWithoutItsStepsSaysSoAndItsFolderGivesTheSameNetworkBack(@TempDir Path folder) throws IOException {
        PreparedModel model = (PreparedModel)
                session.compute(Prepare.steps(Prepare.oneHot("x0")).then(SMALL).fit(shops(40, 4)));
        PreparedModel loaded = (PreparedModel) Models.load(Models.save(model, folder.toString()));

        assertThat(((OnnxModel) loaded.model()).digest()).isEqualTo(((OnnxModel) model.model()).digest());
        Path file = folder.resolve("model.onnx");
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).contains("prepared_features");
        assertThatThrownBy(() -> Models.load(file.toString()))
                .hasMessageContaining("does not include these steps: one-hot");
    }
}

package io.akkord.learn.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.array.Block;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Npy;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Datasets;
import io.akkord.learn.ImageData;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Rows;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.internal.fitting.Trials;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.prepare.Prepare;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PretrainedImagesTest {
    private static final ImagePreprocessing IMAGENET = ImagePreprocessing.imageNet(14, 14);
    private static final int[][] SIZES = {{61, 40}, {33, 70}, {9, 12}, {17, 16}};

    /** The oracle does not round resized images to 256 levels. */
    private static final double ROUNDING = 5e-3;

    @TempDir
    static Path folder;

    private static List<double[]> oracle;

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    @BeforeAll
    static void drawImagesAndAskOnnxRuntime() throws Exception {
        OnnxModelTest.assumeOnnxRuntime();
        for (int i = 0; i < SIZES.length; i++) {
            int width = SIZES[i][0];
            int height = SIZES[i][1];
            double[] samples = new Random(i)
                    .ints(3L * width * height, 0, i < 2 ? 150 : 256)
                    .asDoubleStream()
                    .toArray();
            BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
            image.getRaster().setPixels(0, 0, width, height, samples);
            Path kind = Files.createDirectories(folder.resolve(i < 2 ? "photos/dark" : "photos/light"));
            ImageIO.write(image, "png", kind.resolve(i + ".png").toFile());
            ArrayFile.of(path(i + ".npy")).write(Npy.content(Block.of(samples, height, width, 3)));
        }
        oracle = Python.run("onnx_images.py", folder).stream()
                .map(Trials::numbers)
                .toList();
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }

    private static OnnxModel load(String name) {
        return (OnnxModel) Models.load(path(name + ".onnx"));
    }

    private ImageData photos() {
        return Datasets.in(session).images(path("photos"), 14, 14);
    }

    private double[] probabilitiesAfterSaving(Model model) {
        Model loaded = Models.load(Models.replace(model, path("saved")));
        return Inference.of(session, loaded).withProbabilities().predictImages(path("photos")).rows().stream()
                .flatMapToDouble(row ->
                        model.target().classes().stream().mapToDouble(name -> (Double) row.get("probability_" + name)))
                .toArray();
    }

    private static double[] expected(int line) {
        return IntStream.range(0, SIZES.length)
                .mapToObj(i -> oracle.get(2 * i + line))
                .flatMapToDouble(DoubleStream::of)
                .toArray();
    }

    @Test
    void aClassifierCropsAndNormalisesWithChannelsFirstOrLastAndWithOpenSides() {
        for (String name : List.of("first", "last", "open")) {
            assertThat(probabilitiesAfterSaving(load(name).withSoftmax().withImages(IMAGENET)))
                    .as(name)
                    .containsExactly(expected(0), within(ROUNDING));
        }
    }

    @Test
    void aStoredEmbeddingIsTheInnerLayerAndItsModelTakesImages() {
        Embedding embedding = Embedding.of(path("last.onnx"), "pooled", IMAGENET);
        Dataset data = photos().embedded(embedding).classes();
        Rows rows = session.compute(data.whole()).rows();
        assertThat(rows.numbers()).containsExactly(expected(1), within(ROUNDING));

        Model head = session.compute(LogisticRegression.ofCost(1).fit(data));
        assertThat(probabilitiesAfterSaving(embedding.before(head)))
                .containsExactly(head.predict(rows).probabilities());
    }

    @Test
    void asAStepAnEmbeddingTreatsNewImagesLikeThoseOfTheTrainingAndOutlivesItsFile() throws IOException {
        Path file = Files.copy(folder.resolve("first.onnx"), folder.resolve("copy.onnx"));
        Learner learner =
                Prepare.steps(Embedding.of(file.toString(), "flat", IMAGENET)).then(LogisticRegression.ofCost(1));
        Dataset data = photos().classes();
        Model model = session.compute(learner.fit(data));
        Files.write(file, load("last").bytes());

        Predictions own = model.predict(session.compute(data.whole()).rows());
        assertThat(own.values()).containsExactly(0, 0, 1, 1);
        assertThat(probabilitiesAfterSaving(model)).containsExactly(own.probabilities());
        assertThatThrownBy(() -> session.compute(learner.fit(data))).hasMessageContaining("copy.onnx has changed");
    }

    @Test
    void mistakesAreNamedBriefly() {
        assertThatThrownBy(() -> load("first").predict(Rows.of(new double[3 * 14 * 14])))
                .hasMessage(
                        "the outputs of the ONNX model are not probabilities: their sum is 0.0 and the least is 0.0;"
                                + " if they are logits, call withSoftmax() or give --softmax");
        assertThatThrownBy(() -> load("first").withImages(ImagePreprocessing.imageNet()))
                .hasMessageContaining("[3, 14, 14], but the preprocessing gives [3, 224, 224]");
        assertThatThrownBy(() -> Embedding.of(path("first.onnx"), "avgpool", IMAGENET))
                .hasMessageContaining("\"pooled\" (AveragePool), \"flat\" (Flatten)");
        assertThatThrownBy(() -> photos().grey()
                        .embedded(Embedding.of(path("first.onnx"), "flat", IMAGENET))
                        .classes())
                .hasMessageContaining("[1, 14, 14], but the embedding takes [3, 14, 14]");
    }

    @Test
    void aModelThatCropsIsNotEvaluatedOnStretchedImages() {
        Model model = load("first").withSoftmax().withImages(IMAGENET);

        assertThatThrownBy(() -> session.compute(Evaluation.of(model, photos().classes())))
                .hasMessageContaining("the model crops its images");
    }
}

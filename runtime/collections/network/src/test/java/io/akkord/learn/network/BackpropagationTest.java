package io.akkord.learn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.onnx.OnnxModel;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.Pointer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackpropagationTest {
    private static final Network ALL_LAYERS = Network.of(
            Layer.scale(2),
            Layer.reshape(2, 9, 8),
            Layer.convolution(4, 3),
            Layer.gelu(),
            Layer.maxPooling(2),
            Layer.convolution(3, 2, 2, 1),
            Layer.leakyRelu(),
            Layer.averagePooling(2),
            Layer.flatten(),
            Layer.dense(6),
            Layer.relu(),
            Layer.dense(5),
            Layer.tanh(),
            Layer.dense(4),
            Layer.sigmoid(),
            Layer.dropout(0));
    private static final Examples ROWS = Drawn.classes(Drawn.rows(12, 144), row -> (int) (row[0] * 3));
    private static final Plan PLAN = new Plan(ALL_LAYERS, List.of(144), 3, Totals.of(ROWS));
    private static final Shard ALL_ROWS = new Shard(1, 0, 12, 12);

    /** With biases that are not 0. */
    private final float[] weights = PLAN.architecture().firstWeights(1);

    @BeforeEach
    void shake() {
        Drawn.assumeLibraries();
        for (int i = 0; i < weights.length; i++) {
            weights[i] += (float) (0.5 * SeededRandom.signed(2, i));
        }
    }

    private double lossByOnnx(float[] values) {
        Target target = new Target(Target.Kind.CLASSES, "kind", ROWS.classes());
        Predictions predicted = new OnnxModel(Layout.ofShape(144), target, Export.of(new Weights(PLAN, values)), false)
                .predict(ROWS.rows());
        return IntStream.range(0, 12)
                .mapToDouble(
                        row -> -Math.log(predicted.probabilities()[row * 3 + DataAccess.INSTANCE.stratum(ROWS, row)]))
                .average()
                .orElseThrow();
    }

    @Test
    void lossAndGradientAreThoseOfTheExportedModelForEachKindOfLayer() {
        Gradient gradient = ALL_ROWS.gradient(ROWS, new Weights(PLAN, weights));
        assertThat(gradient.loss()).isCloseTo(lossByOnnx(weights), within(1e-5));

        for (Architecture.Parameter parameter : PLAN.architecture().parameters()) {
            int steepest = IntStream.range(parameter.offset(), parameter.offset() + parameter.count())
                    .boxed()
                    .max(Comparator.comparingDouble(at -> Math.abs(gradient.values()[at])))
                    .orElseThrow();
            float[] above = weights.clone();
            float[] below = weights.clone();
            above[steepest] += 0.005f;
            below[steepest] -= 0.005f;
            double slope = (lossByOnnx(above) - lossByOnnx(below)) / 0.01;
            assertThat((double) gradient.values()[steepest])
                    .isNotZero()
                    .isCloseTo(slope, within(0.05 * Math.abs(slope)));
        }
    }

    /** The tests of {@code akkord-learn} give this file to the tools of ONNX. */
    @Test
    void theExportIsTheFileThatPythonHasChecked() {
        assertThat(Path.of("../learn/src/test/resources/all-layers.onnx"))
                .hasBinaryContent(Export.of(new Weights(PLAN, weights)));
    }

    @Test
    void noNativeObjectOutlivesAGradientAlsoIfThatFails() {
        Batch good = ALL_ROWS.read(PLAN, ROWS);
        Batch bad = ALL_ROWS.read(PLAN, ROWS);
        bad.labels()[0] = 7;
        ALL_ROWS.gradient(ROWS, new Weights(PLAN, weights));
        long before = Pointer.totalCount();
        try (Backpropagation backwards = new Backpropagation(PLAN)) {
            long kept = Pointer.totalCount();
            backwards.gradient(weights, good);
            assertThatThrownBy(() -> backwards.gradient(weights, bad)).hasMessageContaining("out of bounds");
            assertThat(Pointer.totalCount()).isLessThanOrEqualTo(kept);
        }
        assertThat(Pointer.totalCount()).isLessThanOrEqualTo(before);
    }
}

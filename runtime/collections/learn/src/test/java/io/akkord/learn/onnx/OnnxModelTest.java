package io.akkord.learn.onnx;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.internal.os.NativeCode;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.learn.Models;
import io.akkord.learn.Python;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.learn.prepare.PrincipalComponents;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.Scaling;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnnxModelTest {
    /** A network of each kind of layer, as its module exports it: 144 numbers to 3 classes. */
    private static final String NETWORK = "src/test/resources/all-layers.onnx";

    @TempDir
    Path folder;

    @BeforeAll
    static void assumeOnnxRuntime() {
        boolean isIntelMac =
                OperatingSystem.IS_MAC && System.getProperty("os.arch").equals("x86_64");
        Assumptions.assumeFalse(isIntelMac, "there is no ONNX Runtime for this platform");
    }

    /** Of 2 x + y. */
    private static byte[] sum() {
        OnnxWriter out = new OnnxWriter(List.of(2));
        out.add("MatMul", out.constant(new float[] {2, 1}, 0, 2, 1));
        return out.finish("value", 1);
    }

    private OnnxModel load(String name) {
        Model loaded = Models.load(folder.resolve(name).toString());
        return (OnnxModel) (loaded instanceof PreparedModel prepared ? prepared.model() : loaded);
    }

    @Test
    void theToolsOfOnnxAcceptASavedNetworkWithItsStepsAndPredictTheSameFromRawFeatures() throws Exception {
        Model network = ((OnnxModel) Models.load(NETWORK)).withClasses(List.of("c", "a", "b"));
        Layout raw = Layout.ofShape(3);
        double[] some = {0.5, 2, 3};
        Model model = new PreparedModel(
                raw,
                List.of(
                        new Filling(raw, some),
                        new Scaling(raw, some, some),
                        new PrincipalComponents(
                                raw, new double[] {0, -1, -0.5}, Made.rows(144, 3, 2), new double[144], 1)),
                network);
        Rows rows = Made.rows(500, 3, 1);
        rows.numbers()[4] = Double.NaN;
        Path saved = Path.of(Models.save(model, folder.resolve("model").toString()));
        Predictions ours = load("model").predict(rows);
        assertThat(ours.target().classes()).containsExactly("c", "a", "b");

        Path numbers = Files.write(
                folder.resolve("rows"),
                DoubleStream.of(rows.numbers()).mapToObj(Double::toString).toList());
        double[] theirs = Python.run("onnx_predicts.py", saved.resolve("model.onnx"), numbers).stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
        assertThat(ours.probabilities())
                .containsExactly(theirs, within(1e-6))
                .containsExactly(model.predict(rows).probabilities(), within(1e-5));
    }

    @Test
    void filesOfOtherToolsAreRunOrRefusedByTheirCause() throws Exception {
        Python.run("onnx_exports.py", folder);
        Rows rows = Rows.of(new double[] {1, 0}, new double[] {0, -2});

        for (String name : List.of("one-row.onnx", "doubles.onnx")) {
            assertThat(load(name).predict(rows).values()).containsExactly(1, 0);
            assertThat(load(name).predict(rows).hasProbabilities()).isFalse();
            Predictions predicted = load(name).withSoftmax().predict(rows);
            assertThat(predicted.values()).containsExactly(1, 0);
            assertThat(predicted.probability(1, "1")).isCloseTo(1 / (1 + Math.exp(2)), within(1e-9));
        }
        assertThat(load("two-inputs.onnx").layout().names()).containsExactly("x_0", "x_1", "mask_0", "mask_1");
        assertThatThrownBy(() -> load("external.onnx")).hasMessageContaining("keeps weights in other files");
    }

    @Test
    void oneOutputIsANumberAndRowsThatItCannotTakeAreRefused() {
        OnnxModel model = OnnxModel.of(sum());
        assertThat(model.predict(Rows.of(new double[] {3, 4})).values()).containsExactly(10);

        assertThatThrownBy(() -> model.predict(Rows.of(new double[] {3, Double.NaN})))
                .hasMessageContaining("\"x1\" is missing");
        assertThatThrownBy(() -> model.predict(Rows.of(new double[] {3, 1e40})))
                .hasMessageContaining("beyond the 32 bits");
        assertThatThrownBy(() -> model.predict(Rows.of(new double[] {3e38, 0}))).hasMessageContaining("not finite");
        assertThatThrownBy(() -> model.withClasses(List.of("a", "b"))).hasMessageContaining("has 0 classes");
    }

    @Test
    void aFileThatIsCutOffAnywhereOrBelongsToAnotherDescriptionIsRefused() {
        byte[] whole = sum();
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> OnnxModel.of(cut)).isInstanceOf(LearnException.class);
        }
        Target classes = new Target(Target.Kind.CLASSES, "kind", List.of("a", "b"));
        assertThatThrownBy(new OnnxModel(Layout.ofShape(2), classes, whole, false)::function)
                .hasMessageContaining("gives 1 numbers a row");
        assertThatThrownBy(new OnnxModel(Layout.ofShape(3), Target.number("y"), whole, false)::function)
                .hasMessageContaining("shape [3]");
    }

    @Test
    void onnxRuntimeFindsItsTelemetryForbidden() {
        OnnxModel.of(sum());
        Linker linker = Linker.nativeLinker();
        MethodHandle getenv = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("getenv"), FunctionDescriptor.of(ADDRESS, ADDRESS));
        MemorySegment value =
                (MemorySegment) NativeCode.invoke(getenv, Arena.ofAuto().allocateFrom("ORT_DISABLE_TELEMETRY"));
        assertThat(value.address()).isNotZero();
        assertThat(value.reinterpret(2).getString(0)).isEqualTo("1");
    }

    @Test
    void anExportedPreparationKeepsLargeFeaturesExactAndFillsOnlyItsOwnColumns() {
        Layout raw = Layout.of(List.of("time", "size"), List.of());
        List<Transform> steps = List.of(
                new Scaling(raw, new double[] {1.7e9, 0}, new double[] {2, 1}),
                new Filling(raw, new double[] {Double.NaN, 10}));
        Models.save(new PreparedModel(raw, steps, OnnxModel.of(sum())), folder.toString());

        Rows row = Rows.of(new double[] {1.7e9 + 3, Double.NaN});
        assertThat(load("").predict(row).values()).containsExactly(13);
        assertThat(load("model.onnx").predict(row).values()).containsExactly(13);
        assertThatThrownBy(() -> load("").predict(Rows.of(new double[] {Double.NaN, 1})))
                .hasMessageContaining("\"time\" is missing");
    }
}

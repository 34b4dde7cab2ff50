package io.akkord.samples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import io.akkord.learn.onnx.internal.format.OnnxEdits;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxNode;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An input is an ONNX file, which Akkord reads and edits. ONNX Runtime is not started, because Jazzer cannot guide native code. */
final class OnnxFuzzTarget implements FuzzTarget {
    private static final Path EXPORTS = Path.of("../../../runtime/collections/learn/src/test/resources/skl2onnx");
    private static final List<String> ATTRIBUTES = List.of("to", "axis", "value", "coefficients", "cats_strings");

    @Override
    public List<byte[]> seeds() throws IOException {
        OnnxWriter writer = new OnnxWriter(List.of(2));
        writer.add("MatMul", writer.constant(new float[] {1, 2, 3, 4}, 0, 2, 2));
        writer.cast(OnnxFile.DOUBLE);
        writer.add("Add", writer.doubles(new double[] {1, 2}, 2));
        writer.add("Gather", Map.of("axis", new long[] {1}), writer.constant(new long[] {0}));
        byte[] network = writer.finish("output", 1);
        List<byte[]> files = new ArrayList<>(List.of(network));
        files.add(OnnxEdits.markedAsLacking(new OnnxFile(network), List.of("impute")));
        // Akkord edits operators that its own writer never writes.
        for (String name : List.of("columns.onnx", "text.onnx", "tree.onnx")) {
            files.add(Files.readAllBytes(EXPORTS.resolve(name)));
        }
        return files;
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        return Outcome.of(() -> readAndEdit(input), LearnException.class).isAccepted();
    }

    /** A file is read lazily, so each step may still refuse it. */
    private static OnnxFile readAndEdit(byte[] input) {
        OnnxFile file = checked(input);
        file.nodes().forEach(node -> readAll(file, node));
        assertThat(checked(OnnxEdits.runnable(file, "C")).outputs()).isEqualTo(file.outputs());
        assertThat(checked(OnnxEdits.unmarked(file)).metadata(OnnxEdits.MISSING_STEPS))
                .isEmpty();
        assertThat(checked(OnnxEdits.markedAsLacking(file, List.of("step"))).metadata(OnnxEdits.MISSING_STEPS))
                .isPresent();
        file.outputs().stream()
                .findFirst()
                .ifPresent(output -> assertThat(
                                checked(OnnxEdits.upTo(file, output)).outputs())
                        .containsExactly(output));
        if (OnnxWriter.isPlainNetwork(file)) {
            checked(OnnxWriter.ofSteps(List.of(2), OnnxFile.DOUBLE).before(file));
        }
        return file;
    }

    private static OnnxFile checked(byte[] bytes) {
        OnnxCheck.requireSelfContained(bytes);
        return new OnnxFile(bytes);
    }

    private static void readAll(OnnxFile file, OnnxNode node) {
        for (String attribute : ATTRIBUTES) {
            node.texts(attribute);
            node.floats(attribute).forEach(unused -> {});
        }
        for (String tensor : node.inputs()) {
            file.texts(tensor);
            file.numbers(tensor).forEach(unused -> {});
        }
    }
}

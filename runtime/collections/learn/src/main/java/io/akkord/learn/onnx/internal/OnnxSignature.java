package io.akkord.learn.onnx.internal;

import ai.onnxruntime.TensorInfo;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What a file takes and gives. Immutable. */
public final class OnnxSignature {
    private final OnnxFile file;
    private final ModelInputs inputs;
    private final Optional<ScoreOutput> scores;
    private final Optional<LabelOutput> label;
    private final boolean declaresLabel;

    OnnxSignature(OnnxFile file, OnnxSession session, Optional<ImagePreprocessing> images) {
        Map<String, TensorInfo> outputs = session.outputs();
        this.file = file;
        inputs = session.inputs(images);
        requireOneResultPerRow(inputs, outputs);
        scores = ofKind(outputs, true)
                .flatMap(
                        output -> ScoreOutput.of(file, output.getKey(), output.getValue(), inputs.fixedRows()).stream())
                .findFirst();
        List<String> scored = scores.map(ScoreOutput::columns).orElse(List.of());
        label = ofKind(outputs, false)
                .flatMap(output -> LabelOutput.of(file, output.getKey(), output.getValue(), scored).stream())
                .findFirst();
        declaresLabel = ofKind(outputs, false).anyMatch(output -> LabelOutput.isNamedAsLabel(output.getKey()));
    }

    /** Loads the file into ONNX Runtime for a moment. */
    public static OnnxSignature of(OnnxFile file, Optional<ImagePreprocessing> images) {
        try (OnnxSession session = new OnnxSession(file)) {
            return new OnnxSignature(file, session, images);
        }
    }

    private static Stream<Map.Entry<String, TensorInfo>> ofKind(Map<String, TensorInfo> outputs, boolean floating) {
        return outputs.entrySet().stream().filter(output -> OnnxSession.isFloating(output.getValue()) == floating);
    }

    /**
     * Refuses a network that takes images and gives maps or lists, as detectors and segmentation networks do. A classifier
     * has one axis of classes in its first output, and no list of boxes among the others.
     */
    private static void requireOneResultPerRow(ModelInputs inputs, Map<String, TensorInfo> outputs) {
        List<long[]> shapes = ofKind(outputs, true)
                .map(output -> output.getValue().getShape())
                .toList();
        if (shapes.isEmpty()
                || inputs.all().stream().allMatch(input -> input.shape().size() < 2)) {
            return;
        }
        long[] first = shapes.getFirst();
        long axes = LongStream.of(first).skip(1).filter(length -> length != 1).count();
        boolean listsBoxes = shapes.stream().anyMatch(shape -> shape.length == 3 && shape[2] == 4);
        if (axes > 1 || (shapes.size() > 1 && listsBoxes)) {
            throw new LearnException("the ONNX model is not a classifier or a regressor, because it gives "
                    + outputs.entrySet().stream()
                            .map(output -> output.getKey()
                                    + Arrays.toString(output.getValue().getShape()))
                            .collect(Collectors.joining(", "))
                    + "; run it with OnnxNetwork and ImageModel, or with akkord predict --detect or --segment");
        }
    }

    public Layout layout() {
        return inputs.layout();
    }

    /** Returns what the file predicts, and refuses it if that is not one class or one number for each row. */
    public Target target() {
        if (label.isPresent()) {
            return new Target(Target.Kind.CLASSES, "class", label.get().classes());
        }
        if (declaresLabel) {
            throw new LearnException("the ONNX model gives several labels for a row, or does not list its classes;"
                    + " export one classifier for each label, or one that gives only probabilities");
        }
        ScoreOutput output = scores.orElseThrow(
                () -> new LearnException(
                        "none of the outputs " + file.outputs()
                                + " of the ONNX model has a label or a fixed number of floats for each row; export it with such an output"));
        if (output.columns().size() == 1) {
            return Target.number("value");
        }
        if (file.isFromScikitLearn() && file.outputs().stream().noneMatch(name -> name.contains("prob"))) {
            throw new LearnException("the ONNX model gives " + output.columns().size()
                    + " numbers for a row and no label, as a transformer or a regressor with several targets does;"
                    + " export a pipeline that ends in a classifier, or in a regressor with one target");
        }
        return new Target(Target.Kind.CLASSES, "class", output.columns());
    }

    /** Says whether the graph ends in a score for each class that has not been through a softmax. */
    public boolean givesLogits() {
        return scores.filter(output -> output.isRaw() && output.columns().size() > 1)
                .isPresent();
    }

    /** Says whether the graph shows that its scores are probabilities or distances, which a softmax would falsify. */
    public boolean rulesOutLogits() {
        return scores.filter(output -> (file.isFromScikitLearn() && label.isPresent() && !output.isRaw())
                        || file.sourcesOf(output.name(), node -> node.operator().equals("Identity")).stream()
                                .flatMap(tensor -> file.producerOf(tensor).stream())
                                .anyMatch(node -> node.operator().matches("Softmax|Sqrt")))
                .isPresent();
    }

    ModelInputs inputs() {
        return inputs;
    }

    Optional<LabelOutput> labelFor(Target target) {
        return label.filter(
                output -> output.classes().size() == target.classes().size());
    }

    /** Returns the output with the number or the probabilities, or nothing if only the label is of use. */
    Optional<ScoreOutput> scoresFor(Target target, boolean softmax) {
        int width = scores.map(output -> output.columns().size()).orElse(0);
        boolean fits = width == Math.max(1, target.classes().size());
        if (!softmax && labelFor(target).isPresent()) {
            return scores.filter(output -> fits && !output.isRaw());
        }
        if (!fits) {
            throw new LearnException("the ONNX model gives " + width + " numbers a row, but its target has "
                    + target.classes().size() + " classes; "
                    + (softmax ? "leave the softmax out" : "give the file that belongs to it"));
        }
        return scores;
    }
}

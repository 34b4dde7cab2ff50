package io.akkord.learn.onnx.internal;

import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The output in which a file gives a number for each row, or one for each class.
 *
 * @param columns the names of the numbers of a row: the keys of a ZipMap, or their positions
 * @param isRaw whether the graph shows that they are logits, margins or distances. This is not judged by the values, because then
 *     it would depend on the rows.
 * @param rounding how far from 1 probabilities of its type may add up
 */
record ScoreOutput(String name, List<String> columns, boolean isRaw, double rounding) {
    private static final double ROUNDING = 1e-3;
    private static final double ROUNDING_OF_16_BITS = 2e-2;

    private static final Set<String> GIVING_RAW = Set.of(
            "Add", "Conv", "Gemm", "Log", "LogSoftmax", "MatMul", "QGemm", "QLinearAdd", "QLinearMatMul", "Sqrt");

    /** These give raw scores if they are given such. */
    private static final Set<String> KEEPING_RAW = Set.of(
            "ArrayFeatureExtractor",
            "AveragePool",
            "Cast",
            "Concat",
            "DequantizeLinear",
            "Flatten",
            "GlobalAveragePool",
            "Identity",
            "LpNormalization",
            "Mul",
            "Neg",
            "Normalizer",
            "QuantizeLinear",
            "ReduceMean",
            "Relu",
            "Reshape",
            "Slice",
            "Squeeze",
            "Sub",
            "Sum",
            "Transpose",
            "ZipMap");

    static Optional<ScoreOutput> of(OnnxFile file, String name, TensorInfo tensor, int fixedRows) {
        List<String> columns = file.producerOf(name)
                .filter(node -> node.operator().equals("ZipMap"))
                .map(LabelOutput::listedBy)
                .orElseGet(() -> LabelOutput.numbered(widthOf(tensor.getShape(), fixedRows)));
        if (columns.isEmpty()) {
            return Optional.empty();
        }
        double rounding = tensor.type.size == Short.BYTES ? ROUNDING_OF_16_BITS : ROUNDING;
        return Optional.of(new ScoreOutput(name, columns, isRaw(file, name), rounding));
    }

    static boolean isRaw(OnnxFile file, String output) {
        return file.sourcesOf(output, node -> KEEPING_RAW.contains(node.operator())).stream()
                .flatMap(source -> file.producerOf(source).stream())
                .anyMatch(ScoreOutput::givesRaw);
    }

    /** Returns 0 unless each row has a fixed number of elements. */
    private static int widthOf(long[] axes, int fixedRows) {
        return axes.length == 0 || (axes[0] > 1 && axes[0] != fixedRows)
                ? 0
                : Math.toIntExact(LongStream.of(axes)
                        .skip(1)
                        .map(length -> Math.max(0, length))
                        .reduce(1, Math::multiplyExact));
    }

    private static boolean givesRaw(OnnxNode node) {
        boolean isUntransformed = node.texts("post_transform").stream().allMatch("NONE"::equals);
        return switch (node.operator()) {
            case "LinearClassifier" -> isUntransformed;
            case "SVMClassifier" ->
                isUntransformed && node.floats("prob_a").findAny().isEmpty();
            case "TreeEnsembleClassifier" ->
                isUntransformed && node.floats("class_weights").anyMatch(weight -> weight < 0);
            default -> GIVING_RAW.contains(node.operator());
        };
    }

    double[] read(OrtSession.Result result) throws OrtException {
        return OnnxSession.numbers(result.get(name).orElseThrow());
    }
}

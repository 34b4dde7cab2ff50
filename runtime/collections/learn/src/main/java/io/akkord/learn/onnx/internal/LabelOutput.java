package io.akkord.learn.onnx.internal;

import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The output in which a classifier gives the class of each row.
 *
 * @param classes their names, in the order of the scores
 * @param indices the index of the class for each value of the output
 */
record LabelOutput(String name, List<String> classes, Map<String, Integer> indices) {
    private static final Set<String> KEEPING_VALUES =
            Set.of("Identity", "Cast", "Reshape", "Flatten", "Squeeze", "Unsqueeze");

    /**
     * Finds the classes by following the output back to the node that chooses among them.
     *
     * @param scored the classes as far as the scores tell them
     */
    static Optional<LabelOutput> of(OnnxFile file, String name, TensorInfo tensor, List<String> scored) {
        Optional<OnnxNode> origin = file.producerOf(name);
        while (origin.isPresent() && KEEPING_VALUES.contains(origin.get().operator())) {
            origin = file.producerOf(origin.get().input(0));
        }
        if (origin.isEmpty() || LongStream.of(tensor.getShape()).skip(1).anyMatch(length -> length > 1)) {
            return Optional.empty();
        }
        OnnxNode node = origin.get();
        if (tensor.type == OnnxJavaType.BOOL) {
            List<String> both = List.of("false", "true");
            return isNamedAsLabel(name) ? having(name, both, both) : Optional.empty();
        }
        if (Set.of("ArgMax", "ArgMin").contains(node.operator())) {
            return having(name, scored, numbered(scored.size()));
        }
        List<String> classes = switch (node.operator()) {
            case "ArrayFeatureExtractor", "Gather" -> file.texts(node.input(0));
            case "LabelEncoder" -> encodedBy(node);
            default -> listedBy(node);
        };
        if (classes.isEmpty() && file.isFromScikitLearn() && file.outputs().contains("scores")) {
            // The detectors of outliers compute their label from the sign of a score.
            classes = List.of("-1", "1");
        }
        return having(name, classes, classes);
    }

    private static Optional<LabelOutput> having(String name, List<String> classes, List<String> values) {
        Map<String, Integer> indices = new HashMap<>();
        values.forEach(value -> indices.put(value, indices.size()));
        return classes.size() < 2 || indices.size() != classes.size()
                ? Optional.empty()
                : Optional.of(new LabelOutput(name, classes, indices));
    }

    static boolean isNamedAsLabel(String output) {
        return output.toLowerCase(Locale.ROOT).contains("label");
    }

    static List<String> numbered(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    /** Returns the classes in the attributes of a classifier or a ZipMap. */
    static List<String> listedBy(OnnxNode node) {
        return texts(node, "classlabels_strings", "classlabels_ints", "classlabels_int64s");
    }

    private static List<String> encodedBy(OnnxNode encoder) {
        List<String> values = texts(encoder, "values_strings", "values_int64s");
        return encoder.texts("keys_int64s").equals(numbered(values.size())) ? values : List.of();
    }

    private static List<String> texts(OnnxNode node, String... attributes) {
        return Stream.of(attributes).flatMap(each -> node.texts(each).stream()).toList();
    }

    /** Returns the index of each row's class. */
    double[] read(OrtSession.Result result) throws OrtException {
        return OrtTensors.elements(result.get(name).orElseThrow().getValue())
                .mapToDouble(this::indexOf)
                .toArray();
    }

    private int indexOf(String value) {
        Integer index = indices.get(value);
        if (index == null) {
            throw new LearnException("the ONNX model gives the label \"" + value
                    + "\", which is not among the classes that it lists; export it again");
        }
        return index;
    }
}

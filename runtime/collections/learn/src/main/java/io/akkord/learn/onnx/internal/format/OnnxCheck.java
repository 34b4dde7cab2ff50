package io.akkord.learn.onnx.internal.format;

import com.google.protobuf.WireFormat;
import io.akkord.learn.data.LearnException;
import java.util.Map;

/** Looks through a file before ONNX Runtime sees it, which would read whatever other files its tensors name. */
public final class OnnxCheck {
    private static final int DEEPEST = 100;
    private static final int DATA_LOCATION = 14;

    /** The messages of {@code onnx.proto} that may hold a tensor. */
    private enum Part {
        MODEL,
        TRAINING,
        FUNCTION,
        GRAPH,
        NODE,
        ATTRIBUTE,
        SPARSE,
        TENSOR
    }

    private static final Map<Part, Map<Integer, Part>> FIELDS = Map.of(
            Part.MODEL, Map.of(7, Part.GRAPH, 20, Part.TRAINING, 25, Part.FUNCTION),
            Part.TRAINING, Map.of(1, Part.GRAPH, 2, Part.GRAPH),
            Part.FUNCTION, Map.of(7, Part.NODE, 11, Part.ATTRIBUTE),
            Part.GRAPH, Map.of(1, Part.NODE, 5, Part.TENSOR, 15, Part.SPARSE),
            Part.NODE, Map.of(5, Part.ATTRIBUTE),
            Part.ATTRIBUTE,
                    Map.of(
                            5,
                            Part.TENSOR,
                            6,
                            Part.GRAPH,
                            10,
                            Part.TENSOR,
                            11,
                            Part.GRAPH,
                            22,
                            Part.SPARSE,
                            23,
                            Part.SPARSE),
            Part.SPARSE, Map.of(1, Part.TENSOR, 2, Part.TENSOR));

    private OnnxCheck() {}

    /** Refuses what is no ONNX, and a model with weights in other files. */
    public static void requireSelfContained(byte[] file) {
        walk(Part.MODEL, EncodedMessage.of(file), 0);
    }

    private static void walk(Part part, EncodedMessage message, int depth) {
        if (depth > DEEPEST) {
            throw EncodedMessage.damaged();
        }
        Map<Integer, Part> parts = FIELDS.getOrDefault(part, Map.of());
        message.fields().forEach(field -> {
            Part inner = parts.get(field.number());
            if (inner != null && field.type() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                walk(inner, field.content(), depth + 1);
            } else if (part == Part.TENSOR && field.number() == DATA_LOCATION) {
                requireInside(field.content().varints().allMatch(location -> location == 0));
            }
        });
    }

    private static void requireInside(boolean isInside) {
        if (!isInside) {
            throw new LearnException(
                    "the ONNX model keeps weights in other files, which are not read; save it as one file,"
                            + " as by onnx.save(onnx.load(path), other)");
        }
    }
}

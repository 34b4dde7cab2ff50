package io.akkord.learn.onnx.internal.format;

import static io.akkord.learn.onnx.internal.format.OnnxFile.GRAPH;
import static io.akkord.learn.onnx.internal.format.OnnxFile.INITIALIZER;
import static io.akkord.learn.onnx.internal.format.OnnxFile.INPUT;
import static io.akkord.learn.onnx.internal.format.OnnxFile.METADATA;
import static io.akkord.learn.onnx.internal.format.OnnxFile.NODE;
import static io.akkord.learn.onnx.internal.format.OnnxFile.OUTPUT;
import static io.akkord.learn.onnx.internal.format.OnnxFile.nameOf;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Makes changed copies of files. */
public final class OnnxEdits {
    /** The key in the metadata that lists the steps of preparation that a file expects to have been applied. */
    public static final String MISSING_STEPS = "akkord.missing_steps";

    static final String PREPARED = "prepared_";
    private static final int ATTRIBUTE_STRING = 3;

    private OnnxEdits() {}

    /**
     * Returns the file as it is run. A ZipMap passes its tensor on, because maps are slow and ONNX Runtime refuses those of doubles.
     * A StringNormalizer without a locale gets this one, because its default is not installed on most servers.
     */
    public static byte[] runnable(OnnxFile file, String locale) {
        Set<String> maps = file.nodes().stream()
                .filter(OnnxEdits::isZipMap)
                .flatMap(node -> node.outputs().stream())
                .collect(Collectors.toSet());
        if (maps.isEmpty() && file.nodes().stream().noneMatch(OnnxEdits::lacksLocale)) {
            return file.model().bytes();
        }
        return file.model()
                .map(
                        GRAPH,
                        graph -> graph.map(NODE, node -> runnableNode(node, locale))
                                .map(
                                        OUTPUT,
                                        output -> maps.contains(nameOf(output)) ? untyped(nameOf(output)) : output))
                .bytes();
    }

    private static EncodedMessage runnableNode(EncodedMessage encoded, String locale) {
        OnnxNode node = new OnnxNode(encoded);
        if (isZipMap(node)) {
            return identity(node.input(0), encoded.first(OnnxNode.OUTPUT).text());
        }
        if (!lacksLocale(node)) {
            return encoded;
        }
        Message attribute = new Message().text(1, "locale").text(4, locale).number(20, ATTRIBUTE_STRING);
        return new Message()
                .append(encoded)
                .message(OnnxNode.ATTRIBUTE, attribute)
                .encoded();
    }

    private static boolean isZipMap(OnnxNode node) {
        return node.operator().equals("ZipMap");
    }

    private static boolean lacksLocale(OnnxNode node) {
        return node.operator().equals("StringNormalizer")
                && node.attribute("locale").isEmpty();
    }

    /** Returns the part of the file that computes a tensor, which becomes its only output. */
    public static byte[] upTo(OnnxFile file, String tensor) {
        Set<String> needed = new HashSet<>(file.sourcesOf(tensor, node -> true));
        needed.remove("");
        return file.model()
                .map(GRAPH, graph -> {
                    Message kept = new Message();
                    graph.fields().filter(field -> isNeeded(field, needed)).forEach(field -> field.copyTo(kept));
                    return kept.message(OUTPUT, untyped(tensor)).encoded();
                })
                .bytes();
    }

    private static boolean isNeeded(EncodedMessage.Field field, Set<String> tensors) {
        return switch (field.number()) {
            case NODE -> new OnnxNode(field.content()).outputs().stream().anyMatch(tensors::contains);
            case INITIALIZER ->
                tensors.contains(field.content().first(OnnxFile.TENSOR_NAME).text());
            case INPUT -> tensors.contains(nameOf(field.content()));
            case OUTPUT -> false;
            default -> true;
        };
    }

    /** Renames the inputs, so that a program which passes raw features fails, and lists the missing steps in the metadata. */
    public static byte[] markedAsLacking(OnnxFile file, List<String> steps) {
        List<String> inputs = file.inputs();
        EncodedMessage model = file.model().map(GRAPH, graph -> {
            Message marked = new Message();
            inputs.forEach(name -> marked.message(NODE, identity(PREPARED + name, name)));
            return marked.append(graph.map(INPUT, input -> renamed(input, inputs, name -> PREPARED + name)))
                    .encoded();
        });
        Message entry = new Message().text(1, MISSING_STEPS).text(2, String.join(", ", steps));
        return new Message().append(model).message(METADATA, entry).toBytes();
    }

    /** Returns the bytes that the file had before it was {@linkplain #markedAsLacking marked}, if it was. */
    public static byte[] unmarked(OnnxFile file) {
        if (file.metadata(MISSING_STEPS).isEmpty()) {
            return file.model().bytes();
        }
        List<String> inputs = file.inputs();
        return file.model()
                .without(METADATA, entry -> nameOf(entry).equals(MISSING_STEPS))
                .map(
                        GRAPH,
                        graph -> graph.without(NODE, node -> inputs.contains(new OnnxNode(node).input(0)))
                                .map(INPUT, input -> renamed(input, inputs, name -> name.replaceFirst(PREPARED, ""))))
                .bytes();
    }

    /** Changes these names in an input of a graph, or among the arguments of a node. */
    static EncodedMessage renamed(EncodedMessage message, List<String> names, UnaryOperator<String> change) {
        return message.map(
                1,
                name -> names.contains(name.text())
                        ? EncodedMessage.of(change.apply(name.text()).getBytes(StandardCharsets.UTF_8))
                        : name);
    }

    private static EncodedMessage identity(String input, String output) {
        return new Message()
                .text(OnnxNode.INPUT, input)
                .text(OnnxNode.OUTPUT, output)
                .text(OnnxNode.OPERATOR, "Identity")
                .encoded();
    }

    /** Declares an output whose type ONNX Runtime infers. */
    private static EncodedMessage untyped(String name) {
        return new Message().text(1, name).encoded();
    }
}

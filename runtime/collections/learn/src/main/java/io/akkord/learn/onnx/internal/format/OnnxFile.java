package io.akkord.learn.onnx.internal.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The graph and the metadata of a file. The numbers of fields are those of {@code onnx.proto}. Immutable. */
public final class OnnxFile {
    // The types of elements.
    public static final int FLOAT = 1;
    public static final int DOUBLE = 11;
    private static final int INT32 = 6;
    static final int INT64 = 7;
    private static final int STRING = 8;

    // The fields of a model.
    static final int GRAPH = 7;
    static final int METADATA = 14;

    // The fields of a graph.
    static final int NODE = 1;
    static final int INITIALIZER = 5;
    static final int INPUT = 11;
    static final int OUTPUT = 12;

    // The fields of a tensor.
    static final int TENSOR_NAME = 8;
    private static final int RAW_DATA = 9;

    private final EncodedMessage model;
    private final List<OnnxNode> nodes;
    private final Map<String, OnnxNode> producers = new HashMap<>();
    private final Map<String, EncodedMessage> constants = new HashMap<>();

    /** Reads a file that has passed {@link OnnxCheck}. The bytes are shared, not copied. */
    public OnnxFile(byte[] bytes) {
        model = EncodedMessage.of(bytes);
        EncodedMessage graph = model.first(GRAPH);
        nodes = graph.all(NODE).map(OnnxNode::new).toList();
        graph.all(INITIALIZER)
                .forEach(tensor -> constants.put(tensor.first(TENSOR_NAME).text(), tensor));
        for (OnnxNode node : nodes) {
            for (String output : node.outputs()) {
                producers.put(output, node);
                if (node.operator().equals("Constant")) {
                    node.attribute("value").ifPresent(value -> constants.put(output, value.first(5)));
                }
            }
        }
        // An empty name stands for an optional tensor that is left out.
        producers.remove("");
    }

    /** Returns the bytes that were given, without copying them. */
    public byte[] bytes() {
        return model.bytes();
    }

    EncodedMessage model() {
        return model;
    }

    public boolean isFromAkkord() {
        return model.first(2).text().equals(OnnxWriter.PRODUCER);
    }

    public boolean isFromScikitLearn() {
        return model.first(2).text().equals("skl2onnx");
    }

    public Optional<String> metadata(String key) {
        return model.all(METADATA)
                .filter(entry -> nameOf(entry).equals(key))
                .map(entry -> entry.first(2).text())
                .findFirst();
    }

    public List<OnnxNode> nodes() {
        return nodes;
    }

    /** Returns the inputs that a caller has to give. Older files also list their weights as inputs. */
    List<String> inputs() {
        return model.first(GRAPH)
                .all(INPUT)
                .map(OnnxFile::nameOf)
                .filter(name -> !constants.containsKey(name))
                .toList();
    }

    public List<String> outputs() {
        return model.first(GRAPH).all(OUTPUT).map(OnnxFile::nameOf).toList();
    }

    /** Returns the name of an input, an output or an entry of the metadata. */
    static String nameOf(EncodedMessage entry) {
        return entry.first(1).text();
    }

    public Optional<OnnxNode> producerOf(String tensor) {
        return Optional.ofNullable(producers.get(tensor));
    }

    /** Returns a tensor and those that it is computed from, as far as the nodes between them pass the test. */
    public Set<String> sourcesOf(String tensor, Predicate<OnnxNode> isFollowed) {
        Set<String> found = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(tensor));
        while (!open.isEmpty()) {
            String next = open.pop();
            if (found.add(next)) {
                producerOf(next).filter(isFollowed).ifPresent(node -> open.addAll(node.inputs()));
            }
        }
        return found;
    }

    /** Returns the elements of a constant of integers; none for any other tensor. */
    public LongStream integers(String tensor) {
        return LongStream.concat(
                LongStream.concat(
                        data(tensor, INT32, RAW_DATA).flatMapToLong(raw -> raw.fixed(Integer.BYTES)),
                        data(tensor, INT64, RAW_DATA).flatMapToLong(raw -> raw.fixed(Long.BYTES))),
                Stream.concat(data(tensor, INT32, 5), data(tensor, INT64, 7)).flatMapToLong(EncodedMessage::varints));
    }

    /** Returns the elements of a constant of floats or doubles; none for any other tensor. */
    public DoubleStream numbers(String tensor) {
        return DoubleStream.concat(
                data(tensor, FLOAT, 4, RAW_DATA).flatMapToDouble(EncodedMessage::floats),
                data(tensor, DOUBLE, 10, RAW_DATA)
                        .flatMapToLong(raw -> raw.fixed(Double.BYTES))
                        .mapToDouble(Double::longBitsToDouble));
    }

    /** Returns the elements of a constant of strings or integers as texts; none for any other tensor. */
    public List<String> texts(String tensor) {
        return Stream.concat(
                        data(tensor, STRING, 6).map(EncodedMessage::text),
                        integers(tensor).mapToObj(Long::toString))
                .toList();
    }

    private Stream<EncodedMessage> data(String tensor, int type, int... fields) {
        EncodedMessage constant = constants.get(tensor);
        return constant == null || constant.first(2).varints().sum() != type
                ? Stream.empty()
                : IntStream.of(fields).boxed().flatMap(constant::all);
    }
}

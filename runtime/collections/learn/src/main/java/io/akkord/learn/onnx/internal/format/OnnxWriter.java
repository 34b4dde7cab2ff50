package io.akkord.learn.onnx.internal.format;

import static io.akkord.learn.onnx.internal.format.OnnxFile.DOUBLE;
import static io.akkord.learn.onnx.internal.format.OnnxFile.FLOAT;
import static io.akkord.learn.onnx.internal.format.OnnxFile.INT64;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Writes a model that is a chain: each operator takes what the one before it gave, and constants. The numbers of fields are those of
 * {@code onnx.proto}. For one thread.
 */
public final class OnnxWriter {
    static final String PRODUCER = "Akkord";

    private static final int IR_VERSION = 9;
    private static final int OPERATOR_SET = 20;

    private static final int ATTRIBUTE_INT = 2;
    private static final int ATTRIBUTE_INTS = 7;
    private static final String INPUT = "features";

    private final Message graph = new Message().text(2, "network");
    private final String prefix;
    private String last = INPUT;
    private int lastType;
    private int names;

    /** @param shape of one row */
    public OnnxWriter(List<Integer> shape) {
        this(shape, FLOAT, "");
    }

    private OnnxWriter(List<Integer> shape, int type, String prefix) {
        this.prefix = prefix;
        lastType = type;
        graph.message(11, rows(INPUT, shape, type));
    }

    /** Begins a chain that will be put {@link #before} a network. */
    public static OnnxWriter ofSteps(List<Integer> shape, int inputType) {
        return new OnnxWriter(shape, inputType, "step_");
    }

    /** Says whether the file is a network as this class writes it, with no steps before it. */
    public static boolean isPlainNetwork(OnnxFile file) {
        return file.isFromAkkord()
                && file.inputs().equals(List.of(INPUT))
                && file.producerOf(OnnxEdits.PREPARED + INPUT).isEmpty();
    }

    /** Returns the name of what the last operator gives. */
    public String last() {
        return last;
    }

    /** Converts the elements to this type, unless they have it. */
    public void cast(int type) {
        if (type != lastType) {
            add("Cast", Map.of("to", new long[] {type}));
            lastType = type;
        }
    }

    /** Returns the name of a new constant of doubles. */
    public String doubles(double[] values, long... shape) {
        byte[] raw = new byte[Math.multiplyExact(values.length, Double.BYTES)];
        littleEndian(raw).asDoubleBuffer().put(values);
        return constant(DOUBLE, raw, shape);
    }

    /** The name of a new constant, whose values begin at this offset. */
    public String constant(float[] values, int offset, long... shape) {
        int count = Math.toIntExact(LongStream.of(shape).reduce(1, Math::multiplyExact));
        byte[] raw = new byte[Math.multiplyExact(count, Float.BYTES)];
        littleEndian(raw).asFloatBuffer().put(values, offset, count);
        return constant(FLOAT, raw, shape);
    }

    public String constant(float value) {
        return constant(new float[] {value}, 0);
    }

    public String constant(long[] values) {
        byte[] raw = new byte[values.length * Long.BYTES];
        littleEndian(raw).asLongBuffer().put(values);
        return constant(INT64, raw, values.length);
    }

    private static ByteBuffer littleEndian(byte[] raw) {
        return ByteBuffer.wrap(raw).order(ByteOrder.LITTLE_ENDIAN);
    }

    private String constant(int type, byte[] raw, long... shape) {
        String name = prefix + "constant" + ++names;
        Message tensor = new Message().numbers(1, shape).number(2, type);
        graph.message(5, tensor.text(8, name).bytes(9, raw));
        return name;
    }

    public void add(String operator, String... constants) {
        add(operator, Map.of(), constants);
    }

    /** @param attributes one number is written as such, several as a list */
    public void add(String operator, Map<String, long[]> attributes, String... constants) {
        add(operator, attributes, List.of(constants), prefix + operator.toLowerCase(Locale.ROOT) + ++names);
    }

    private void add(String operator, Map<String, long[]> attributes, List<String> constants, String output) {
        Message node = new Message().text(1, last);
        constants.forEach(constant -> node.text(1, constant));
        node.text(2, output).text(4, operator);
        new TreeMap<>(attributes).forEach((name, values) -> node.message(5, attribute(name, values)));
        graph.message(1, node);
        last = output;
    }

    private static Message attribute(String name, long[] values) {
        Message attribute = new Message().text(1, name);
        return values.length == 1
                ? attribute.number(3, values[0]).number(20, ATTRIBUTE_INT)
                : attribute.numbers(8, values).number(20, ATTRIBUTE_INTS);
    }

    /** The file, of which the last operator gives the output: so many numbers for each row. */
    public byte[] finish(String output, int width) {
        add("Identity", Map.of(), List.of(), output);
        graph.message(12, rows(output, List.of(width), lastType));
        return new Message()
                .number(1, IR_VERSION)
                .text(2, PRODUCER)
                .message(7, graph)
                .message(8, new Message().text(1, "").number(2, OPERATOR_SET))
                .toBytes();
    }

    /** Returns the file in which a {@linkplain #isPlainNetwork plain network} takes what the last operator gives. */
    public byte[] before(OnnxFile network) {
        String prepared = OnnxEdits.PREPARED + INPUT;
        cast(FLOAT);
        add("Identity", Map.of(), List.of(), prepared);
        return network.model()
                .map(
                        OnnxFile.GRAPH,
                        layers -> graph.append(layers.without(OnnxFile.INPUT, input -> true)
                                        .map(
                                                OnnxFile.NODE,
                                                node -> OnnxEdits.renamed(node, List.of(INPUT), name -> prepared)))
                                .encoded())
                .bytes();
    }

    private static Message rows(String name, List<Integer> shape, int type) {
        Message axes = new Message().message(1, new Message().text(2, "rows"));
        shape.forEach(length -> axes.message(1, new Message().number(1, length)));
        Message tensor = new Message().number(1, type).message(2, axes);
        return new Message().text(1, name).message(2, new Message().message(1, tensor));
    }
}

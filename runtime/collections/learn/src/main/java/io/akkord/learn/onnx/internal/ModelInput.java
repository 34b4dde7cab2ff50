package io.akkord.learn.onnx.internal;

import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtException;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.RowRefusals;
import io.akkord.learn.data.Rows;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One input of a file, which takes consecutive numbers or texts of each row.
 *
 * @param shape of one row; it is empty if the input has only the axis of rows
 * @param first the position of its first feature among the numbers, or among the texts
 */
record ModelInput(String name, OnnxJavaType type, List<Integer> shape, int first) {
    static final Set<OnnxJavaType> TYPES = Set.of(
            OnnxJavaType.FLOAT,
            OnnxJavaType.DOUBLE,
            OnnxJavaType.INT64,
            OnnxJavaType.INT32,
            OnnxJavaType.BOOL,
            OnnxJavaType.STRING);

    /** A larger integer may have been rounded when it became a double. */
    private static final long LARGEST_EXACT = (1L << 53) - 1;

    boolean isText() {
        return type == OnnxJavaType.STRING;
    }

    int width() {
        return shape.stream().reduce(1, Math::multiplyExact);
    }

    Stream<String> features() {
        return width() == 1 ? Stream.of(name) : IntStream.range(0, width()).mapToObj(i -> name + "_" + i);
    }

    OnnxTensor tensor(Rows rows, Layout layout) throws OrtException {
        long[] axes = Stream.concat(Stream.of(rows.count()), shape.stream())
                .mapToLong(length -> length)
                .toArray();
        int width = width();
        if (isText()) {
            String[] texts = new String[rows.count() * width];
            Arrays.setAll(texts, at -> rows.texts().get(first + at % width).get(at / width));
            return OnnxTensor.createTensor(OnnxRuntime.environment(), texts, axes);
        }
        ByteBuffer out =
                ByteBuffer.allocateDirect(rows.count() * width * type.size).order(ByteOrder.nativeOrder());
        for (int row = 0; row < rows.count(); row++) {
            for (int column = first; column < first + width; column++) {
                double number = rows.at(row, column);
                if (!takes(number)) {
                    throw RowRefusals.of("\"" + layout.name(column) + "\" is " + number + " in a row, " + objection());
                }
                put(number, out);
            }
        }
        return OnnxTensor.createTensor(OnnxRuntime.environment(), out.flip(), axes, type);
    }

    private boolean takes(double number) {
        return switch (type) {
            case FLOAT -> !Float.isInfinite((float) number);
            case INT64 -> number == Math.rint(number) && Math.abs(number) <= LARGEST_EXACT;
            case INT32 -> number == (int) number;
            case BOOL -> number == 0 || number == 1;
            default -> true;
        };
    }

    private String objection() {
        return type == OnnxJavaType.FLOAT
                ? "which is beyond the 32 bits of this model; scale it"
                : "which cannot be passed exactly to an input of type " + type
                        + "; correct the value, or export the model for floats";
    }

    private void put(double number, ByteBuffer out) {
        switch (type) {
            case FLOAT -> out.putFloat((float) number);
            case INT64 -> out.putLong((long) number);
            case INT32 -> out.putInt((int) number);
            case BOOL -> out.put((byte) number);
            default -> out.putDouble(number);
        }
    }
}

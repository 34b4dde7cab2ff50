package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.data.internal.RowRefusals;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One input of a file, which takes consecutive numbers or texts of each row.
 *
 * @param shape of one row; it is empty if the input has only the axis of rows
 * @param first the position of its first feature among the numbers, or among the texts
 */
record ModelInput(String name, Tensor.Type type, List<Integer> shape, int first) {

    boolean isText() {
        return type == Tensor.Type.STRING;
    }

    int width() {
        return shape.stream().reduce(1, Math::multiplyExact);
    }

    Stream<String> features() {
        return width() == 1 ? Stream.of(name) : IntStream.range(0, width()).mapToObj(i -> name + "_" + i);
    }

    /** @param count the rows of the tensor, of which those beyond the given ones repeat the last */
    Tensor tensor(Rows rows, int count, Layout layout) {
        int[] axes = Stream.concat(Stream.of(count), shape.stream())
                .mapToInt(length -> length)
                .toArray();
        int width = width();
        int last = rows.count() - 1;
        if (isText()) {
            String[] texts = new String[count * width];
            Arrays.setAll(texts, at -> rows.texts().get(first + at % width).get(Math.min(last, at / width)));
            return Tensor.of(List.of(texts), axes);
        }
        double[] numbers = Rows.allocate(count, width);
        for (int row = 0, at = 0; row < count; row++) {
            for (int column = first; column < first + width; column++) {
                double number = rows.at(Math.min(last, row), column);
                if (!type.holds(number) || (Double.isInfinite(number) && type != Tensor.Type.DOUBLE)) {
                    throw RowRefusals.of("\"" + layout.name(column) + "\" is " + number + " in a row, " + objection());
                }
                numbers[at++] = number;
            }
        }
        return Tensor.of(numbers, axes);
    }

    private String objection() {
        return type.isFloating()
                ? "which is beyond the " + (type == Tensor.Type.FLOAT ? Float.SIZE : Short.SIZE)
                        + " bits of this model; scale it"
                : "which cannot be passed exactly to an input of type " + type
                        + "; correct the value, or export the model for floats";
    }
}

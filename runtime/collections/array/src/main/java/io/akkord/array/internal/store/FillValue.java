package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.ComplexArray;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What stands where no chunk is stored.
 *
 * @param one a block of this one element
 */
public record FillValue(Block one) {

    /**
     * Reads it as metadata has it: a number, a word such as NaN, bits as hexadecimal digits, or two of them for a
     * complex one.
     *
     * @throws IllegalArgumentException if it does not fit the elements
     */
    static FillValue parse(@Nullable Object json, ElementCode code) {
        Block one = Block.zeros(code.type(), 1);
        if (json instanceof String text && text.startsWith("0x")) {
            byte[] bits = new BigInteger("1" + text.substring(2), 16).toByteArray();
            ElementCode written = new ElementCode(code.kind(), code.width(), false);
            written.read(ByteBuffer.wrap(bits, 1, bits.length - 1), one.data(), 0, 1);
        } else if (one.data() instanceof ComplexArray number) {
            List<?> parts = json instanceof List<?> list ? list : Arrays.asList(json, 0L);
            number.parts()[0] = fraction(parts.get(0), json);
            number.parts()[1] = fraction(parts.get(1), json);
        } else if (one.data() instanceof double[] number) {
            number[0] = fraction(json, json);
        } else if (one.data() instanceof float[] number) {
            number[0] = (float) fraction(json, json);
        } else {
            setWhole(one, json);
        }
        return new FillValue(one);
    }

    private static double fraction(@Nullable Object value, @Nullable Object all) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        return switch (String.valueOf(value)) {
            case "null", "false" -> 0;
            case "true" -> 1;
            case "NaN" -> Double.NaN;
            case "Infinity" -> Double.POSITIVE_INFINITY;
            case "-Infinity" -> Double.NEGATIVE_INFINITY;
            default -> throw unknown(all);
        };
    }

    private static void setWhole(Block one, @Nullable Object json) {
        long value = json == null || Boolean.FALSE.equals(json) ? 0 : Boolean.TRUE.equals(json) ? 1 : exact(json);
        if (one.data() instanceof long[] number) {
            number[0] = value;
        } else if (one.data() instanceof int[] number) {
            number[0] = Math.toIntExact(value);
        } else {
            one.booleans()[0] = value != 0;
        }
    }

    private static long exact(Object json) {
        try {
            return new BigDecimal(json.toString()).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw unknown(json);
        }
    }

    private static IllegalArgumentException unknown(@Nullable Object json) {
        return new IllegalArgumentException("its fill value " + json + " does not match its element type");
    }

    /** A block of this shape. */
    Block everywhere(int... shape) {
        Block block = Block.zeros(one.dtype(), shape);
        switch (block.data()) {
            case double[] values -> Arrays.fill(values, one.doubles()[0]);
            case float[] values -> Arrays.fill(values, one.floats()[0]);
            case long[] values -> Arrays.fill(values, one.longs()[0]);
            case int[] values -> Arrays.fill(values, one.ints()[0]);
            case boolean[] values -> Arrays.fill(values, one.booleans()[0]);
            default -> {
                double[] parts = block.complexes().parts();
                Arrays.setAll(parts, i -> one.complexes().parts()[i % 2]);
            }
        }
        return block;
    }
}

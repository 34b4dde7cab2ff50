package io.akkord.array.internal.store;

import io.akkord.array.ComplexArray;
import io.akkord.array.DType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * How files encode elements: a kind and a width in NumPy's letters. Whole numbers narrower than 32 bits are read as
 * int, unsigned ones as the next wider type, those of 64 bits as long; half precision as float.
 *
 * @param kind {@code b} boolean, {@code i} whole, {@code u} whole and not negative, {@code f} with fractions, {@code c}
 *     complex
 * @param width bytes of an element
 */
public record ElementCode(char kind, int width, boolean littleEndian) {

    /**
     * Reads NumPy's form, such as {@code <f8} or {@code |b1}.
     *
     * @throws IllegalArgumentException if there is no type here for it
     */
    public static ElementCode parse(String text) {
        String known = text.length() >= 3 && "<>|=".indexOf(text.charAt(0)) >= 0 ? text.substring(1) : "";
        return switch (known) {
            case "b1", "i1", "u1", "i2", "u2", "i4", "u4", "i8", "u8", "f2", "f4", "f8", "c8", "c16" ->
                new ElementCode(known.charAt(0), Integer.parseInt(known.substring(1)), text.charAt(0) != '>');
            default ->
                throw new IllegalArgumentException("elements of type \"" + text
                        + "\" are not supported; use bool, integers, floats of up to 64 bits, complex64"
                        + " or complex128");
        };
    }

    static ElementCode of(DType type) {
        return switch (type) {
            case BOOLEAN -> new ElementCode('b', 1, true);
            case INT -> new ElementCode('i', 4, true);
            case LONG -> new ElementCode('i', 8, true);
            case FLOAT -> new ElementCode('f', 4, true);
            case DOUBLE -> new ElementCode('f', 8, true);
            case COMPLEX -> new ElementCode('c', 16, true);
        };
    }

    public DType type() {
        return switch (kind) {
            case 'b' -> DType.BOOLEAN;
            case 'f' -> width == 8 ? DType.DOUBLE : DType.FLOAT;
            case 'c' -> DType.COMPLEX;
            case 'u' -> width >= 4 ? DType.LONG : DType.INT;
            default -> width == 8 ? DType.LONG : DType.INT;
        };
    }

    ElementCode withOrder(boolean isLittleEndian) {
        return new ElementCode(kind, width, isLittleEndian);
    }

    @Override
    public String toString() {
        return (width == 1 ? "|" : littleEndian ? "<" : ">") + kind + width;
    }

    private ByteOrder order() {
        return littleEndian ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
    }

    /**
     * Reads so many elements into an array of {@link #type}.
     *
     * @throws IllegalArgumentException if a number is too large for it
     */
    void read(ByteBuffer bytes, Object to, int at, int n) {
        ByteBuffer from = bytes.slice().order(order());
        if (to instanceof double[] values) {
            from.asDoubleBuffer().get(values, at, n);
        } else if (to instanceof float[] values && width == 4) {
            from.asFloatBuffer().get(values, at, n);
        } else if (to instanceof ComplexArray values && width == 16) {
            from.asDoubleBuffer().get(values.parts(), 2 * at, 2 * n);
        } else if (to instanceof ComplexArray values) {
            for (int i = 0; i < 2 * n; i++) {
                values.parts()[2 * at + i] = from.getFloat(4 * i);
            }
        } else if (width == 8) {
            from.asLongBuffer().get((long[]) to, at, n);
            checkSigns((long[]) to, at, n);
        } else if (kind == 'i' && width == 4) {
            from.asIntBuffer().get((int[]) to, at, n);
        } else {
            for (int i = 0; i < n; i++) {
                narrow(from, i, to, at + i);
            }
        }
    }

    private void checkSigns(long[] values, int at, int n) {
        for (int i = at; i < at + n && kind == 'u'; i++) {
            if (values[i] < 0) {
                throw new IllegalArgumentException("it has the element " + Long.toUnsignedString(values[i])
                        + ", but the largest supported integer is " + Long.MAX_VALUE + "; save it as float64 or int64");
            }
        }
    }

    private void narrow(ByteBuffer from, int i, Object to, int at) {
        switch (to) {
            case boolean[] values -> values[at] = from.get(i) != 0;
            case float[] values -> values[at] = half(from.getShort(2 * i));
            case long[] values -> values[at] = Integer.toUnsignedLong(from.getInt(4 * i));
            default -> {
                int value = width == 1 ? from.get(i) : from.getShort(2 * i);
                ((int[]) to)[at] = kind == 'u' ? value & (width == 1 ? 0xFF : 0xFFFF) : value;
            }
        }
    }

    /** A number of half precision: a sign, 5 bits of exponent, 10 of fraction. */
    private static float half(short bits) {
        int exponent = bits >> 10 & 0x1F;
        int fraction = bits & 0x3FF;
        float size = switch (exponent) {
            case 0 -> fraction * 0x1p-24f;
            case 0x1F -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
            default -> (fraction + 0x400) * 0x1p-25f * (1 << exponent);
        };
        return bits < 0 ? -size : size;
    }

    /** The elements as bytes. */
    ByteBuffer write(Object from, int at, int n) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.multiplyExact(n, width)).order(order());
        switch (from) {
            case double[] values -> bytes.asDoubleBuffer().put(values, at, n);
            case float[] values -> bytes.asFloatBuffer().put(values, at, n);
            case ComplexArray values -> bytes.asDoubleBuffer().put(values.parts(), 2 * at, 2 * n);
            case long[] values -> bytes.asLongBuffer().put(values, at, n);
            case int[] values -> bytes.asIntBuffer().put(values, at, n);
            default -> {
                boolean[] values = (boolean[]) from;
                for (int i = 0; i < n; i++) {
                    bytes.put(i, (byte) (values[at + i] ? 1 : 0));
                }
            }
        }
        return bytes;
    }
}
